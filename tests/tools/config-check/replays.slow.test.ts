import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import { linkClass, readLink, writeLink } from '#engine/simulation/scenarios/link.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { StackId } from '#engine/vendors/stacks.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { judgeRules } from '#tools/config-check/judgeRules.ts';
import { toScenario } from '#tools/config-check/replay.ts';
import { findReplayKind } from '#tools/config-check/replayTexts.ts';
import { REPLAY_VERDICTS } from '#tools/config-check/replayVerdicts.ts';
import type { Settings } from '#tools/config-check/rule.ts';
import { getSetup } from '#tools/config-check/setup.ts';
import { getStackCheck } from '#tools/config-check/stacks.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { facts } from '#worlds/work-queue/explanations/result/index.ts';
import { type CheckInput, checkConfig, createInput } from './configs.ts';

/** Opens the scenario through its link, and runs it. */
function play(scenario: Scenario | undefined) {
  if (scenario === undefined) throw new Error('there is no replay');
  const link = writeLink(scenario, {}, catalogue);
  const opened = readLink(link, catalogue);
  if (!opened.ok) throw new Error(opened.problem.sentence);
  expect(opened.value.scenario).toEqual(scenario);
  expect(linkClass(link.length)).not.toBe('file');
  const world = catalogue.worlds.find(({ id }) => id === scenario.world)!;
  const measures = runScenario(opened.value.scenario, world).measures as Record<string, number>;
  const verdict = REPLAY_VERDICTS[findReplayKind(scenario.title, scenario.watch)!]((id) => measures[id] ?? 0);
  return { ...measures, failedVerdicts: Number(verdict.hasFailed) } as Record<string, number>;
}

/** The replay that a problem would have with these settings. `failing` is a configuration that has the problem. */
function createReplay(id: string, input: CheckInput, failing: CheckInput) {
  const stack = getStackCheck(input.subject.stack);
  const problem = judgeRules(stack, failing.subject, failing.jobs)
    .flatMap(({ outcome }) => (outcome && 'problem' in outcome ? outcome.problem : []))
    .find((found) => found.id === id)!;
  const setup = getSetup({ ...input, stack }, input.subject.values);
  const replay = toScenario(problem.createReplay!(setup, setup, {}));
  return replay.ok ? replay.value : undefined;
}

type Measures = ReturnType<typeof play>;

const isStreamClean = (run: Measures) =>
  run.missedPolls === 0 && run.duplicates === 0 && run.lost === 0 && run.completions === run.arrivals;

/** For each replay, what shows its failure, and what shows that all went well. */
const MEASURES: Record<string, { failed(run: Measures): boolean; clean(run: Measures): boolean }> = {
  'rebalance-loop': { failed: (run) => run.missedPolls! > 0, clean: isStreamClean },
  'slow-record': { failed: (run) => run.missedPolls! > 0, clean: isStreamClean },
  'cooperative-session': { failed: (run) => run.duplicates! > 0, clean: isStreamClean },
  'background-commit': { failed: (run) => run.lost === 1, clean: (run) => run.lost === 0 && run.completions === 1 },
  'batch-timeout': {
    failed: (run) => run.deliveries! > 1 || run.deadLetters === 1,
    clean: (run) => run.deliveries === 1 && run.completions === 1,
  },
  'no-redrive-policy': {
    failed: (run) => run.deliveries! > 5 && run.deadLetters === 0,
    clean: (run) => run.deadLetters === 1,
  },
  'whole-batch': {
    failed: (run) => run.duplicates! > 0,
    clean: (run) => run.duplicates === 0 && run.completions === run.arrivals! - 1,
  },
  'grace-period': {
    failed: (run) => run.interrupted! > 0,
    clean: (run) => run.interrupted === 0 && run.completions === 1,
  },
  'two-leaders': {
    failed: (run) => run.splitBrainMs! > 0,
    clean: (run) => run.splitBrainMs === 0 && run.failovers === 1,
  },
};

