import { expect, test } from 'vitest';
import { migrateBeatId } from '#engine/simulation/scenarios/migrations/tourBeats.ts';
import { openBeat } from '#engine/tours/path.ts';
import { getTargetName } from '#engine/tours/picture.ts';
import { getGroup, getLag, getTopics } from '#worlds/streams/model/queries.ts';
import type { Streams } from '#worlds/streams/model/types.ts';
import { tour } from '#worlds/streams/teaching/tour/tour.ts';
import { type Evidence, testTour } from '../../../support/tours.ts';

type Run = Evidence<Streams>;

const toIds = (entries: readonly { data: { itemId: number } }[]) => entries.map(({ data }) => data.itemId);
const getSaved = (run: Run) => toIds(run.all('effectApplied'));
const getStarted = (run: Run) => toIds(run.all('workStarted'));
const getLogs = ({ view }: Run) =>
  Object.values(getTopics(view).logs).map((log) => log.slice(log.firstIndex).map(({ itemId }) => itemId));
const getCommits = (run: Run) =>
  run.all('offsetsCommitted').flatMap(({ data }) => data.offsets.map(({ offset }) => offset));
const getAssignment = ({ view }: Run) =>
  Object.fromEntries(getGroup(view).members.map(({ address, partitions }) => [address, partitions]));
/** Where the latest owner began to read. */
const getResumed = (run: Run) => run.all('partitionsAssigned').at(-1)!.data.offsets;
const getNamedPartition = ({ text }: Run) => Number(/partition (\d)/.exec(text)![1]);

function expectOnThirdPhoto(run: Run): void {
  expect(getStarted(run)).toEqual([1, 2, 3]);
  expect(getSaved(run)).toEqual([1, 2]);
}

