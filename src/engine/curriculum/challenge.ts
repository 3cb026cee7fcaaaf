import type { ParamName, ParamOverrides, WorldTypes } from '../simulation/kernel/types.ts';
import type { RunResult } from '../simulation/scenarios/runResult.ts';
import { endingAt } from '../simulation/scenarios/scenario.ts';
import type { Parameters, Scenario, ScenarioEntry } from '../simulation/scenarios/types.ts';

/** A condition that must hold at the end of a run with the chosen settings. */
export type Check = { readonly sentence: string; readonly met: (result: RunResult) => boolean };

/** A test case that the chosen settings must handle. */
export type ChallengeGoal<W extends WorldTypes = WorldTypes, Id extends string = string> = {
  /** Id of the preset that sets it up. */
  readonly preset: Id;
  readonly title: string;
  /** Run duration: long enough for the longest delays that still meet every goal. */
  readonly untilMs: number;
  /** Overrides of the preset that apply to every choice. */
  readonly changes?: ParamOverrides<W>;
  /** Replaces the preset's script, if its timing only suits the preset's own settings. */
  readonly script?: readonly ScenarioEntry<W>[];
  readonly checks: readonly Check[];
};

/** The parameters chosen in the Implement stage, by name. */
export type ChosenSettings = Parameters;

/** A task to choose settings that keep the invariants (Implement), and to run them over many seeds (Test). */
export type Challenge<W extends WorldTypes = WorldTypes, Id extends string = string> = {
  /** Lesson id, also the storage key of the chosen settings. */
  readonly lesson: string;
  /** The parameters to choose, in display order. */
  readonly choices: readonly ParamName<W>[];
  /** Initial values, where they differ from the first goal's scenario. */
  readonly start?: ParamOverrides<W>;
  /** A summary shown beside the settings. Receives the first goal's scenario with the settings applied. */
  readonly readout?: (scenario: Scenario) => string;
  readonly goals: readonly ChallengeGoal<W, Id>[];
  /** Overrides that Test adds to each goal, so that different seeds give different runs. */
  readonly roughConditions?: ParamOverrides<W>;
  /** How many seeds Test runs, from seed 1 upwards. Absent where every seed gives the same run. */
  readonly runCount?: number;
};

/** Builds a goal's scenario from its preset and the chosen settings. */
export function createGoalScenario(
  challenge: Challenge,
  goal: ChallengeGoal,
  preset: Scenario,
  chosen: ChosenSettings,
): Scenario {
  const fixedNames = [...challenge.choices, ...Object.keys(goal.changes ?? {})];
  const testCase = {
    ...preset,
    parameters: { ...preset.parameters, ...goal.changes, ...chosen },
    // Drop script entries that set these parameters, so that the chosen values hold for the whole run.
    script: (goal.script ?? preset.script).filter(
      (entry) => !(entry.do === 'set' && fixedNames.some((name) => name === entry.parameter)),
    ),
  };
  return endingAt(testCase, goal.untilMs);
}

/** Builds one run of the Test stage: the goal's scenario with rough conditions and the given seed. */
export function createTestScenario(
  challenge: Challenge,
  goal: ChallengeGoal,
  preset: Scenario,
  chosen: ChosenSettings,
  seed: number,
): Scenario {
  const base = createGoalScenario(challenge, goal, preset, chosen);
  return { ...base, seed, parameters: { ...base.parameters, ...challenge.roughConditions } };
}

/** Whether the invariant held; false for an unknown id. */
export function invariantHeld(result: RunResult, invariantId: string): boolean {
  return result.promises.some(({ id, kept }) => id === invariantId && kept !== false);
}
