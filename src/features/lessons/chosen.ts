import {
  type Challenge,
  type ChosenSettings,
  createGoalScenario,
  createTestScenario,
  type Goal,
} from '../../curriculum/challenge.ts';
import { checkScenario } from '../../simulation/scenarios/schema.ts';
import type { Json, Scenario } from '../../simulation/scenarios/types.ts';
import { catalogueOf, presetHere } from '../../state/catalogues.ts';
import { readStored, useStored, writeStored } from '../../state/storage.ts';

const keyOf = ({ lesson }: Challenge) => `lockstep.chosen.${lesson}`;
const isRecord = (value: unknown): value is ChosenSettings =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** By lesson: what was kept, and what of it the challenge takes. */
const chosenIn = new Map<string, { readonly kept: ChosenSettings | undefined; readonly chosen: ChosenSettings }>();

/** As the challenge begins, with what the person chose; what no longer fits is left out. */
function read(challenge: Challenge): ChosenSettings {
  const kept = readStored(keyOf(challenge), isRecord);
  const known = chosenIn.get(challenge.lesson);
  if (known !== undefined && known.kept === kept) return known.chosen;
  const { choices, goals } = challenge;
  const preset = presetOfGoal(goals[0]!);
  const start: ChosenSettings = {
    ...Object.fromEntries(
      choices.flatMap((name) => (name in preset.parameters ? [[name, preset.parameters[name]!]] : [])),
    ),
    ...challenge.start,
  };
  const wished: ChosenSettings = {
    ...start,
    ...Object.fromEntries(choices.flatMap((name) => (kept !== undefined && name in kept ? [[name, kept[name]!]] : []))),
  };
  const isGood = checkScenario(
    { ...preset, parameters: { ...preset.parameters, ...wished } },
    catalogueOf(preset.world),
  ).ok;
  const chosen = isGood ? wished : start;
  chosenIn.set(challenge.lesson, { kept, chosen });
  return chosen;
}

export function choose(challenge: Challenge, name: string, value: Json): void {
  writeStored(keyOf(challenge), { ...read(challenge), [name]: value });
}

/** The settings that were chosen in Implement; Test runs the same ones. */
export const useChosen = (challenge: Challenge): ChosenSettings => useStored(() => read(challenge));

export function presetOfGoal(goal: Goal): Scenario {
  const preset = presetHere(goal.preset);
  if (preset === undefined) throw new Error(`the library has no scenario ${goal.preset}`);
  return preset;
}

/** The goal's situation as it was shown, with the chosen settings. */
export function scenarioOf(challenge: Challenge, goal: Goal, settings: ChosenSettings): Scenario {
  return createGoalScenario(challenge, goal, presetOfGoal(goal), settings);
}

/** One of Test's runs: the same in rough conditions, with this seed. */
export function testScenarioOf(challenge: Challenge, goal: Goal, settings: ChosenSettings, seed: number): Scenario {
  return createTestScenario(challenge, goal, presetOfGoal(goal), settings, seed);
}
