import { isObject } from '#common/utils/values.ts';
import {
  type Challenge,
  type ChallengeGoal,
  type ChosenSettings,
  createGoalScenario,
  createTestScenario,
} from '#engine/curriculum/challenge.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import type { Json, Scenario } from '#engine/simulation/scenarios/types.ts';
import { getCatalogue, getLoadedPreset } from '../../state/catalogues.ts';
import { saveWork } from '../../state/savedWork.ts';
import { readStored, useStored, writeStored } from '../../state/storage.ts';

const getStorageKey = ({ lesson }: Pick<Challenge, 'lesson'>) => `lockstep.chosen.${lesson}`;
const isChosenSettings = (value: unknown): value is ChosenSettings => isObject(value);

/** By lesson: the stored settings, and the validated settings derived from them. */
const cache = new Map<string, { readonly stored: ChosenSettings | undefined; readonly chosen: ChosenSettings }>();

/** The challenge's initial settings, overridden by the stored ones if those are still valid. */
function readSettings(challenge: Challenge): ChosenSettings {
  const stored = readStored(getStorageKey(challenge), isChosenSettings);
  const cached = cache.get(challenge.lesson);
  if (cached !== undefined && cached.stored === stored) return cached.chosen;
  const { choices, goals } = challenge;
  const preset = getGoalPreset(goals[0]!);
  const start: ChosenSettings = {
    ...Object.fromEntries(
      choices.flatMap((name) => (name in preset.parameters ? [[name, preset.parameters[name]!]] : [])),
    ),
    ...challenge.start,
  };
  const merged: ChosenSettings = {
    ...start,
    ...Object.fromEntries(
      choices.flatMap((name) => (stored !== undefined && name in stored ? [[name, stored[name]!]] : [])),
    ),
  };
  const isValid = checkScenario(
    { ...preset, parameters: { ...preset.parameters, ...merged } },
    getCatalogue(preset.world),
  ).ok;
  const chosen = isValid ? merged : start;
  cache.set(challenge.lesson, { stored, chosen });
  return chosen;
}

export function saveChallengeSetting(challenge: Challenge, name: string, value: Json): void {
  saveWork(getStorageKey(challenge), { ...readSettings(challenge), [name]: value });
}

export const resetChallengeSettings = (lesson: string): void => void writeStored(getStorageKey({ lesson }), undefined);

/** The settings that the learner has chosen with the sliders. */
export const useChallengeSettings = (challenge: Challenge): ChosenSettings => useStored(() => readSettings(challenge));

export function getGoalPreset(goal: ChallengeGoal): Scenario {
  const preset = getLoadedPreset(goal.preset);
  if (preset === undefined) throw new Error(`the library has no scenario ${goal.preset}`);
  return preset;
}

/** The goal's scenario with the chosen settings. */
export function getGoalScenario(challenge: Challenge, goal: ChallengeGoal, settings: ChosenSettings): Scenario {
  return createGoalScenario(challenge, goal, getGoalPreset(goal), settings);
}

/** The goal's scenario under the harsher conditions of the Test stage, with the given seed. */
export function getGoalTestScenario(
  challenge: Challenge,
  goal: ChallengeGoal,
  settings: ChosenSettings,
  seed: number,
): Scenario {
  return createTestScenario(challenge, goal, getGoalPreset(goal), settings, seed);
}
