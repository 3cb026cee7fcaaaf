import { expect, test } from 'vitest';
import { getSideScenario, mergeScripts, withParameter } from '#engine/simulation/scenarios/compare.ts';
import { exportScenario } from '#engine/simulation/scenarios/scenario.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getFaultIntervals } from '#runs/analysis/faultSweep/faultIntervals.ts';
import { findVulnerabilities, type VulnerabilityReport } from '#runs/analysis/faultSweep/findVulnerabilities.ts';
import {
  getFaultDurationMs,
  SINGLE_FAULTS,
  type SingleFault,
  trialEndMs,
  withFault,
} from '#runs/analysis/faultSweep/singleFault.ts';
import type { VulnerabilityStrip } from '#runs/analysis/faultSweep/strips.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { findViolation } from '#runs/analysis/violations.ts';
import { getHarmRules } from '#worlds/registry/harms.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

const getScenario = (id: string): Scenario =>
  getSideScenario(catalogue.presets.find(({ preset }) => preset === id)!, 'first');

const getReports = (scenario: Scenario, fault: SingleFault, trials?: number): readonly VulnerabilityReport[] => [
  ...findVulnerabilities(scenario, getWorld(scenario.world)!, fault, trials),
];
const getStrips = (scenario: Scenario, fault: SingleFault, trials?: number): readonly VulnerabilityStrip[] =>
  getReports(scenario, fault, trials).at(-1)!.strips;

/** The invariant's result at the end of a fresh run. */
function getInvariantResult(scenario: Scenario, invariantId: string) {
  const { promises } = runScenario(scenario, getWorld(scenario.world)!);
  return promises.find(({ id }) => id === invariantId)!;
}

/** The fraction of the run in which a process is vulnerable. */
const getVulnerableFraction = (strips: readonly VulnerabilityStrip[], address: string, { untilMs }: Scenario): number =>
  strips
    .find((strip) => strip.address === address)!
    .periods.reduce((sum, { fromMicros, toMicros }) => sum + toMicros - fromMicros, 0) /
  (1_000 * untilMs);

const withoutRule = (rule: string): Scenario => withParameter(getScenario('elect'), rule, false);

test.each<readonly [string, SingleFault, Scenario]>([
  ['a work queue', 'crash', getScenario('race')],
  ['a work queue', 'cut', getScenario('exponential')],
  ['shared work', 'pause', getScenario('busy-or-dead')],
  ['an elected leader', 'crash', getScenario('no-standby')],
  ['Raft without a rule', 'crash', withoutRule('voteSurvivesRestart')],
])('%s, %s: each vulnerable period has a scenario that violates the invariant', (_, fault, scenario) => {
  const strips = getStrips(scenario, fault, 80);
  const all = strips.flatMap(({ periods }) => periods);
  expect(all.length).toBeGreaterThan(0);
  for (const { invariantId, violationMicros, ...stretch } of all) {
    const checked = checkScenario(JSON.parse(exportScenario(stretch.scenario, getWorld(scenario.world)!)), catalogue);
    if (!checked.ok) throw new Error(checked.problem.sentence);
    const { kept, brokenAtMs } = getInvariantResult(checked.value, invariantId);
    expect([stretch.injectedMicros, kept, brokenAtMs]).toEqual([
      stretch.injectedMicros,
      false,
      violationMicros / 1_000,
    ]);
  }
  // Without the fault, the invariant holds for just as long.
  const untilMs = Math.max(...all.map((stretch) => stretch.scenario.untilMs));
  for (const invariantId of new Set(all.map((stretch) => stretch.invariantId)))
    expect(getInvariantResult({ ...scenario, untilMs }, invariantId).kept).toBe(true);
  // A process's periods are in order, and each contains its trial.
  for (const { periods } of strips) {
    const times = periods.flatMap(({ fromMicros, injectedMicros, toMicros }) => [fromMicros, injectedMicros, toMicros]);
    expect(times).toEqual(times.toSorted((one, other) => one - other));
  }
});

test.each(['pause', 'cut'] as const)(
  'a %s causes a violation almost anywhere in a vulnerable period, not only at the tested time',
  (fault) => {
    const scenario = getScenario('exponential');
    const world = getWorld(scenario.world)!;
    const forMs = getFaultDurationMs(scenario, getHarmRules(world.id));
    const harms = getStrips(scenario, fault, 100).flatMap(({ address: target, periods }) =>
      periods.flatMap(({ fromMicros, toMicros, invariantId }) =>
        [0.1, 0.8].map((part) => {
          const atMicros = Math.ceil(fromMicros + part * (toMicros - fromMicros));
          const faulty = withFault(scenario, { fault, target, atMicros, forMs }, trialEndMs(scenario, forMs));
          return findViolation(faulty, world, invariantId) !== undefined;
        }),
      ),
    );
    expect(harms.filter((isHarm) => isHarm).length / harms.length).toBeGreaterThan(0.9);
  },
);

