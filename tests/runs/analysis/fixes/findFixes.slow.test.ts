import { describe, expect, test } from 'vitest';
import type { Fix, FixReport } from '#engine/narration/fix.ts';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { getSideScenario, mergeScripts, SIDES } from '#engine/simulation/scenarios/compare.ts';
import type { RunResult } from '#engine/simulation/scenarios/runResult.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import type { Scenario, SideName } from '#engine/simulation/scenarios/types.ts';
import { findActions } from '#runs/analysis/fixes/actions.ts';
import { inlineRandomFaults } from '#runs/analysis/shrink.ts';
import { getHarmRules } from '#worlds/registry/harms.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { findFalseAmounts, getFixes, getFixReport } from '../../../support/fixes.ts';
import { IS_FULL_SWEEP } from '../../../support/fullSweep.ts';
import { getResult } from '../../../support/sharedRuns.ts';

type Case = readonly [id: string, side: SideName, promise: string];

/** One case for each kind of fix. With TEST_RUNS set, the whole library is tested, which takes a minute or two. */
const CHOSEN: readonly Case[] = [
  ['retry-at-once', 'first', 'noJobLost'],
  ['two-grab-one', 'first', 'eachJobTakesEffectOnce'],
  ['one-slow-worker', 'first', 'noIdleBesideQueue'],
  ['more-than-they-can-do', 'first', 'answeredInTime'],
  ['dead-worker', 'first', 'noJobLost'],
  ['drift', 'first', 'atMostOneLeader'],
  // The same harm as above, but with an earlier deadline.
  ['drift', 'first', 'leaderKnowsItLeads'],
  ['paused-zombie', 'first', 'noStaleWriteAccepted'],
  ['paused-zombie-fenced', 'first', 'atMostOneLeader'],
  ['defaults-consul', 'first', 'someoneLeadsEventually'],
  ['lost-reply', 'first', 'eachJobTakesEffectOnce'],
  ['disruptive', 'first', 'leaderUndisturbed'],
  ['membership', 'first', 'leaderCompleteness'],
];

/** These violations are normal, so the answer gives advice instead of a fix. */
const ADVICE_ONLY = [
  'one-die-or-two second noIdleBesideQueue',
  'lease-stolen first oneConsumerPerPartition',
  'lease-stolen second oneConsumerPerPartition',
];

const getScenario = (id: string, side: SideName): Scenario =>
  getSideScenario(catalogue.presets.find(({ preset }) => preset === id)!, side);
const getViolatedIds = ({ promises }: RunResult): readonly string[] =>
  promises.flatMap(({ id, kept }) => (kept === false ? [id] : []));

const everyCase = (): readonly Case[] =>
  catalogue.presets.flatMap(({ preset, compare }) =>
    (compare ? SIDES : SIDES.slice(0, 1)).flatMap((side) =>
      getViolatedIds(getResult(getScenario(preset!, side))).map((promise): Case => [preset!, side, promise]),
    ),
  );

const read = ({ measures }: RunResult, id: string): number => Number(measures[id as keyof typeof measures] ?? 0);

/** Makes the change during the run, as a user would. */
const playWithFixAt = (scenario: Scenario, { commands }: Fix, atMicros: number): RunResult =>
  getResult({
    ...scenario,
    script: mergeScripts(
      scenario.script,
      commands.map((command) => ({ ...command, atMs: atMicros / 1_000 })),
    ),
  });

