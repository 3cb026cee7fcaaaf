import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { UNTITLED } from '#engine/simulation/scenarios/authorsText.ts';
import { getCommands } from '#engine/simulation/scenarios/commands.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import { getFaultEnd, isRecoveryOf } from '#engine/simulation/scenarios/recoveries.ts';
import type { Scenario, ScenarioEntry, World } from '#engine/simulation/scenarios/types.ts';
import { deltaDebug } from './deltaDebug.ts';
import { findViolation, type InvariantViolation } from './violations.ts';

/** A minimised scenario that violates the same invariant. */
export type ShrinkResult = {
  readonly scenario: Scenario;
  /** The violation that the shrunk scenario reproduces. */
  readonly violation: InvariantViolation;
  /** The number of actions before shrinking, including random faults. `actions` is the number after. */
  readonly actionsBefore: number;
  readonly actions: number;
  /** Settings that differ from their defaults and are needed. */
  readonly settings: readonly string[];
  readonly runs: number;
  /** Shrinking stopped early, so the result may not be minimal. */
  readonly isPartial: boolean;
};

/** An action together with its recovery. They are removed as a pair, or the run could never recover. */
type ActionGroup = readonly ScenarioEntry[];

export type ShrinkOptions = {
  readonly maxRuns?: number;
  /** Checked before each run. Once it is true, the best result so far is returned. */
  readonly isOver?: () => boolean;
  /** An extra condition on candidates. For an exercise: that a correct solution survives the run. */
  readonly isValidCandidate?: (scenario: Scenario) => boolean;
  /** The script is randomly generated, so its times may be rounded. */
  readonly isRandom?: boolean;
};

const MAX_RUNS = 300;
/** The shrunk run ends at this multiple of the violation time, so that the violation is visible. */
const END_TIME_FACTOR = 1.1;
/** Times are not rounded in longer scripts. */
const MAX_ENTRIES_TO_ROUND = 8;
const ROUNDING_STEPS_MS = [1_000, 100, 10];

/**
 * Finds the minimal repro: removes everything that the violation doesn't need. Returns undefined if the invariant
 * holds.
 */
export function shrink(
  original: Scenario,
  world: World,
  invariantId: string,
  options: ShrinkOptions = {},
): ShrinkResult | undefined {
  const { maxRuns = MAX_RUNS, isOver = () => false, isValidCandidate = () => true } = options;
  let runs = 0;
  let isPartial = false;
  let best = inlineRandomFaults(stripTeachingContent(original), world);
  let violation = findViolation(best, world, invariantId);
  if (violation === undefined) return undefined;
  const actionsBefore = groupWithRecoveries(best.script, world).length;

  /** Accepts the candidate if it still violates the invariant. */
  const tryCandidate = (other: Scenario): boolean => {
    if (runs >= maxRuns || isOver()) {
      isPartial = true;
      return false;
    }
    runs++;
    const found = findViolation(other, world, invariantId);
    if (found === undefined || !isValidCandidate(other)) return false;
    const untilMs = Math.min(other.untilMs, Math.ceil(found.atMs * END_TIME_FACTOR));
    best = { ...other, untilMs, script: other.script.filter(({ atMs }) => atMs <= found.atMs) };
    violation = found;
    return true;
  };

  tryCandidate(best);
  const isRandom = options.isRandom === true || best.script.length > original.script.length;
  const removeActions = () =>
    deltaDebug(groupWithRecoveries(best.script, world), (groups) =>
      tryCandidate({ ...best, script: toScript(groups) }),
    );
  removeActions();
  const processCount = world.kernel.processes(best.parameters).length;
  reduceCounts(world, () => best, tryCandidate);
  // An action may now aim at a process that no longer exists.
  if (world.kernel.processes(best.parameters).length < processCount) removeActions();
  const changed = changedSettings(best, world);
  deltaDebug(changed, (kept) => tryCandidate({ ...best, parameters: withDefaults(best, world, kept) }));
  if (isRandom && best.script.length <= MAX_ENTRIES_TO_ROUND) roundTimes(() => best, tryCandidate);

  return {
    scenario: best,
    violation,
    actionsBefore,
    actions: groupWithRecoveries(best.script, world).length,
    settings: changedSettings(best, world).filter((name) => !getCountParameters(world).includes(name)),
    runs,
    isPartial,
  };
}

/** Drops the teaching content, since the shrunk run gets its own description. */
function stripTeachingContent({
  format,
  world,
  seed,
  untilMs,
  parameters,
  script,
  start,
  title,
  story,
  speed,
  headline,
}: Scenario): Scenario {
  return {
    format,
    world,
    seed,
    untilMs,
    parameters,
    script,
    // A story's headline is about its own run.
    title: story ? UNTITLED : title,
    speed,
    ...(start !== undefined && { start }),
    ...(headline !== undefined && { headline }),
  };
}

