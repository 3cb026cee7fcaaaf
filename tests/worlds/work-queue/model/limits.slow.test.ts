import { describe, expect, it } from 'vitest';
import { withParameter } from '#engine/simulation/scenarios/compare.ts';
import { verdicts } from '#worlds/work-queue/outcome.ts';
import { askWhy } from '../../../support/askWhy.ts';
import { diagnose, loadCase } from '../../../support/fixes.ts';
import { play } from '../../../support/play.ts';

const STORE = {
  workers: 30,
  processingMs: 0,
  dependencyConcurrency: 100,
  dependencyMs: 0,
  dependencyRatePerSecond: 2,
  maxAttempts: 1,
  linkMs: 10,
  storeLinkMs: 10,
  arrivalRatePerSecond: 0,
};
const importJobs = (count: number, atMs = 1_000) => ({ atMs, do: 'bulkImport', count });

describe('as two limit_req zones of nginx 1.31', () => {
  it.each([
    [0, 1, 2, 18, 0],
    [2, 1, 20, 0, 9.5],
    [2, 2, 20, 0, 9],
    [2, 10, 12, 8, 5],
  ])(
    'a rate of %i with a burst of %i serves %i, refuses %i, and takes %d s',
    (dispatchRatePerSecond, dispatchBurst, served, refused, seconds) => {
      const run = play('work-queue', { ...STORE, dispatchRatePerSecond, dispatchBurst }, 20_000, [importJobs(20)]);
      const times = run.all('callArrived').map(({ atMicros }) => atMicros / 1_000_000);
      expect([run.measures.completions, run.measures.callsRefused]).toEqual([served, refused]);
      expect(times.at(-1)! - times[0]!).toBeCloseTo(seconds);
    },
  );
});

it.each([0, 100])('a dispatch rate that is changed to %i acts at once, however slow it was', (value) => {
  const parameters = { ...STORE, dependencyRatePerSecond: 0, dispatchRatePerSecond: 0.01, dispatchBurst: 10 };
  const script = [importJobs(20), { atMs: 2_000, do: 'set', parameter: 'dispatchRatePerSecond', value }];
  expect(play('work-queue', parameters, 3_000, script).measures.completions).toBe(20);
});

it.each([3, 7, 0.3])('a dispatch rate of %d meets the same limit of the store', (rate) => {
  const parameters = { ...STORE, dependencyRatePerSecond: rate, dispatchRatePerSecond: rate };
  expect(play('work-queue', parameters, 100_000, [importJobs(25)]).measures).toMatchObject({
    callsRefused: 0,
    completions: 25,
  });
});

it('with the burst of a real Cloud Tasks queue, eight calls are refused and the retries save their jobs', () => {
  const { measures } = play('s=cloud-tasks-rate&set=dispatchBurst:10@second');
  expect(measures).toMatchObject({ callsRefused: 8, lost: 0 });
  expect(verdicts['cloud-tasks-rate']!.say).toMatch(/retries.* real .*`10`/);
});

// Measured with BullMQ 6.9.0, where a lower priority stands for the noisy tenant.
it.each([
  ['noisy-tenant', 12_100, 12_100],
  ['noisy-tenant@second', 1_000, 15_800],
])('in %s, other tenants wait %i ms, and the import about %i ms', (id, quietMs, importMs) => {
  const { measures } = play(id);
  expect(measures.quietWaitMs).toBe(quietMs);
  expect(Math.abs(measures.waitingTimeP99Ms! - importMs)).toBeLessThan(300);
});

it('a FIFO queue ignores the fair queue', () => {
  const getOrder = (fairQueue: boolean) =>
    play('work-queue', { fifoGroups: 4, fairQueue }, 30_000, [importJobs(20)])
      .all('itemDelivered')
      .map(({ data }) => data.itemId);
  expect(getOrder(true)).toEqual(getOrder(false));
});

it('a job that has not started counts in the wait of the other tenants', () => {
  const { measures } = play('work-queue', { workers: 1, arrivalRatePerSecond: 0.5 }, 20_000, [importJobs(100, 0)]);
  expect(measures.quietWaitMs).toBeGreaterThan(17_000);
});

describe('Why?', () => {
  it('names the store’s rate limit, and offers that rate', () => {
    const scenario = loadCase('cloud-tasks-rate');
    expect(askWhy(scenario, { kind: 'promise', id: 'noJobLost' }, 30_000).join(' ')).toContain(
      'The photo store allows 2 calls/s',
    );
    expect(diagnose(scenario)[0]!.fixes[0]!.changes).toEqual({ dispatchRatePerSecond: 2 });
  });

  it.each([
    [8_000, /A bulk import has \d+ jobs ahead of it/],
    [30_000, /behind 27 jobs of a bulk import/],
  ])('counts the imported jobs ahead of another tenant’s, at %i ms', (atMs, expected) => {
    expect(askWhy(loadCase('noisy-tenant'), { kind: 'job', id: 2 }, atMs).join(' ')).toMatch(expected);
  });

  it('doesn’t call an import’s retries jobs', () => {
    const scenario = loadCase('s=cloud-tasks-rate&set=dispatchBurst:10');
    const limited = withParameter(scenario, 'dispatchRatePerSecond', 2);
    expect(askWhy(limited, { kind: 'job', id: 2 }, 30_000).join(' ')).toMatch(
      /attempts of a bulk import, retries included/,
    );
  });
});