describe.each(IS_FULL_SWEEP ? everyCase() : CHOSEN)('%s, %s side, %s', (id, side, promise) => {
  const scenario = getScenario(id, side);
  const world = getWorld(scenario.world)!;
  const { harms, work } = getHarmRules(world.id);
  const measuring = harms.filter(({ invariantIds }) => invariantIds?.includes(promise));
  let report: FixReport | undefined;
  const getAllFixes = () => {
    report ??= getFixReport(scenario, promise);
    return [...report.failures[0]!.fixes, ...report.actions];
  };
  const getAmount = (run: RunResult) => measuring.reduce((total, harm) => total + read(run, harm.id), 0);

  test('has a fix or advice, and each fix is a valid scenario with the amounts that it claims', () => {
    const isAdviceOnly = ADVICE_ONLY.includes(`${id} ${side} ${promise}`);
    expect(getAllFixes().length === 0).toBe(isAdviceOnly);
    if (isAdviceOnly) expect(report!.failures[0]!.advice).toBeDefined();
    expect(getAllFixes().filter((fix) => !checkScenario(fix.scenario, catalogue).ok)).toEqual([]);
    expect(getAllFixes().flatMap(findFalseAmounts)).toEqual([]);
  });

  test('no fix changes the workload or a fault, loses more jobs, or gives up a quarter of the work without restoring a safeguard', () => {
    const before = getResult(scenario);
    const scripted = inlineRandomFaults(scenario, world);
    for (const fix of getFixes(scenario, promise)) {
      const after = getResult(fix.scenario);
      const changed = world.parameters.filter(
        ({ name }) => fix.scenario.parameters[name] !== scripted.parameters[name],
      );
      expect(changed.filter(({ role }) => role === 'workload' || role === 'fault')).toEqual([]);
      const getFaults = ({ script }: Scenario) => script.filter((entry) => entry.do !== 'set');
      expect(getFaults(fix.scenario)).toEqual(getFaults(scripted));
      for (const harm of harms.filter(({ invariantIds }) => invariantIds?.includes('noJobLost')))
        expect(read(after, harm.id), fix.title).toBeLessThanOrEqual(read(before, harm.id));
      if (changed.some(({ name, unsafe }) => unsafe?.[String(scenario.parameters[name])] !== undefined)) continue;
      for (const metric of work) {
        const was = read(before, metric.id);
        expect(read(after, metric.id), fix.title).toBeGreaterThanOrEqual(Math.min(0.75 * was, was - 1));
      }
    }
  });

  test('a fix works at its deadline, and one that prevents the violation no longer does soon after', () => {
    for (const fix of getAllFixes()) {
      const untilMicros = fix.deadline?.untilMicros ?? 0;
      if (untilMicros === 0) continue;
      const inTime = playWithFixAt(scenario, fix, untilMicros);
      if (getViolatedIds(getResult(fix.scenario)).includes(promise)) {
        expect(getAmount(inTime), fix.title).toBeLessThan(getAmount(getResult(scenario)));
        continue;
      }
      expect(getViolatedIds(inTime), fix.title).not.toContain(promise);
      // Deadlines are rounded down, from 10 s on to whole seconds.
      const lateMicros = untilMicros + (untilMicros >= 1e7 ? 1e6 : 0) + 10 * scenario.untilMs;
      // An action is only offered while its fault lasts, although killing a healthy process may still help.
      const action = findActions(scenario, world, lateMicros).find(({ label }) => label === fix.title);
      if (action !== undefined && action.toMicros < lateMicros) continue;
      expect(getViolatedIds(playWithFixAt(scenario, fix, lateMicros)), fix.title).toContain(promise);
    }
  });

  test('a late change has the reported benefit', () => {
    const before = getAmount(getResult(scenario));
    for (const fix of getAllFixes())
      for (const { atMicros, share } of fix.deadline?.late ?? []) {
        expect(atMicros).toBeGreaterThan(fix.deadline!.untilMicros);
        expect(share).toBeGreaterThan(0);
        expect(getAmount(playWithFixAt(scenario, fix, atMicros)), fix.title).toBeCloseTo((1 - share) * before);
      }
  });
});

const getFixNames = (scenario: Scenario, promise: string): readonly string[] =>
  getFixes(scenario, promise).flatMap(({ changes }) => Object.keys(changes));

test.each([
  ['stale-read', 'linearizable', 'readMode'],
  ['lost-reply', 'eachJobTakesEffectOnce', 'delivery'],
  ['paused-zombie', 'noStaleWriteAccepted', 'storageChecksTokens'],
  ['fence-forgotten', 'noStaleWriteAccepted', 'storageRemembersToken'],
  ['naive-heartbeat', 'atMostOneLeader', 'strategy'],
  ['timeout-too-short', 'atMostOneLeader', 'failureTimeoutMs'],
  ['more-than-they-can-do', 'answeredInTime', 'openJobsLimit'],
])('in %s, the fixes for %s include the one that the preset teaches', (id, promise, setting) => {
  expect(getFixNames(getScenario(id, 'first'), promise)).toContain(setting);
});

/**
 * For each Raft rule: a run without it, and the invariant that is then violated
 * (`src/worlds/raft/README.md`).
 */
