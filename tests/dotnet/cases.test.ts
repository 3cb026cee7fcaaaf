import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { gradeLevel } from '#runs/grader/programs/levels.ts';
import { programs } from '#worlds/registry/programs.ts';

import { setUpCompiler } from './support.ts';

/* Model-written and model-labelled programs. */

type Label = 'right' | { readonly fails: string } | { readonly line: number; readonly says: string };

const LABELS: { readonly [program: string]: { readonly [file: string]: Label } } = {
  worker: {
    'solution.cs': 'right',
    'right-channel.cs': 'right',
    'starter.cs': { fails: 'failures' },
    'wrong-new-guid.cs': { fails: 'duplicates' },
    'mistake-cancel-after.cs': { line: 9, says: 'new CancellationTokenSource(delay, time)' },
    'mistake-endless-loop.cs': { line: 9, says: 'never lets time pass' },
    'mistake-missing-await.cs': { line: 9, says: 'Is an `await` missing?' },
    'mistake-result.cs': { line: 9, says: 'Use `await`' },
    'mistake-static-field.cs': { line: 4, says: 'would share `Seen`' },
    'mistake-stopwatch.cs': { line: 9, says: 'time.GetTimestamp()' },
    'mistake-task-delay.cs': { line: 9, says: 'await Task.Delay(TimeSpan.FromSeconds(…), time)' },
    'mistake-thread-sleep.cs': { line: 9, says: 'await Task.Delay(TimeSpan.FromSeconds(…), time)' },
    'mistake-utc-now.cs': { line: 9, says: 'time.GetUtcNow()' },
    'mistake-wait-async.cs': { line: 9, says: 'task.WaitAsync(timeout, time)' },
  },
  balancer: {
    'solution.cs': 'right',
    'starter.cs': { fails: 'spread' },
    'wrong-swallows-server-error.cs': { fails: 'broken-worker' },
  },
  coordinator: {
    'solution.cs': 'right',
    'right-thread-pool.cs': 'right',
    'starter.cs': { fails: 'one-leader' },
    'wrong-no-token.cs': { fails: 'frozen' },
  },
  client: { 'solution.cs': 'right', 'starter.cs': { fails: 'find-leader' } },
};

// Raft's cases are edits of its solution, in raft.test.ts.
describe.each(programs.filter(({ id }) => id in LABELS))('$id', (program) => {
  const folder = join(import.meta.dirname, 'cases', program.id);
  const labels = LABELS[program.id]!;
  const { compile } = setUpCompiler(program);

  test('labels every case', () => {
    expect(readdirSync(folder).toSorted()).toEqual(Object.keys(labels).toSorted());
  });

  test.each(Object.entries(labels))('%s: %j', async (file, label) => {
    const open = await compile(readFileSync(join(folder, file), 'utf8'));
    if (label === 'right') {
      // A finalizer that wakes a killed process shows only after many runs, so this needs all seeds.
      for (const level of program.levels)
        expect((await gradeLevel(program, level, open)).failed?.harms, level.id).toBeUndefined();
    } else if ('fails' in label) {
      const level = program.levels.find(({ id }) => id === label.fails)!;
      expect((await gradeLevel(program, level, open)).failed).toBeDefined();
    } else {
      const mistake = { line: label.line, message: expect.stringContaining(label.says) };
      await expect(gradeLevel(program, program.levels[0]!, open)).rejects.toMatchObject(mistake);
    }
  });
});
