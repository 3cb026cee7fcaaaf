import { describe, expect, test } from 'vitest';
import { getStatusLabel } from '#engine/scene/faults.ts';
import { faultPeriodsMetric } from '#engine/simulation/metrics/faultPeriods.ts';
import type { FaultTimeline } from '#engine/simulation/metrics/faultTimeline.ts';
import { startRun } from '#runs/analysis/run.ts';
import { getLevelScenario, getProgramWorld, runProgram } from '#runs/grader/programs/levels.ts';
import { programs } from '#worlds/registry/programs.ts';
import { compile } from './support.ts';

describe.each(programs)('$id', (program) => {
  test.each([
    // A program of handlers goes on after its function has returned.
    { statement: program.library ? 'process.exit(0)' : 'return', label: 'stopped', isShutdown: true },
    { statement: 'throw new Error()', label: 'crashed', isShutdown: false },
  ])('is shown as $label after $statement', async ({ statement, label, isShutdown }) => {
    const level = program.levels[0]!;
    const open = compile(program, `export async function ${program.id}() { await sleep(100); ${statement}; }`);
    const { scenario, calls } = await runProgram(program, level, getLevelScenario(program, level, 1), open);
    const exit = calls.find(({ kind }) => kind === 'exited')!;
    const run = startRun(scenario, getProgramWorld(program));
    run.runUntil(exit.atMicros + 1);
    expect(getStatusLabel(run.view.process(exit.process)!)).toBe(label);
    expect((run.foldState(faultPeriodsMetric.id) as FaultTimeline).active[0]).toMatchObject({ isShutdown });
  });
});
