import { expect, it, vi } from 'vitest';
import { gradeInWorker } from '#page/features/exercises/gradeInWorker.ts';
import { runCode } from '#page/features/exercises/runCode.ts';
import type { CodeEvent } from '#runs/grader/messages.ts';

/* Without workers, the grader is imported on the main thread. Here those imports fail. */

vi.mock('#runs/grader/gradeVersion.ts', () => Promise.reject(new TypeError('Failed to fetch')));
vi.mock('#runs/grader/codeRunner.ts', () => Promise.reject(new TypeError('Failed to fetch')));

it('reports that a built-in version could not be graded', async () => {
  const result = await new Promise((resolve) => gradeInWorker({ exercise: 'on-result', version: 'any' }, resolve));
  expect(result).toEqual({ kind: 'failed' });
});

it('tells the learner that their code could not be run, and ends the run', async () => {
  const events: CodeEvent[] = [];
  runCode({ do: 'try', exercise: 'on-result', code: '' }, (event) => events.push(event));
  await expect
    .poll(() => events)
    .toEqual([
      { kind: 'mistake', mistake: { sentence: expect.stringMatching(/load.*runs your code/) } },
      { kind: 'over' },
    ]);
});
