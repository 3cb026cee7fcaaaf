import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { library } from '#worlds/work-queue/library/index.ts';
import { world } from '#worlds/work-queue/world.ts';
import { WorkQueueRun } from '../../../support/workQueue.ts';

const JOBS = 16;
const FAULTS_END_MS = 6_000;
const SETTLED_MS = 90_000;
const WORKERS = ['worker-1', 'worker-2', 'worker-3'];

const one = fc.constantFrom;
const changeable = {
  onTerminate: one('finish', 'ignore', 'release'),
  batchFailure: one('perJob', 'wholeBatch'),
  gracePeriodMs: one(0, 1, 300, 1_500),
  retryStrategy: one('none', 'immediate', 'requeue', 'exponential'),
  workers: one(1, 2, 3),
};
const settings = fc.record({
  ...changeable,
  fetchCount: one(1, 4),
  fetchAgain: one('whenDone', 'early'),
  heartbeatMs: one(0, 300),
  jobTimeoutMs: one(0, 2_000),
  failureProbability: one(0, 0.3),
  maxReceiveCount: one(0, 3),
  idempotent: fc.boolean(),
  fifoGroups: one(0, 0, 3),
  dependencyConcurrency: one(0, 3),
  longPollMs: one(0, 3_000),
  linkJitterMs: one(0, 120),
  diskSyncMs: one(0, 20),
  messageLossProbability: one(0, 0, 0.05),
  messageDuplicationProbability: one(0, 0, 0.1),
});
const fixed = {
  itemCount: JOBS,
  arrivals: 'bursts',
  burstSize: 4,
  arrivalRatePerSecond: 4,
  processingMs: 400,
  dependencyMs: 50,
  backoffCapMs: 1_000,
  visibilityTimeoutMs: 4_000,
  pollIntervalMs: 1_000,
  linkMs: 40,
  storeLinkMs: 30,
};

const atMs = fc.integer({ min: 500, max: FAULTS_END_MS - 1 });
const target = one(...WORKERS);
const plannedStops = [
  fc.record({ atMs, do: one('terminate'), target, forMs: one(1, 900) }),
  fc.record({ atMs, do: one('deploy'), downMs: one(0, 200), gapMs: one(0, 200) }),
  fc.record({ atMs, do: one('set'), parameter: one('workers'), value: changeable.workers }),
];
const faults = [
  fc.record({ atMs, do: one('crash', 'restart', 'terminate'), target }),
  fc.record({ atMs, do: one('pause'), target, forMs: one(200, 2_000) }),
  fc.oneof(
    ...Object.entries(changeable).map(([name, value]) =>
      fc.record({ atMs, do: one('set'), parameter: one(name), value: fc.oneof(value) }),
    ),
  ),
];
const scripts = (commands: readonly fc.Arbitrary<ScenarioEntry>[]) =>
  fc.array(fc.oneof(...commands), { minLength: 2, maxLength: 10 });

/** Ends the faults, and brings back workers that stayed down. */
function play(parameters: Record<string, unknown>, script: readonly ScenarioEntry[], seed: number): WorkQueueRun {
  const recoveries = [
    { atMs: FAULTS_END_MS, do: 'set', parameter: 'failureProbability', value: 0 },
    { atMs: FAULTS_END_MS, do: 'set', parameter: 'messageLossProbability', value: 0 },
    ...WORKERS.map((worker) => ({ atMs: SETTLED_MS / 2, do: 'restart', target: worker })),
  ];
  const all = [...script, ...recoveries].toSorted((a, b) => a.atMs - b.atMs);
  return new WorkQueueRun({ ...fixed, ...parameters }, all, seed).runUntil(SETTLED_MS);
}

const getBroken = (run: WorkQueueRun) =>
  world.checkers.map(({ id }) => id).filter((id) => run.verdict(id).kind === 'broken');

describe('random planned stops', () => {
  it('with faults and any settings, break only what the settings allow, and leave no job behind', async () => {
    const seen = new Set<string>();
    await fc.assert(
      fc.property(settings, scripts([...plannedStops, ...faults]), fc.nat(), (parameters, script, seed) => {
        const run = play(parameters, script, seed);
        const acksFirst = parameters.retryStrategy === 'none' || script.some(({ value }) => value === 'none');
        const allowed = [
          ...(acksFirst ? ['noJobLost'] : []),
          ...(parameters.idempotent ? [] : ['eachJobTakesEffectOnce']),
        ];
        expect(getBroken(run).filter((id) => !allowed.includes(id))).toEqual([]);
        expect([run.metric('open'), run.metric('inQueue')]).toEqual([0, 0]);
        const ended = run.facts('workFinished').length + run.metric('failures')! + run.metric('interrupted')!;
        expect(ended).toBe(run.metric('attempts'));
        for (const { kind } of run.entries) seen.add(kind);
      }),
      { numRuns: 200 },
    );
    expect([...seen]).toEqual(expect.arrayContaining(['batchFailed', 'signalIgnored', 'workInterrupted']));
  });

  it('repeat no work, if workers hear the signal and have time to finish', async () => {
    const calm = { gracePeriodMs: 30_000, failureProbability: 0, messageLossProbability: 0, maxReceiveCount: 0 };
    await fc.assert(
      fc.property(settings, one('finish', 'release'), scripts(plannedStops), (parameters, onTerminate, script) => {
        const reliable = { messageDuplicationProbability: 0, visibilityTimeoutMs: 10_000 };
        const run = play({ ...parameters, ...calm, ...reliable, onTerminate }, script, 1);
        expect(getBroken(run)).toEqual([]);
        expect([run.metric('attempts'), run.metric('completions')]).toEqual([JOBS, JOBS]);
        if (onTerminate === 'release') expect(run.facts('visibilityExpired')).toEqual([]);
      }),
      { numRuns: 150 },
    );
  });
});

it.each([
  ['deploy-mid-job', 'longer-grace', { interrupted: 0, retries: 0, completions: 1 }],
  ['signal-ignored', 'forward-signal', { interrupted: 0, retries: 0 }],
  ['whole-batch', 'per-job-failures', { duplicates: 0, deadLetters: 1, completions: 9 }],
])('%s is fixed by its button %s', (id, actionId, expected) => {
  const { parameters, script, seed, untilMs, actions } = library.find(({ preset }) => preset === id)!;
  expect(actions).toContain(actionId);
  const action = world.actions.find((candidate) => candidate.id === actionId);
  const { view } = new WorkQueueRun(parameters).simulation;
  const fix = action?.kind === 'press' ? action.command(view as never) : undefined;
  const run = new WorkQueueRun(parameters, [{ atMs: 0, ...fix! }, ...script], seed).runUntil(untilMs);
  expect(Object.fromEntries(Object.keys(expected).map((metric) => [metric, run.metric(metric)]))).toEqual(expected);
});
