import type { ParamName, ParamOverrides, WorldTypes } from '../kernel/types.ts';
import type { RunResult } from '../lab/run.ts';
import { endingAt } from '../scenarios/scenario.ts';
import type { Parameters, Scenario, ScenarioEntry } from '../scenarios/types.ts';

/** One thing that must hold at the end of a run with the chosen settings. */
export type Check = { readonly sentence: string; readonly met: (result: RunResult) => boolean };

/** A situation that the chosen settings must stand. */
export type Goal<W extends WorldTypes = WorldTypes> = {
  /** The library scenario that sets it up. */
  readonly preset: string;
  readonly title: string;
  /** How long each run lasts: enough for the longest waits that still reach every goal. */
  readonly untilMs: number;
  /** What differs from the library scenario, whatever is chosen. */
  readonly changes?: ParamOverrides<W>;
  /** What happens, where the library scenario's moments fit only its own settings. */
  readonly script?: readonly ScenarioEntry<W>[];
  readonly checks: readonly Check[];
};

/** What is chosen in Implement: parameters by name. */
export type Chosen = Parameters;

/** Choosing settings that keep the promises (Implement), and running them over many seeds (Test). */
export type Challenge<W extends WorldTypes = WorldTypes> = {
  /** Id of the lesson; the choice is kept on this device under this name. */
  readonly lesson: string;
  /** The parameters to choose, in the order in which they are asked. */
  readonly choices: readonly ParamName<W>[];
  /** Where the choice begins, where that differs from the first goal's scenario. */
  readonly start?: ParamOverrides<W>;
  /** What the chosen settings add up to, shown beside them. It gets the first goal's scenario with these settings. */
  readonly readout?: (scenario: Scenario) => string;
  readonly goals: readonly Goal<W>[];
  /** What Test adds to each situation, so that many seeds are many different days. */
  readonly roughConditions: ParamOverrides<W>;
  /** How many seeds Test runs, from seed 1 upwards. */
  readonly runCount: number;
};

/** The goal's situation as it was shown, with the chosen settings. `preset` is the goal's scenario. */
export function scenarioOfGoal(challenge: Challenge, goal: Goal, preset: Scenario, chosen: Chosen): Scenario {
  const set = [...challenge.choices, ...Object.keys(goal.changes ?? {})];
  const situation = {
    ...preset,
    parameters: { ...preset.parameters, ...goal.changes, ...chosen },
    // What the script would set of these later is left out: what was chosen holds from beginning to end.
    script: (goal.script ?? preset.script).filter(
      (entry) => !(entry.do === 'set' && set.some((name) => name === entry.parameter)),
    ),
  };
  return endingAt(situation, goal.untilMs);
}

/** The goal's situation in rough conditions, with the chosen settings and this seed: one of Test's runs. */
export function scenarioOfTest(
  challenge: Challenge,
  goal: Goal,
  preset: Scenario,
  chosen: Chosen,
  seed: number,
): Scenario {
  const shown = scenarioOfGoal(challenge, goal, preset, chosen);
  return { ...shown, seed, parameters: { ...shown.parameters, ...challenge.roughConditions } };
}

/** Whether the run kept the promise; false for a name that does not exist. */
export function isKept(result: RunResult, promise: string): boolean {
  return result.promises.some(({ id, kept }) => id === promise && kept !== false);
}

/** A figure over the whole run; NaN where there is none, so that no check is met by a name that does not exist. */
export function figure(result: RunResult, id: string): number {
  const value = result.measures[id];
  if (typeof value === 'number') return value;
  return (typeof value === 'object' ? value?.run : undefined) ?? Number.NaN;
}
