import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { gradeLevel } from '#runs/grader/programs/levels.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { setUpCompiler } from './support.ts';

const program = findProgram('coordinator')!;
const { compile } = setUpCompiler(program);

test('a coordinator fails if it starts a PeriodicTimer for each job', async () => {
  const code = readFileSync('csharp/programs/coordinator/long-job.cs', 'utf8')
    .replace('AssignJobsAsync(stop.Token)', 'AssignJobsAsync(lease, stop.Token)')
    .replace('AssignJobsAsync(CancellationToken', 'AssignJobsAsync(Lease lease, CancellationToken')
    .replace('var plan =', '_ = KeepRenewingAsync(lease, ct); var plan =');
  const { failed } = await gradeLevel(program, program.levels[0]!, await compile(code), 1);
  expect(failed?.harms.find(Boolean)?.cause?.id).toBe('leaked-timers');
});
