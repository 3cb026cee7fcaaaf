import { expect, test } from 'vitest';
import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { migrateBeatId } from '#engine/simulation/scenarios/migrations/tourBeats.ts';
import { BROKER, RESULT_STORE } from '#worlds/common/model/addresses.ts';
import type { WorkQueue } from '#worlds/work-queue/model/types.ts';
import { tour } from '#worlds/work-queue/teaching/tour/tour.ts';
import { type Evidence, testTour } from '../../../support/tours.ts';

type Run = Evidence<WorkQueue>;

const toIds = (entries: readonly { data: { itemId: number } }[]) => entries.map(({ data }) => data.itemId).toSorted();
const getSaved = (run: Run) => toIds(run.all('effectApplied'));
const getQueue = ({ view }: Run) => getProcess(view, BROKER)!.data!;
const getStates = (run: Run) => {
  const states: string[] = [];
  getQueue(run).messages.forEach(({ state }) => void states.push(state));
  return states;
};
const getHolders = ({ view }: Run, id: number) =>
  getProcesses(view, 'worker')
    .filter(({ data }) => data?.holding?.item.id === id)
    .map(({ address }) => address);

/** The sentence names the one worker that has the job. */
const expectNamedHolder = (id: number) => (run: Run) =>
  expect(getHolders(run, id)).toEqual([/worker \d/.exec(run.text)![0].replace(' ', '-')]);

const countRuns = (run: Run) => (run.all('workStarted').length === 2 ? 'Twice' : 'Once');

testTour<WorkQueue>(tour, {
  job: {
    result(run) {
      expect(getSaved(run)).toEqual([1]);
      expect(run.drawn().join()).not.toMatch(/lost|hidden|retry|dead/);
    },
  },
  workers: {
    ask(run) {
      expect(toIds(run.all('itemEnqueued'))).toEqual([1, 2, 3, 4, 5]);
      expect(getStates(run)).toEqual(['ready', 'ready', 'ready']);
    },
    result(run) {
      expect(getSaved(run)).toEqual([1, 2, 3, 4, 5]);
      expect(new Set(run.inBeat('workStarted').map(({ address }) => address)).size).toBe(2);
    },
  },
  crash: {
    ask(run) {
      expectNamedHolder(6)(run);
      expect(getStates(run)).toEqual([]);
    },
    result(run) {
      expect([getStates(run), getHolders(run, 6)]).toEqual([[], []]);
      expect(getSaved(run)).not.toContain(6);
    },
  },
  hidden: {
    result(run) {
      expectNamedHolder(1)(run);
      expect(getStates(run)).toEqual(['inFlight']);
      expect(run.drawn().join()).not.toContain('lost');
    },
  },
  ack: {
    result(run) {
      expect([getSaved(run), getStates(run)]).toEqual([[1], ['inFlight']]);
      expect(run.view.inFlight().map(({ message }) => message.kind)).toContain('delete');
    },
  },
  'crash-again': { ask: expectNamedHolder(2) },
  timeout: {
    ask(run) {
      expect([getStates(run), getHolders(run, 2)]).toEqual([['inFlight'], []]);
      expect(run.drawn().join()).toContain('hidden');
      expect(run.drawn().join()).not.toContain('retry');
    },
    result(run) {
      const [first, second] = run.all('itemDelivered').filter(({ data }) => data.itemId === 2);
      expect(run.text).toContain(`${Math.round((second!.atMicros - first!.atMicros) / 1e6)} s`);
      expect(getHolders(run, 2)).toEqual([second!.data.to]);
      expect(second!.data.to).not.toBe(first!.data.to);
    },
    outcome: (run) => (run.inBeat('visibilityExpired').length === 1 ? 'Later' : 'Immediately'),
  },
  freeze: { ask: expectNamedHolder(1) },
  twice: { result: (run) => expect(getHolders(run, 1)).toHaveLength(2), outcome: countRuns },
  'at-least-once': { result: (run) => expect(getSaved(run)).toEqual([1, 1]) },
  'choose-timeout': {
    trial(run, timeoutMs) {
      const done = new Set(getSaved(run));
      const duplicates = getSaved(run).length - done.size;
      expect(run.view.parameters.visibilityTimeoutMs).toBe(timeoutMs);
      expect(run.all('crashed')).toHaveLength(1);
      expect(run.view.nowMicros).toBeLessThanOrEqual(9_000_000);
      expect(Number(/(\d+) duplicate/.exec(run.text)?.[1] ?? 0)).toBe(duplicates);
      if (run.text.startsWith('Too long')) expect([done.has(1), getStates(run)]).toEqual([false, ['inFlight']]);
      return done.size === 6 && duplicates === 0;
    },
  },
  'check-ids': {
    ask(run) {
      expectNamedHolder(1)(run);
      expect(run.drawn().join()).not.toContain('dup');
    },
  },
  idempotent: {
    result(run) {
      expect(run.all('workFinished')).toHaveLength(2);
      expect(getSaved(run)).toEqual([1]);
      expect(getProcess(run.view, RESULT_STORE)!.data!.recognised).toBe(1);
    },
    outcome: countRuns,
  },
  outage: {
    result(run) {
      const delays = run.all('itemReleased').map(({ data }) => `${data.delayMs / 1_000} s`);
      expect(run.text.match(/\d+ s/g)).toEqual(delays);
      expect(run.all('workFailed')).toHaveLength(2);
    },
  },
  recovery: {
    result(run) {
      expect(getSaved(run)).toEqual([2]);
      expect(run.all('workStarted').at(-1)!.data).toMatchObject({ itemId: 1, attempt: 3 });
    },
    outcome: (run) => `Job ${run.all('effectApplied')[0]!.data.itemId}`,
  },
  poison: {
    ask: (run) => expect(toIds(run.all('workFailed'))).toEqual([1, 1, 3]),
    result: (run) => expect(run.view.parameters).toMatchObject({ maxAttempts: 0, maxReceiveCount: 0, retentionMs: 0 }),
    outcome: (run) => (getStates(run).length === 1 ? 'Keep retrying' : 'Give up'),
  },
  'dead-letter': {
    ask: (run) => expect(toIds(run.all('workFailed'))).toEqual([1, 1, 3, 3, 3, 3]),
    result(run) {
      expect(run.all('letterArrived')).toMatchObject([{ data: { itemId: 3, receives: 5 } }]);
      expect(getStates(run)).toEqual([]);
    },
  },
  redrive: { result: (run) => expect([toIds(run.all('letterRedriven')), getSaved(run)]).toEqual([[3], [1, 2, 3]]) },
});

test('a link to any beat of 1.11.0 still opens a beat', () => {
  // biome-ignore format: a list
  const released = [
    'job', 'spike', 'workers', 'crash', 'hidden', 'ack', 'crash-again',
    'timeout', 'rescued', 'freeze', 'twice', 'at-least-once', 'check-ids', 'idempotent',
    'outage', 'recovery', 'broken-job', 'poison', 'dead-letter', 'redrive', 'summary',
    'at-work', 'checks', 'end',
  ];
  const opened = released.map((id) => migrateBeatId('queues', id));
  expect(tour.beats.map(({ id }) => id)).toEqual(expect.arrayContaining(opened));
});
