import { describe, expect, test } from 'vitest';
import { formatAnswer, type WhySubject } from '#engine/narration/why.ts';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { explain } from '#runs/analysis/explain.ts';
import { narrate } from '#runs/analysis/narrate.ts';
import { recordRunCached } from '#runs/analysis/recordRunCached.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { diagnose, getFixes, loadReport } from '../../../support/fixes.ts';

const world = getWorld('work-queue')!;

const vary = (scenario: Scenario, parameters: Parameters, rest: Partial<Scenario> = {}): Scenario => ({
  ...scenario,
  ...rest,
  parameters: { ...scenario.parameters, ...parameters },
});

const getPreset = (id: string) => catalogue.presets.find(({ preset }) => preset === id)!;
const getEntries = (scenario: Scenario, kind: string) =>
  recordRunCached(scenario, world).entries.filter((entry) => entry.kind === kind);
const findBest = (scenario: Scenario, invariantId?: string) => getFixes(scenario, invariantId)[0]!;

function ask(scenario: Scenario, subject: number | string, atMs = scenario.untilMs) {
  const about: WhySubject =
    typeof subject === 'number' ? { kind: 'job', id: subject } : { kind: 'address', id: subject };
  const [answer] = explain(scenario, world, { about, atMicros: atMs * 1_000, knownMicros: atMs * 1_000 });
  return { text: formatAnswer(answer!).join(' ') };
}

const keda = loadReport('keda-scale-in-2901');
const lambda = loadReport('lambda-batch-119');
const deploy = getPreset('deploy-mid-job');
const ignored = getPreset('signal-ignored');

const LONG_BATCHES = { processingMs: 300_000, fetchCount: 10, visibilityTimeoutMs: 7_200_000, heartbeatMs: 0 };

describe('keda-scale-in-2901', () => {
  test('two workers are killed 30 s after the scale-in, and their jobs start again', () => {
    const kills = getEntries(keda, 'crashed').map(({ address, atMicros, data }) => [address, atMicros, data.stop]);
    expect(kills.toSorted()).toEqual([
      ['worker-3', 120_000_000, 'killed'],
      ['worker-4', 120_000_000, 'killed'],
    ]);
    const { measures, promises } = runScenario(keda, world);
    expect(measures).toMatchObject({ completions: 4, retries: 2, interrupted: 2 });
    expect(promises.filter(({ kept }) => kept === false)).toEqual([]);
  });

  test('the best fix is a grace period that fits the whole job with a margin, not just its rest', () => {
    const { changes, scenario } = findBest(keda);
    expect(Object.keys(changes)).toEqual(['gracePeriodMs']);
    expect(changes.gracePeriodMs).toBeGreaterThanOrEqual(2 * 180_000);
    expect(changes.gracePeriodMs).toBeLessThan(3 * 180_000);
    expect(scenario.script).toEqual(keda.script);
    expect(runScenario(scenario, world).measures).toMatchObject({ completions: 4, retries: 0, wastedWorkMs: 0 });
  });

  test('a worker that ignores the signal needs both a handler and more time', () => {
    const deaf = vary(keda, { onTerminate: 'ignore' });
    expect(findBest(deaf).changes).toEqual({ onTerminate: 'finish', ...findBest(keda).changes });
  });

  test('“Why?” compares the work with the grace period', () => {
    const { text } = ask(keda, 3);
    expect(text).toMatch(/^Why did job 3 have to start again\? Worker 3, which had job 3, was killed at 2 min/);
    expect(text).toMatch(/grace period of 30 s ran out\. At SIGTERM, job 3 still needed 1 min 31 s/);
  });
});

describe('lambda-batch-119', () => {
  test('the whole batch returns, good jobs are done again, and all end as dead letters', () => {
    expect(runScenario(lambda, world).measures).toMatchObject({ deliveries: 30, duplicates: 12, deadLetters: 10 });
  });

  test('the first fix is per-job failures', () => {
    expect(findBest(lambda, 'eachJobTakesEffectOnce').scenario.parameters.batchFailure).toBe('perJob');
    const fixed = vary(lambda, { batchFailure: 'perJob' });
    expect(runScenario(fixed, world).measures).toMatchObject({ completions: 9, duplicates: 0, deadLetters: 1 });
  });

  test('it is also the first fix if idempotent results keep every promise', () => {
    expect(findBest(vary(lambda, { idempotent: true })).scenario.parameters.batchFailure).toBe('perJob');
  });

  test.each([
    [2, /^Why was job 2 done 3 times\? Job 2 was done, but went back to the queue because job 7 of its batch failed/],
    [9, /^Why is job 9 in the dead-letter queue\? Job 9 had not begun, but went back .* because job 7 of its batch/],
  ])('“Why?” blames the batch for job %i', (job, expected) => {
    const { text } = ask(lambda, job);
    expect(text).toMatch(expected);
  });

  test('the broken job is still explained by its file', () => {
    expect(ask(lambda, 7)).toMatchObject({
      text: expect.stringMatching(/is a poison message/),
    });
  });
});

