import { microsOfMs } from '../kernel/time.ts';
import type { Json } from '../kernel/types.ts';
import { withFaults } from '../lab/faults.ts';
import { recordRun } from '../lab/record.ts';
import { startRun } from '../lab/run.ts';
import { withoutChance } from '../lab/shrink.ts';
import { recordRule } from '../scenarios/recordedRule.ts';
import type { Scenario, World } from '../scenarios/types.ts';
import { at, type Fault } from '../telling/entries.ts';
import { type Check, checksOf, type Exercise, type Situation, scenarioOf, type Version } from '../worlds/exercise.ts';
import type { Mistake } from './ruleMistake.ts';
import { RuleMistake } from './ruleMistake.ts';

/**
 * The result of one situation: a scenario that replays the run without the rule's code, and the outcome of each check.
 */
export type Tried = {
  readonly situation: Situation;
  readonly scenario: Scenario;
  readonly checks: readonly { readonly check: Check; readonly fault: Fault | undefined }[];
  /** Set if the rule threw. The run then ends just before the error, and every check fails. */
  readonly mistake?: Mistake;
};

/** A rule as a function, whether built in or sandboxed. */
export type Decide = (question: Json) => Json;

/** Calls `use` with a fresh instance of the rule, which has no state from earlier calls. */
export type WithRule = <Result>(use: (decide: Decide) => Result) => Promise<Result>;

/** The world and presets for a situation. Without a seed the default run is used; with one, rough conditions. */
export type Trial = { readonly world: World; readonly library: readonly Scenario[]; readonly seed?: number };

/** Runs one situation with a rule. */
export function tryRule(exercise: Exercise, situation: Situation, decide: Decide, context: Trial): Tried {
  const { world, library, seed } = context;
  const base = scenarioOf(situation, library, seed);
  const scenario = situation.faults ? withFaults(base, world, situation.faults) : base;
  return tryScenario(exercise, situation, withoutChance(scenario, world), decide, world);
}

/** Grades the given variant of a situation, which may have another seed or script. */
export function tryScenario(
  exercise: Exercise,
  situation: Situation,
  plain: Scenario,
  decide: Decide,
  world: World,
): Tried {
  const recording = writeDown(exercise, decide);
  const checks = checksOf(exercise).filter(({ situations }) => situations.includes(situation.id));
  try {
    const run = recordRun(plain, world, recording.decider);
    const scenario = { ...plain, rule: recording.recorded() };
    return { situation, scenario, checks: checks.map((check) => ({ check, fault: check.judge(run) })) };
  } catch (error) {
    if (!(error instanceof RuleMistake)) throw error;
    const { scenario, fault } = truncateAtRuleError({ ...plain, rule: recording.recorded() }, world);
    return { situation, scenario, checks: checks.map((check) => ({ check, fault })), mistake: error.mistake };
  }
}

/** Wraps a rule so that its decisions are recorded in the form that a scenario stores. */
export function writeDown(
  { rule, written = (answer) => answer }: Exercise,
  decide: Decide,
): ReturnType<typeof recordRule> {
  return recordRule({ rule, decide: (question) => written(decide(question)) });
}

/** Truncates the scenario to the part that has recorded decisions. */
function truncateAtRuleError(scenario: Scenario, world: World): { readonly scenario: Scenario; readonly fault: Fault } {
  const simulation = startRun(scenario, world);
  try {
    simulation.runUntil(microsOfMs(scenario.untilMs));
  } catch {
    // Expected: the recorded decisions have run out.
  }
  const atMicros = simulation.nowMicros;
  const untilMs = Math.max(1, Math.ceil(atMicros / 1_000) - 1);
  return {
    scenario: { ...scenario, untilMs, script: scenario.script.filter(({ atMs }) => atMs <= untilMs) },
    fault: { atMicros: microsOfMs(untilMs), because: `Your rule stopped ${at({ atMicros })}.` },
  };
}

export const decideWith =
  (version: Version) =>
  (question: Json): Json =>
    version.decide(question as never);
