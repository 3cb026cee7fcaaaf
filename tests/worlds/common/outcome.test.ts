import { expect, it } from 'vitest';
import type { WorldView } from '#engine/simulation/kernel/types.ts';
import {
  CREATED_JOBS,
  DUPLICATED_JOBS,
  firstAttemptsOf,
  jobsOf,
  leftoversOf,
  lostJobsOf,
} from '#worlds/common/picture/leftovers.ts';
import { getLeaderlessMs, listUnfinishedIds, withRareHarms } from '#worlds/common/picture/outcome.ts';
import { DONE, LATE, LOST } from '../../support/playground/sampleOutcomes.ts';

it.each([
  ['a first election that is under way', { sinceMicros: 0, totalMicros: 0 }, 3, 0],
  ['one that takes too long', { sinceMicros: 0, totalMicros: 0 }, 4, 4],
  ['one that took too long', { sinceMicros: undefined, totalMicros: 4_000, firstMicros: 4_000 }, 9, 4],
  ['a past and a current gap', { sinceMicros: 7_000, totalMicros: 4_000, firstMicros: 3_000 }, 9, 3],
])('the time without a leader, if 3 ms are normal: %s', (_, periods, nowMs, expected) => {
  expect(getLeaderlessMs(periods, nowMs * 1_000, 3)).toBe(expected);
});

it('adds only the harms that a set-up lacks, as rare ones', () => {
  expect(withRareHarms([DONE, LOST], [LOST, LATE])).toEqual([DONE, LOST, { ...LATE, isRare: true }]);
});

it.each([
  [{ tries: 1, item: { id: 2 } }, [1]],
  [{ tries: 2, item: { id: 2 } }, [1, 2]],
  [{ tries: 2, item: { id: 1 } }, [1]],
  [undefined, [1]],
])('with job 1 accepted and the upload %j, the unfinished jobs are %j', (upload, expected) => {
  const producer = { kind: 'producer', data: upload && { pending: [upload] } };
  const view = { addresses: () => ['producer'], process: () => producer } as unknown as WorldView;
  expect(listUnfinishedIds(view, [1])).toEqual(expected);
});

const created = (itemId: number) => ({ kind: 'itemCreated', data: { itemId } });
const started = (itemId: number) => ({ kind: 'workStarted', data: { itemId } });
const saved = (itemId: number, times: number) => ({ kind: 'effectApplied', data: { itemId, times } });
const duplicates = () => leftoversOf(DUPLICATED_JOBS, firstAttemptsOf(jobsOf('workStarted')));
const losses = () =>
  leftoversOf(
    lostJobsOf(() => ({ toArray: () => [{ itemId: 1 }, { itemId: 2 }, { jobId: 3 }] }) as never),
    CREATED_JOBS,
  );

it.each([
  ['the latest losses, of older jobs', losses, [], 2],
  ['no loss of a new job', losses, [created(2), created(3)], 0],
  ['a duplicate whose first attempt came before', duplicates, [started(1), saved(1, 2), saved(2, 1), saved(3, 1)], 1],
  ['no duplicate with both attempts since', duplicates, [started(1), started(1), saved(1, 2)], 0],
  ['no duplicate of a new job', duplicates, [created(1), saved(1, 2)], 0],
])('the leftovers of a change include %s', (_, createCounter, trace, expected) => {
  const { entryKinds, count } = createCounter();
  expect(count({ entries: trace.filter(({ kind }) => entryKinds.includes(kind)) } as never, 2)).toBe(expected);
});