testTour<Streams>(tour, {
  append: {
    result(run) {
      expect(run.all('recordAppended').map(({ data }) => data.offset)).toEqual([0, 1, 2]);
      expect(run.drawn().join()).not.toMatch(/commit|lag|partition|key|consumer|group|Ada/);
    },
  },
  read: {
    ask: (run) => expect(getStarted(run)).toEqual([]),
    result(run) {
      expect(run.all('batchFetched')).toHaveLength(1);
      expect([getSaved(run), getCommits(run)]).toEqual([[1, 2, 3], []]);
      expect(getLogs(run)).toEqual([[1, 2, 3]]);
    },
    outcome: (run) => (getLogs(run).flat().length === 3 ? 'All three' : 'None'),
  },
  commit: { result: (run) => expect([getCommits(run), getLogs(run)]).toEqual([[3], [[1, 2, 3]]]) },
  crash: { ask: (run) => expect([getSaved(run), getStarted(run).at(-1)]).toEqual([[1, 2, 3, 4, 5], 6]) },
  'at-least-once': {
    ask: (run) => expect(run.drawn().join()).not.toMatch(/resume|repeat|dup/),
    result(run) {
      expect(getResumed(run)).toMatchObject([{ offset: 3 }]);
      expect(getSaved(run)).toEqual([1, 2, 3, 4, 5, 4, 5, 6]);
      expect(run.drawn()).toContain('2 duplicates');
    },
    outcome: (run) => ['None', 'One', 'Two'][getSaved(run).length - new Set(getSaved(run)).size]!,
  },
  'choose-batch': {
    trial(run, size) {
      const saved = new Set(getSaved(run)).size;
      const duplicates = getSaved(run).length - saved;
      expect(run.view.parameters.maxPollRecords).toBe(size);
      expect([run.all('crashed').length, duplicates]).toEqual([1, size - 1]);
      expect(run.view.nowMicros).toBeLessThanOrEqual(11_000_000);
      expect(run.text).toContain(saved < 20 ? `${saved} of 20` : `${duplicates} duplicate`);
      return saved === 20 && duplicates <= 3;
    },
  },
  'commit-first': {
    ask(run) {
      expectOnThirdPhoto(run);
      expect(getCommits(run)).toEqual([3]);
    },
    result(run) {
      expect(getResumed(run)).toMatchObject([{ offset: 3 }]);
      expect([getSaved(run), getLogs(run)]).toEqual([[1, 2], [[1, 2, 3]]]);
      expect(run.drawn().join()).toContain('lost');
    },
  },
  rewind: {
    ask(run) {
      expect([getAssignment(run), getLogs(run)]).toEqual([{}, [[1, 2, 3]]]);
      expect(run.drawn().join()).toContain('lost');
    },
    result(run) {
      expect(getResumed(run)).toMatchObject([{ offset: 2 }]);
      expect(getSaved(run)).toEqual([1, 2, 3]);
      expect(run.drawn().join()).not.toContain('lost');
    },
  },
  idempotent: {
    ask(run) {
      expectOnThirdPhoto(run);
      expect(getCommits(run)).toEqual([]);
    },
    result(run) {
      expect(toIds(run.all('workFinished'))).toEqual([1, 2, 1, 2, 3]);
      expect(getSaved(run)).toEqual([1, 2, 3]);
    },
  },
  lag: {
    result(run) {
      const lag = run.all('recordAppended').length - getCommits(run).at(-1)!;
      expect(lag).toBeGreaterThan(3);
      expect(run.text).toContain(`${lag} records`);
      expect(run.drawn().join()).toContain(`lag: ${lag}`);
    },
  },
  group: {
    result(run) {
      expect(getAssignment(run)).toEqual({ 'consumer-1': [0], 'consumer-2': [] });
      expect(getSaved(run)).toEqual(getSaved(run).toSorted((a, b) => a - b));
      expect(run.inBeat('recordAppended').length).toBeGreaterThan(run.inBeat('effectApplied').length);
      expect(run.drawn()).toContain('idle');
    },
    outcome: (run) =>
      run.all('workStarted').some(({ address }) => address === 'consumer-2') ? 'Twice as fast' : 'No faster',
  },
  keys: {
    ask: (run) => expect(getAssignment(run)).toEqual({ 'consumer-1': [0], 'consumer-2': [1] }),
    result(run) {
      const appended = run.all('recordAppended').map(({ data }) => data);
      expect(new Set(appended.map(({ recordKey }) => recordKey)).size).toBe(6);
      expect(appended[0]).toMatchObject({ recordKey: 'Ada', partition: getNamedPartition(run) });
    },
  },
  order: {
    ask: (run) => expect([toIds(run.all('itemCreated')), getStarted(run)]).toEqual([[1, 2, 3, 4, 5, 6], []]),
    result(run) {
      const saved = getSaved(run);
      expect(saved).toContain(4);
      expect(saved).not.toContain(3);
      for (const log of getLogs(run)) expect(saved.filter((id) => log.includes(id))).toEqual(log.slice(0, 2));
    },
    outcome: (run) => `Record ${getSaved(run).find((id) => id === 3 || id === 4)}`,
  },
  'session-timeout': {
    ask: (run) => expect(getSaved(run)).toHaveLength(6),
    result(run) {
      expect(getAssignment(run)[run.tapped[0]!]).toEqual([getNamedPartition(run)]);
      expect(run.all('memberRemoved')).toEqual([]);
      expect(run.text).toContain(`${run.view.parameters.sessionTimeoutMs / 1_000} s here`);
      // As the beat about keys has promised.
      expect(run.inBeat('recordAppended')).toHaveLength(6);
      expect(run.inBeat('recordAppended')[0]!.data).toMatchObject({ recordKey: 'Ada', partition: 1 });
    },
  },
  rebalance: {
    result(run) {
      const partition = getNamedPartition(run);
      const heir = `consumer-${/Consumer (\d)/.exec(run.text)![1]}`;
      expect(run.all('memberRemoved')).toMatchObject([{ data: { reason: 'sessionTimeout', partitions: [partition] } }]);
      expect(getAssignment(run)).toEqual({ [heir]: [0, 1] });
      expect(getResumed(run)).toContainEqual({ partition, offset: 3 });
    },
  },
  'other-groups': {
    result(run) {
      expect([getLag(run.view, 0), getLag(run.view, 1)]).toEqual([0, 0]);
      expect([getSaved(run).length, getLogs(run).flat().length]).toEqual([12, 12]);
    },
  },
  retention: {
    result(run) {
      expect(getLogs(run)).toEqual([
        [10, 11, 12],
        [7, 8, 9],
      ]);
      expect(run.drawn()).toContain('gone');
    },
  },
});

test('a link to any beat of 1.11.0 still opens a beat', () => {
  // biome-ignore format: a list
  const released = [
    'append', 'consumer', 'read', 'commit', 'batch', 'crash', 'at-least-once',
    'commit-first', 'idempotent', 'lag', 'group', 'partitions', 'keys', 'order',
    'session-timeout', 'rebalance', 'other-groups', 'retention', 'at-work', 'checks', 'end',
  ];
  const opened = released.map((id) => migrateBeatId('streams', id));
  expect(tour.beats.map(({ id }) => id)).toEqual(expect.arrayContaining(opened));
});

test.each([
  ['crash', 'the consumer'],
  ['session-timeout', 'consumer 1'],
])('at %s, a hint names what the picture shows: %s', (beat, name) => {
  expect(getTargetName(tour, openBeat(tour, beat).at(-1)!, 'consumer-1')).toBe(name);
});