const isClean = (id: string) => (run: Measures) => MEASURES[id]!.clean(run) && run.failedVerdicts === 0;

type Case = {
  id: string;
  stack: StackId;
  settings: Settings;
  jobMs: number;
  longestJobMs?: number;
  fails: boolean;
};

/** Multiples of a threshold. */
const FACTORS = [0.5, 0.97, 1.01, 3];

const around = (thresholdMs: number, create: (ms: number) => Omit<Case, 'fails'>): Case[] =>
  FACTORS.map((factor) => ({
    ...create(Math.round(thresholdMs * factor)),
    fails: factor > 1,
  }));

const SHORT = { maxPollIntervalMs: 20_000, sessionTimeoutMs: 10_000 };
const KAFKA: readonly (readonly [StackId, Settings & { maxPollRecords: number }])[] = [
  ['kafka-java', { maxPollRecords: 20 }],
  ['kafka-java', { maxPollRecords: 3, commit: 'after', assignor: 'roundRobin' }],
  ['kafka-spring', { maxPollRecords: 10 }],
  ['kafka-spring', { maxPollRecords: 10, staticMembers: true }],
  ['librdkafka', { maxPollRecords: 1 }],
  ['librdkafka', { maxPollRecords: 1, commit: 'after', assignor: 'cooperativeSticky' }],
];

const GRID: readonly Case[] = [
  // Neither a smaller batch nor longer timeouts are enough alone.
  { id: 'batch-timeout', stack: 'sqs-lambda', settings: {}, jobMs: 100_000, fails: true },
  {
    id: 'cooperative-session',
    stack: 'kafka-spring',
    settings: { ...SHORT, maxPollRecords: 2, assignor: 'cooperativeSticky' },
    jobMs: 21_000,
    fails: true,
  },
  ...KAFKA.flatMap(([stack, own]) => {
    const settings = { ...SHORT, ...own };
    return [
      ...around(20_000 / own.maxPollRecords, (jobMs) => ({ id: 'rebalance-loop', stack, settings, jobMs })),
      ...around(20_000 - (own.maxPollRecords - 1) * 100, (longestJobMs) => {
        return { id: 'slow-record', stack, settings, jobMs: 100, longestJobMs };
      }),
    ];
  }),
  ...KAFKA.filter(([stack]) => stack !== 'librdkafka').flatMap(([stack, own]) =>
    around(10_000 / own.maxPollRecords, (jobMs) => {
      const settings = { ...SHORT, ...own, assignor: 'cooperativeSticky' };
      return { id: 'cooperative-session', stack, settings, jobMs };
    }),
  ),
  ...[2, 20].flatMap((maxPollRecords) =>
    around(10_000 - (maxPollRecords - 1) * 100, (longestJobMs) => {
      const settings = { ...SHORT, maxPollIntervalMs: 60_000, maxPollRecords, assignor: 'cooperativeSticky' };
      return { id: 'cooperative-session', stack: 'kafka-java', settings, jobMs: 100, longestJobMs };
    }),
  ),
  ...[1, 400, 30_000].flatMap((jobMs) =>
    [100, 5_000].flatMap((autoCommitMs) =>
      ['background', 'auto', 'after'].map((commit): Case => {
        const settings = { sessionTimeoutMs: 10_000, autoCommitMs, commit };
        return { id: 'background-commit', stack: 'librdkafka', settings, jobMs, fails: commit === 'background' };
      }),
    ),
  ),
  ...[
    { fetchCount: 10, jobTimeoutMs: 3_000, visibilityTimeoutMs: 30_000, maxReceiveCount: 0 },
    { fetchCount: 1, jobTimeoutMs: 30_000, visibilityTimeoutMs: 30_000, maxReceiveCount: 1 },
    { fetchCount: 100, jobTimeoutMs: 20_000, visibilityTimeoutMs: 60_000, maxReceiveCount: 3 },
  ].flatMap((settings) => {
    const limitMs = settings.jobTimeoutMs;
    const common = { id: 'batch-timeout', stack: 'sqs-lambda', settings } as const;
    return [
      ...around(limitMs / settings.fetchCount, (jobMs) => ({ ...common, jobMs })),
      ...around(limitMs - (settings.fetchCount - 1) * 10, (longestJobMs) => ({ ...common, jobMs: 10, longestJobMs })),
    ];
  }),
  ...[10, 400, 20_000].flatMap((jobMs): Case[] => [
    ...[0, 1, 10].map((maxReceiveCount): Case => {
      const settings = { maxReceiveCount };
      return { id: 'no-redrive-policy', stack: 'sqs-lambda', settings, jobMs, fails: maxReceiveCount === 0 };
    }),
    ...[2, 100].flatMap((fetchCount) =>
      ['wholeBatch', 'perJob'].map((batchFailure): Case => {
        const settings = { fetchCount, batchFailure, maxReceiveCount: fetchCount === 2 ? 0 : 3 };
        return { id: 'whole-batch', stack: 'sqs-lambda', settings, jobMs, fails: batchFailure === 'wholeBatch' };
      }),
    ),
  ]),
  ...around(20_000, (jobMs) => {
    return { id: 'grace-period', stack: 'kubernetes', settings: { gracePeriodMs: 60_000, preStopMs: 40_000 }, jobMs };
  }),
  ...[
    { gracePeriodMs: 90_000, shutdownTimeoutMs: 25_000, limitMs: 25_000 },
    { gracePeriodMs: 30_000, preStopMs: 10_000, shutdownTimeoutMs: 25_000, limitMs: 20_000 },
    { gracePeriodMs: 30_000, shutdownTimeoutMs: 600_000, limitMs: 30_000 },
  ].flatMap(({ limitMs, ...settings }) =>
    around(limitMs, (jobMs) => ({ id: 'grace-period', stack: 'kubernetes', settings: settings as Settings, jobMs })),
  ),
  ...[1_000, 30_000, 600_000].flatMap((gracePeriodMs) =>
    around(gracePeriodMs, (longestJobMs) => {
      return { id: 'grace-period', stack: 'kubernetes', settings: { gracePeriodMs }, jobMs: 100, longestJobMs };
    }),
  ),
  ...[
    { leaseDurationMs: 15_000, retryPeriodMs: 2_000 },
    { leaseDurationMs: 4_000, retryPeriodMs: 500 },
    { leaseDurationMs: 137_000, retryPeriodMs: 26_000 },
  ].flatMap((lease) =>
    around(lease.leaseDurationMs - lease.retryPeriodMs, (renewDeadlineMs) => {
      return { id: 'two-leaders', stack: 'client-go', settings: { ...lease, renewDeadlineMs }, jobMs: 100 };
    }),
  ),
];

