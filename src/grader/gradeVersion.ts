import type { CheckFailure } from '../narration/entries.ts';
import type { Scenario, World } from '../simulation/scenarios/types.ts';
import { type ExerciseSituation, getRuleVersions } from '../worlds/exercise.ts';
import { exercises } from '../worlds/exercises.ts';
import { getWorld } from '../worlds/index.ts';
import { catalogue } from '../worlds/released.ts';
import { decideWith, gradeSituation, type SituationResult } from './grade.ts';

/** A situation's result as serialisable data: the run with its decisions, and the outcome of each check. */
export type GradedSituation = {
  /** The situation's id. */
  readonly situation: string;
  readonly label: string;
  readonly scenario: Scenario;
  /** `fault` says when and why a check failed; undefined if it passed. */
  readonly checks: readonly { readonly id: string; readonly title: string; readonly fault: CheckFailure | undefined }[];
};

export type GradeVersionRequest = { readonly exercise: string; readonly version: string };

/** Grades a built-in version of a rule in each situation of its exercise. */
export function* gradeVersion({ exercise: id, version: name }: GradeVersionRequest): Generator<GradedSituation> {
  const exercise = exercises.find((candidate) => candidate.id === id);
  const version = exercise && getRuleVersions(exercise).find((candidate) => candidate.id === name);
  if (exercise === undefined || version === undefined) throw new Error(`there is no version ${name} of ${id}`);
  for (const situation of exercise.situations)
    yield toGradedSituation(
      gradeSituation(exercise, situation, decideWith(version), getGradingContext(situation)),
      version.code,
    );
}

/** Looks up the world and the presets for a situation. */
export function getGradingContext({ preset: id }: ExerciseSituation): {
  readonly world: World;
  readonly library: readonly Scenario[];
} {
  const library = catalogue.presets;
  return { world: getWorld(library.find(({ preset }) => preset === id)!.world)!, library };
}

export const toGradedSituation = ({ situation, scenario, checks }: SituationResult, code: string): GradedSituation => ({
  situation: situation.id,
  label: situation.label,
  scenario: { ...scenario, code },
  checks: checks.map(({ check, fault }) => ({ id: check.id, title: check.title, fault })),
});