describe('the fixes for the whole run', () => {
  test('names the known fix of each scenario first', () => {
    expect(findBest(deploy).label).toBe('Grace period: 2 min');
    expect(findBest(ignored).scenario.parameters.onTerminate).toBe('finish');
    expect(findBest(getPreset('whole-batch'), 'eachJobTakesEffectOnce').scenario.parameters.batchFailure).toBe(
      'perJob',
    );
  });

  test('a longer grace period saves a job that was deleted before the work', () => {
    const shown = getFixes(vary(deploy, { retryStrategy: 'none' }), 'noJobLost');
    expect(shown.map(({ id }) => id)).toEqual(['longer-grace-period', 'ack-after-work']);
  });

  test('replaces a grace period that the user set during the run', () => {
    const script = [{ atMs: 1_000, do: 'set', parameter: 'gracePeriodMs', value: 30_000 }, ...deploy.script];
    const { label, scenario } = findBest(vary(deploy, { gracePeriodMs: 0 }, { script }));
    expect(label).toBe('Grace period: 2 min');
    expect(scenario.script).toEqual(deploy.script);
  });

  const getOffered = (scenario: Scenario) =>
    getFixes(scenario)
      .map(({ changes }) => Object.keys(changes))
      .filter((names) => names.some((name) => ['gracePeriodMs', 'onTerminate', 'batchFailure'].includes(name)));

  test('ten jobs of five minutes get the time for one of them, not for all', () => {
    const { changes } = findBest(vary(deploy, LONG_BATCHES, { untilMs: 1_200_000, script: deploy.script.slice(0, 1) }));
    expect(changes).toEqual({ fetchCount: 1, gracePeriodMs: 900_000 });
  });

  test('a job of two hours gets checkpoints instead of a grace period', () => {
    const [diagnosis] = diagnose(vary(deploy, { processingMs: 7_200_000 }));
    expect(diagnosis).toMatchObject({
      failure: { id: 'killed-mid-job' },
      fixes: [],
      advice: expect.stringContaining('checkpoints'),
    });
  });

  test('offers none of these settings without a stop or a batch', () => {
    expect(getOffered(vary(ignored, { batchFailure: 'wholeBatch' }, { script: [] }))).toEqual([]);
  });

  test('gives no more time to a worker that never hears the signal', () => {
    expect(getOffered(ignored)).toEqual([['onTerminate']]);
  });
});

describe('“Why?”', () => {
  test.each([
    ['a worker is down', deploy, 'worker-1', 46_000, /was killed at 45 s.* job 1 still needed 50.6 s/],
    [
      'a job was released',
      vary(deploy, { onTerminate: 'release' }),
      1,
      50_000,
      /released job 1 at 40 s, because its grace period was nearly over/,
    ],
    ['a job is lost', vary(deploy, { retryStrategy: 'none' }), 1, 120_000, /^Why is job 1 lost.* was killed at 45 s/],
    [
      'a good job is a dead letter',
      vary(deploy, { maxReceiveCount: 1 }),
      1,
      120_000,
      /dead-letter queue\? Worker 1, which had job 1, was killed/,
    ],
  ])('says that %s because of the grace period', (_, scenario, subject, atMs, expected) => {
    const { text } = ask(scenario, subject, atMs);
    expect(text).toMatch(expected);
    expect(text).not.toMatch(/crash/);
  });

  test('says why a worker still fetches jobs, and what stops it', () => {
    expect(ask(ignored, 'worker-1', 20_000)).toEqual({
      text: expect.stringMatching(/^Why does worker 1 not stop\?.* never reached its process/),
    });
  });

  test('says that a worker that ignores a scale-in without a grace period never stops', () => {
    expect(ask(vary(keda, { onTerminate: 'ignore', gracePeriodMs: 0 }), 'worker-4')).toEqual({
      text: expect.stringMatching(/^Why does worker 4 not stop\?.* at 90 s.* keeps fetching jobs forever/),
    });
  });

  test('says how much time a draining worker has left', () => {
    expect(ask(deploy, 'worker-1', 25_000).text).toMatch(/told to stop at 15 s.* grace period ends in 20 s/);
  });
});

test('captions tell of the kill and the lost work, and call no planned stop a crash', () => {
  const text = narrate(deploy, world, { speed: deploy.speed, isAuto: true })
    .captions.map((caption) => caption.text)
    .join(' ');
  expect(text).toMatch(/Worker 1 is killed\. It was working on job 1\..* job 1 from the beginning\. Work lost: 39/);
  expect(text).not.toMatch(/crash/);
});

test.each([
  ['killed', deploy, 45_500],
  ['released', vary(deploy, { onTerminate: 'release' }), 40_500],
])('a question about a job that was just %s names the grace period as the failure', (_, scenario, atMs) => {
  const question = { about: { kind: 'job', id: 1 }, atMicros: atMs * 1_000, knownMicros: atMs * 1_000 } as const;
  expect([...explain(scenario, world, question)].at(-1)!.failures?.[0]?.failure?.id).toBe('killed-mid-job');
});