describe('on both sides of each threshold', () => {
  const select = (cases: readonly Case[]) => cases.map((testCase) => [JSON.stringify(testCase), testCase] as const);
  const failing = select(GRID.filter(({ fails }) => fails));
  const passing = select(GRID.filter(({ fails }) => !fails));

  test('every case has its finding exactly if it fails', () => {
    const misjudged = GRID.filter(({ id, stack, settings, jobMs, longestJobMs, fails }) => {
      const { findings } = checkConfig(createInput(stack, settings, jobMs, longestJobMs));
      return findings.some((finding) => finding.id === id) !== fails;
    });
    expect(misjudged).toEqual([]);
  });

  test.each(failing)('the replay fails, and each fix’s replay is clean: %s', (_, { id, stack, settings, ...times }) => {
    const report = checkConfig(createInput(stack, settings, times.jobMs, times.longestJobMs));
    const finding = report.findings.find((finding) => finding.id === id)!;
    expect(play(finding.scenario)).toSatisfy((run: Measures) => MEASURES[id]!.failed(run) && run.failedVerdicts === 1);
    expect(finding.fixes).not.toEqual([]);
    for (const fix of finding.fixes) {
      expect(play(fix.scenario), fix.text).toSatisfy(isClean(id));
      expect(fix.scenario!.parameters.itemCount).toBe(finding.scenario!.parameters.itemCount);
      const fixed = checkConfig(createInput(stack, fix.settings as Settings, times.jobMs, times.longestJobMs));
      expect(fixed.findings.map((finding) => finding.id)).not.toContain(id);
    }
  });

  test.each(passing)('there is no finding, and the replay is clean: %s', (_, { id, stack, settings, ...times }) => {
    const input = createInput(stack, settings, times.jobMs, times.longestJobMs);
    const report = checkConfig(input);
    expect(report.findings.map((finding) => finding.id)).not.toContain(id);
    const failing = GRID.find((other) => other.fails && other.id === id && other.stack === stack)!;
    const failingInput = createInput(stack, failing.settings, failing.jobMs, failing.longestJobMs);
    expect(play(createReplay(id, input, failingInput))).toSatisfy(isClean(id));
  });
});

