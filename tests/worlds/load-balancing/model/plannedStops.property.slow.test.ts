import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { policies } from '#worlds/load-balancing/model/protocol/index.ts';
import { DistributionRun } from '../../../support/distribution.ts';

const JOB_COUNT = 30;
const SCRIPT_END_MS = 4_000;
const OPTIONS = { numRuns: 150 };

/** Never reached. Unlike 0, it makes the platform tell the dispatcher of a scale-in, so that one can safely be reversed. */
const LONG_GRACE_MS = 40_000;

const oneOf = fc.constantFrom;
const atMs = fc.integer({ min: 0, max: SCRIPT_END_MS / 50 }).map((step) => step * 50);
const worker = oneOf('worker-1', 'worker-2', 'worker-3');
const anyProcess = fc.oneof(worker, fc.constant('dispatcher'));

const plannedStops: readonly fc.Arbitrary<ScenarioEntry>[] = [
  fc.record({ atMs, do: oneOf('terminate'), target: worker, forMs: oneOf(1, 500, 2_000) }),
  fc.record({ atMs, do: oneOf('deploy'), downMs: oneOf(0, 300), gapMs: oneOf(0, 300) }),
  fc.record({ atMs, do: oneOf('set'), parameter: oneOf('workers'), value: oneOf(1, 2, 3, 4) }),
];
const faults: readonly fc.Arbitrary<ScenarioEntry>[] = [
  fc.record({ atMs, do: oneOf('crash', 'restart'), target: anyProcess }),
  fc.record({ atMs, do: oneOf('pause'), target: anyProcess, forMs: oneOf(200, 1_500) }),
  fc.record({ atMs, do: oneOf('assign'), target: worker }),
];

const scripts = (entries: readonly fc.Arbitrary<ScenarioEntry>[]) =>
  fc
    .array(fc.oneof(...entries), { minLength: 2, maxLength: 10 })
    .map((script) => script.toSorted((a, b) => a.atMs - b.atMs));

const settings = (policyIds: readonly string[]) =>
  fc.record({
    dispatchPolicy: oneOf(...policyIds),
    workers: oneOf(1, 3),
    linkMs: oneOf(10, 50, 200),
    processingMs: oneOf(100, 400),
    routingDelayMs: oneOf(0, 100, 1_000),
    preStopMs: oneOf(0, 100, 1_000),
    gracePeriodMs: oneOf(50, 1_200, LONG_GRACE_MS),
    maxAttempts: oneOf(1, 3),
    openJobsLimit: oneOf(0, 4),
    whenFull: oneOf('refuse', 'wait'),
    breakerFailures: oneOf(0, 2),
    healthCheckMs: oneOf(0, 500),
    unhealthyAfter: oneOf(1, 3),
    scaleEveryMs: oneOf(0, 700),
    workerStartMs: oneOf(0, 600),
  });

const ALL_POLICIES = policies.map(({ id }) => id);
const AUTOMATIC_POLICIES = ALL_POLICIES.filter((id) => id !== 'byHand');
const FIXED = {
  arrivalRatePerSecond: 8,
  itemCount: JOB_COUNT,
  submitLinkMs: 50,
  scaleDownAfterMs: 500,
  maxWorkers: 4,
  healthTimeoutMs: 900,
};

const play = (parameters: Record<string, unknown>, script: readonly ScenarioEntry[]) =>
  new DistributionRun({ ...FIXED, ...parameters }, script).runUntil(45_000);

function expectKept(run: DistributionRun, ...ids: readonly string[]): void {
  for (const id of ids) expect(run.verdict(id), id).toEqual({ kind: 'kept' });
}

test('planned stops lose no job, answer every client, and leave every worker in rotation', async () => {
  await fc.assert(
    fc.property(settings(AUTOMATIC_POLICIES), scripts(plannedStops), (parameters, script) => {
      const run = play(parameters, script);
      expectKept(run, 'noJobLost', 'openJobsBounded', 'takenOutGetsNothing');
      const { open, unfinished, stopping, starting, workerCount } = run.dispatcher;
      expect([run.clients.waiting.size, open.size, run.metric('openJobs')]).toEqual([0, 0, 0]);
      expect(unfinished.filter((count) => count !== 0)).toEqual([]);
      expect([...stopping].filter(([number]) => number <= workerCount)).toEqual([]);
      expect(starting).toEqual([]);
    }),
    OPTIONS,
  );
});

test('no job fails if the preStop hook covers the routing delay and the grace period is long enough', async () => {
  await fc.assert(
    fc.property(settings(AUTOMATIC_POLICIES), scripts(plannedStops), (parameters, script) => {
      const preStopMs = Math.max(parameters.preStopMs, parameters.routingDelayMs);
      const run = play({ ...parameters, preStopMs, gracePeriodMs: LONG_GRACE_MS, openJobsLimit: 0 }, script);
      expectKept(run, 'stopFailsNoJob');
      expect(run.metric('inTime')).toBe(JOB_COUNT);
    }),
    OPTIONS,
  );
});

test('with crashes and pauses too, the dispatcher keeps its own rules, and no attempt ends twice', async () => {
  await fc.assert(
    fc.property(settings(ALL_POLICIES), scripts([...plannedStops, ...faults]), (parameters, script) => {
      const run = play(parameters, script);
      expectKept(run, 'openJobsBounded', 'takenOutGetsNothing');
      const ends = [...run.facts('workFinished'), ...run.facts('connectionFailed')];
      expect(new Set(ends.map(({ itemId, attempt }) => `${itemId}:${attempt}`)).size).toBe(ends.length);
      if (script.every((entry) => entry.do !== 'crash')) expectKept(run, 'noJobLost');
    }),
    OPTIONS,
  );
});

test('a worker that is added at time 0 gets jobs, although later ones would warm up', () => {
  const parameters = { dispatchPolicy: 'roundRobin', workers: 1, scaleEveryMs: 700, workerStartMs: 600 };
  const run = play(parameters, [{ atMs: 0, do: 'set', parameter: 'workers', value: 2 }]);
  expect(run.facts('jobDispatched', { to: 'worker-2' })[0]!.atMs).toBeLessThan(600);
  expect(run.dispatcher.starting).toEqual([]);
});