/** Turns the world's random faults into explicit script entries. */
export function inlineRandomFaults(scenario: Scenario, world: World): Scenario {
  const faults = world.randomFaults?.(scenario.parameters, scenario.seed) ?? [];
  if (faults.length === 0) return scenario;
  return {
    ...scenario,
    parameters: { ...scenario.parameters, faultIntervalMs: 0 },
    script: [...scenario.script, ...faults].sort((a, b) => a.atMs - b.atMs),
  };
}

/** A key for an action's target, equal for the action and its recovery. */
const getTargetKey = ({ atMs, do: _, forMs, byMs, sides, factor, ratePpm, offsetMs, ...aim }: ScenarioEntry): string =>
  sortedJson(aim);

/** Whether the target is a role or a partition, whose recovery may identify it differently. */
const hasIndirectTarget = ({ do: verb, target }: ScenarioEntry): boolean =>
  verb === 'partition' || (typeof target === 'string' && !/\d$/.test(target));

export function groupWithRecoveries(script: readonly ScenarioEntry[], world: World): readonly ActionGroup[] {
  const descriptions = getCommands(world);
  const taken = new Set<ScenarioEntry>();
  return script.flatMap((entry, index) => {
    if (taken.has(entry)) return [];
    // A fault with a duration ends by itself.
    if (entry.forMs !== undefined || getFaultEnd(entry.do, descriptions) === undefined) return [[entry]];
    const later = script
      .slice(index + 1)
      .filter((candidate) => !taken.has(candidate) && isRecoveryOf(entry.do, candidate, descriptions));
    const end =
      later.find((candidate) => getTargetKey(candidate) === getTargetKey(entry)) ??
      (hasIndirectTarget(entry) ? later[0] : undefined);
    if (end !== undefined) taken.add(end);
    return [end === undefined ? [entry] : [entry, end]];
  });
}

const toScript = (groups: readonly ActionGroup[]): readonly ScenarioEntry[] =>
  groups.flat().sort((a, b) => a.atMs - b.atMs);

/** The parameters that set the number of processes and jobs. */
const getCountParameters = (world: World): readonly string[] => [
  ...new Set([...world.processes.flatMap(({ countParameter }) => countParameter ?? []), 'itemCount']),
];

/** Reduces each count, trying the smallest value first. Never tries 0, which means unlimited for jobs. */
function reduceCounts(world: World, getBest: () => Scenario, tryCandidate: (other: Scenario) => boolean): void {
  for (const name of getCountParameters(world)) {
    const described = world.parameters.find((candidate) => candidate.name === name);
    const present = getBest().parameters[name];
    if (described?.kind !== 'number' || typeof present !== 'number') continue;
    const min = Math.max(1, described.min);
    const counts = [...new Set([min, 1, 2, 3, 4, Math.floor(present / 2)])].filter(
      (count) => count >= min && (present === 0 || count < present),
    );
    for (const count of counts.sort((a, b) => a - b))
      if (tryCandidate({ ...getBest(), parameters: { ...getBest().parameters, [name]: count } })) break;
  }
}

function changedSettings({ parameters }: Scenario, world: World): readonly string[] {
  const defaults = getDefaultParameters(world);
  return Object.keys(parameters).filter((name) => sortedJson(parameters[name]) !== sortedJson(defaults[name]));
}

/** Resets all parameters to their defaults, except `kept` and the counts. */
function withDefaults({ parameters }: Scenario, world: World, kept: readonly string[]): Parameters {
  const retainedNames = [...kept, ...getCountParameters(world)];
  return {
    ...getDefaultParameters(world),
    ...Object.fromEntries(retainedNames.map((name) => [name, parameters[name]!])),
  };
}

/** Rounds times and durations for readability, preserving the order of the entries. */
function roundTimes(getBest: () => Scenario, tryCandidate: (other: Scenario) => boolean): void {
  for (const index of getBest().script.keys())
    for (const field of ['atMs', 'forMs'] as const)
      for (const stepMs of ROUNDING_STEPS_MS) {
        const { script } = getBest();
        const entry = script[index];
        const value = entry?.[field];
        if (entry === undefined || typeof value !== 'number' || value % stepMs === 0) break;
        const rounded = Math.max(stepMs, Math.round(value / stepMs) * stepMs);
        const changed = script.with(index, { ...entry, [field]: rounded });
        if (
          changed.every(({ atMs }, k) => k === 0 || changed[k - 1]!.atMs <= atMs) &&
          tryCandidate({ ...getBest(), script: changed })
        )
          break;
      }
}