test('a consumer without a finding, and with nothing tight, replays cleanly', async () => {
  const cooperative = { assignor: 'cooperativeSticky' };
  const failing = {
    'rebalance-loop': createInput('kafka-java', {}, 1_000),
    'slow-record': createInput('kafka-java', {}, 10, 400_000),
    'cooperative-session': createInput('kafka-java', cooperative, 100),
  };
  const settings = fc.record({
    maxPollRecords: fc.integer({ min: 1, max: 40 }),
    maxPollIntervalMs: fc.integer({ min: 5_000, max: 60_000 }),
    sessionTimeoutMs: fc.integer({ min: 6_000, max: 45_000 }),
    assignor: fc.constantFrom('range', 'roundRobin', 'cooperativeSticky'),
    commit: fc.constantFrom('auto', 'after'),
    staticMembers: fc.boolean(),
  });
  const times = fc.tuple(fc.integer({ min: 5, max: 1_500 }), fc.oneof(fc.constant(0), fc.nat(10_000)));
  const property = fc.property(settings, times, (values, [jobMs, extraMs]) => {
    const input = createInput('kafka-java', values, jobMs, jobMs + extraMs);
    const { findings, budgets } = checkConfig(input);
    fc.pre(findings.length === 0 && !budgets.some(({ isTight }) => isTight));
    for (const [id, example] of Object.entries(failing))
      expect(play(createReplay(id, input, example)), id).toSatisfy(isClean(id));
  });
  await fc.assert(property, { seed: 1, numRuns: 25 });
});

test('Spring’s defaults loop at 1 s a record, and a smaller max-poll-records fixes that', () => {
  const [finding, ...others] = checkConfig(createInput('kafka-spring', {}, 1_000)).findings;
  expect(others).toEqual([]);
  expect(finding).toMatchObject({ id: 'rebalance-loop', threshold: 'Breaks above 600 ms a record.' });
  const run = play(finding!.scenario);
  expect(run.refusedCommits).toBeGreaterThan(2);
  expect(run.duplicates).toBeGreaterThan(500);
  expect(finding!.fixes[0]).toMatchObject({ key: 'spring.kafka.consumer.max-poll-records', value: '100' });
  expect(play(finding!.fixes[0]!.scenario)).toSatisfy(isStreamClean);
  const { promises } = runScenario(finding!.fixes[0]!.scenario!, getWorld('streams')!);
  expect(promises.filter(({ kept }) => kept === false)).toEqual([]);
});

test('a deploy’s replay shows job 1 as failed, and nothing of a visibility timeout', () => {
  const scenario = checkConfig(createInput('kubernetes', {}, 120_000)).findings[0]!.scenario!;
  const trace: TraceEntry[] = [];
  runScenario(scenario, getWorld('work-queue')!, { onEntry: (entry) => trace.push(entry) });
  const bars = facts
    .getFacts(trace, scenario.untilMs * 1_000, scenario.parameters)
    .filter(({ kind }) => kind === 'work');
  expect(bars).toMatchObject([{ label: 'job 1', tone: 'failed' }]);
  expect(trace.filter(({ kind }) => kind.startsWith('visibility'))).toEqual([]);
});
