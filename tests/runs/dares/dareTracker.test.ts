import { expect, it } from 'vitest';
import { DareTracker } from '#runs/dares/dareTracker.ts';
import { complete } from '#runs/forks/task.ts';
import { type DareStage, typedConditions } from '#worlds/common/picture/dare.ts';
import { createFakeRun, SECOND } from '../../support/playground/fakeRun.ts';

const { count, level, rise } = typedConditions();
const stage: DareStage = {
  say: '',
  hint: '',
  when: [
    count('New kills', ({ newEntries }) => newEntries.length, { min: 3 }),
    level('All kills', ({ entries }) => entries.length, {}),
    count('Done', rise('done'), {}),
  ],
  findNotice: ({ newEntries, stageMicros }, previous) => (newEntries.length > 0 ? `since ${stageMicros}` : previous),
};
const dares = [{ entryKinds: ['crash'], stages: [stage], getLesson: () => 'solved' }];

/** It opens at 2 s, and has a sample every 0.5 s. */
const createRun = (script: string) =>
  createFakeRun(script, undefined, { playground: { dares }, scenario: { opensAtMs: 2_000 } });

it.each([
  ['', 1, { metCount: 0, values: [0, 0, 0] }],
  ['crash@1', 2.6, { values: [0, 1, 0] }],
  ['crash@3', 3, { values: [0, 0, 0], notice: undefined }],
  ['crash@3', 3.1, { values: [1, 1, 2] }],
  ['crash@3 pause@4', 5.1, { values: [1, 1, 6], notice: 'since 2000000' }],
  ['crash@3 crash@4 crash@4.2', 9, { metCount: 1, solvedAtMicros: 4.5 * SECOND, lesson: 'solved' }],
])('judges “%s” by the samples before %d s', (script, second, expected) => {
  expect(complete(new DareTracker().read(createRun(script), second * SECOND))).toMatchObject([expected]);
});

it('reads the conditions between two samples for a paused run, but leaves meeting a stage to the next sample', () => {
  const tracker = new DareTracker();
  const run = createRun('crash@3 crash@3.1 crash@3.2');
  const read = (second: number) => complete(tracker.readExactly(run, second * SECOND));
  expect(read(3.15)).toMatchObject([{ values: [2, 2, expect.any(Number)] }]);
  expect(read(3.25)).toMatchObject([{ metCount: 0, values: [3, 3, expect.any(Number)] }]);
  expect(read(3.6)).toEqual(complete(new DareTracker().read(run, 3.6 * SECOND)));
});

it.each([
  ['a rewind', 'crash@3 crash@5', 4.1, [1, 1, 4], 0],
  ['playing on', 'crash@3 crash@5', 7.1, [2, 2, 10], 2],
  ['Undo', 'crash@3', 6.1, [1, 1, 8], 3],
  ['an edit just after a sample', 'crash@3 crash@3.2', 6.1, [2, 2, 8], 6],
  ['an edit before the opening', 'crash@1', 6.1, [0, 1, 8], 9],
])('after %s, it takes only the samples that are new', (_, script, second, values, sampleCount) => {
  const tracker = new DareTracker();
  const run = createRun('crash@3 crash@5');
  complete(tracker.read(run, 6.1 * SECOND));
  const edited = { ...createRun(script), history: run.history };
  expect([...tracker.read(edited, second * SECOND)]).toHaveLength(sampleCount);
  expect(complete(tracker.read(edited, second * SECOND))).toMatchObject([{ values }]);
});