const CHAOS = { id: 'chaos-raft', untilMs: 3_500 };
test.each<{ rule: string; promise: string; id: string; untilMs?: number; seed?: number; mix?: Parameters }>([
  { rule: 'commitsOwnTermOnly', promise: 'committedNeverRewritten', id: 'figure-8' },
  { rule: 'changesAfterOwnCommit', promise: 'leaderCompleteness', id: 'membership' },
  { rule: 'answersAfterSync', promise: 'diskReturnsWhatWasAcknowledged', ...CHAOS, seed: 1 },
  { rule: 'checksLogUpToDate', promise: 'leaderCompleteness', ...CHAOS, seed: 7 },
  { rule: 'refusesStaleTerm', promise: 'committedNeverRewritten', ...CHAOS, seed: 11 },
  { rule: 'replicatesSessions', promise: 'exactlyOnceInSession', ...CHAOS, seed: 1 },
  {
    ...{ rule: 'voteSurvivesRestart', promise: 'oneVotePerTerm', ...CHAOS, seed: 1 },
    mix: { preVote: false, leaderStickiness: false, faultIntervalMs: 60 },
  },
])('without $rule, that rule is the first fix', ({ rule, promise, id, mix, ...change }) => {
  const preset = getScenario(id, 'first');
  const scenario = { ...preset, ...change, parameters: { ...preset.parameters, ...mix, [rule]: false } };
  expect(getFixNames(scenario, promise)[0]).toBe(rule);
});

describe('no fix is reported', () => {
  test('for a change that only postpones the violation', () => {
    // The jobs of a crashed queue come back after the visibility timeout. A longer one brings them back after the end of the run.
    expect(getFixNames(getScenario('broker-dies', 'first'), 'eachJobTakesEffectOnce')).toEqual(['idempotent']);
    // A timeout of 50 s would bring the job back even after twice the time.
    const crash = { atMs: 14_200, do: 'crash', target: 'worker-3' };
    const file = { format: 1, world: 'work-queue', seed: 3, untilMs: 26_000, script: [crash] };
    const checked = checkScenario({ ...file, parameters: { itemCount: 24, storeLinkMs: 50 } }, catalogue);
    if (!checked.ok) throw new Error(checked.problem.sentence);
    expect(getFixNames(checked.value, 'eachJobTakesEffectOnce')).toEqual(['idempotent']);
  });

  test('first, for a change that works only with some seeds', () => {
    // Here storage refuses the late write if it compares revisions, but with four of ten other seeds it doesn't.
    const fixes = getFixNames(getScenario('two-leaders', 'first'), 'eachJobTakesEffectOnce');
    expect(fixes[0]).toBe('leaderStopsAtDeadline');
  });

  test.each([
    [
      'a worker that has handed in its result, and has not told the queue',
      ['exponential', 'eachJobTakesEffectOnce'],
      [
        { atMs: 11_450, do: 'crash', target: 'worker-1' },
        { atMs: 14_450, do: 'restart', target: 'worker-1' },
      ],
      'idempotent',
    ],
    [
      'a worker at work, whose job is in its memory alone',
      ['one-slow-worker', 'noJobLost'],
      [{ atMs: 2_500, do: 'crash', target: 'worker-4' }],
      'maxAttempts',
    ],
    [
      'the link over which a result is on its way',
      ['one-slow-worker', 'noJobLost'],
      [{ atMs: 3_000, do: 'cut', from: 'worker-4', to: 'results' }],
      'maxAttempts',
    ],
    [
      'two workers at work, who can’t reach anybody any more',
      ['one-slow-worker', 'noJobLost'],
      [{ atMs: 2_500, do: 'partition', sides: [['worker-3', 'worker-4'], ['rest']] }],
      'maxAttempts',
    ],
    [
      'the one message that has a result',
      ['one-slow-worker', 'noJobLost'],
      [{ atMs: 2_500, do: 'drop', from: 'worker-4', to: 'results' }],
      'maxAttempts',
    ],
  ] as const)('for a change that only makes the fault miss %s', (_, [id, promise], fault, cure) => {
    const calm = getScenario(id, 'first');
    const scenario = { ...calm, script: mergeScripts(calm.script, fault) };
    // A change may still reduce this harm, but only one that does the job again, or only once, may claim to prevent it.
    const preventing = getFixes(scenario, promise).filter(({ outcome }) => outcome === 'ends');
    expect(preventing.filter(({ changes }) => !(cure in changes))).toEqual([]);
  });
});

test('a run that keeps the invariant, or follows a recorded rule, has no fixes', () => {
  const scenario = getScenario('naive', 'first');
  expect(getFixNames(scenario, 'queueBounded')).toEqual([]);
  const rule = { name: 'castVote', decisions: Array<boolean>(1_000).fill(false) };
  const withRule = getFixReport({ ...getScenario('two-elections', 'first'), untilMs: 3_000, rule });
  expect(withRule).toMatchObject({ failures: [{ fixes: [], cause: expect.stringContaining('rule') }], actions: [] });
});