test('an invariant that is violated even without the fault is not reported', () => {
  const scenario = getScenario('dead-worker');
  expect(getInvariantResult(scenario, 'noJobLost').kept).toBe(false);
  const all = getStrips(scenario, 'cut', 60).flatMap(({ periods }) => periods);
  expect(all.filter(({ invariantId }) => invariantId === 'noJobLost')).toEqual([]);
});

test('the first report comes early, and each later one has more trials', () => {
  const reports = getReports(getScenario('exponential'), 'pause');
  const trials = reports.map((report) => report.trials);
  expect(trials[0]).toBeLessThan(150);
  expect(trials).toEqual([...new Set(trials)].toSorted((one, other) => one - other));
  expect(reports[0]!.strips.some(({ periods }) => periods.length > 0)).toBe(true);
});

test.each(SINGLE_FAULTS)(
  'no %s violates an invariant with idempotent results, or in Raft with all its rules',
  (fault) => {
    for (const scenario of [getScenario('idempotent'), getScenario('elect')])
      expect(getStrips(scenario, fault).flatMap(({ periods }) => periods)).toEqual([]);
  },
);

test('Raft is vulnerable without one of its rules', () => {
  const promises = (rule: string, fault: SingleFault) => [
    ...new Set(getStrips(withoutRule(rule), fault).flatMap(({ periods }) => periods.map((one) => one.invariantId))),
  ];
  expect(promises('voteSurvivesRestart', 'crash')).toEqual(['diskReturnsWhatWasAcknowledged']);
  expect(promises('refusesStaleTerm', 'pause')).toEqual(['committedNeverRewritten']);
});

test('the dispatcher is vulnerable to a crash most of the time, because it keeps jobs in memory', () => {
  const scenario = getScenario('one-slow-worker');
  expect(getVulnerableFraction(getStrips(scenario, 'crash', 60), 'dispatcher', scenario)).toBeGreaterThan(0.9);
  expect(getVulnerableFraction(getStrips(scenario, 'pause', 60), 'dispatcher', scenario)).toBe(0);
});

test('a worker is vulnerable only between its result and its acknowledgement, the queue until the end of the run', () => {
  const scenario = getScenario('exponential');
  const strips = getStrips(scenario, 'crash', 200);
  const share = getVulnerableFraction(strips, 'worker-1', scenario);
  expect(share).toBeGreaterThan(0.02);
  expect(share).toBeLessThan(0.04);
  // A late fault causes its violation after the run's end.
  const last = strips.find(({ address }) => address === 'broker')!.periods.at(-1)!;
  expect(last.toMicros).toBe(1_000 * scenario.untilMs);
  expect(last.violationMicros).toBeGreaterThan(last.toMicros);
});

test('no fault is injected while a process is down, since its recovery would restart the process', () => {
  const scenario = getScenario('exponential');
  const script = mergeScripts(scenario.script, [
    { atMs: 12_000, do: 'crash', target: 'worker-2' },
    { atMs: 20_000, do: 'restart', target: 'worker-2' },
  ]);
  const intervals = getFaultIntervals({ ...scenario, script }, getWorld('work-queue')!, ['worker'], 'crash');
  const own = intervals.filter(({ address }) => address === 'worker-2');
  expect(own.filter(({ fromMicros, toMicros }) => toMicros > 12_000_000 && fromMicros < 20_000_000)).toEqual([]);
  expect([own[0]!.fromMicros, own.at(-1)!.toMicros]).toEqual([0, 40_000_000]);
});

test('overlapping partitions have distinct ids, so each heals separately', () => {
  const cut = { fault: 'cut', target: 'worker-1', atMicros: 5_000_000, forMs: 3_000 } as const;
  const once = withFault(getScenario('exponential'), cut, 40_000);
  const twice = withFault(once, { ...cut, target: 'worker-2', atMicros: 6_000_000 }, 40_000);
  const names = (verb: string) => twice.script.filter((entry) => entry.do === verb).map(({ id }) => id);
  expect(new Set(names('partition')).size).toBe(2);
  expect(names('heal')).toEqual(names('partition'));
});

test('a run that follows a recorded rule gives no report', () => {
  expect(getReports({ ...getScenario('exponential'), rule: { name: 'afterFailure', decisions: [] } }, 'crash')).toEqual(
    [],
  );
});
