import type { CheckFailure } from '#engine/narration/entries.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { type ExerciseTestCase, getRuleVersions } from '#worlds/common/exercises/exercise.ts';
import { exercises } from '#worlds/registry/exercises.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { decideWith, gradeTestCase, type TestCaseResult } from './grade.ts';

/** A test case's result as serialisable data: the run with its decisions, and the outcome of each check. */
export type GradedTestCase = {
  /** The test case's id. */
  readonly testCase: string;
  readonly label: string;
  readonly scenario: Scenario;
  /** `fault` says when and why a check failed; undefined if it passed. */
  readonly checks: readonly { readonly id: string; readonly title: string; readonly fault: CheckFailure | undefined }[];
};

export type GradeVersionRequest = { readonly exercise: string; readonly version: string };

/** Grades a built-in version of a rule in each test case of its exercise. */
export function* gradeVersion({ exercise: id, version: name }: GradeVersionRequest): Generator<GradedTestCase> {
  const exercise = exercises.find((candidate) => candidate.id === id);
  const version = exercise && getRuleVersions(exercise).find((candidate) => candidate.id === name);
  if (exercise === undefined || version === undefined) throw new Error(`there is no version ${name} of ${id}`);
  for (const testCase of exercise.testCases)
    yield toGradedTestCase(
      gradeTestCase(exercise, testCase, decideWith(version), getGradingContext(testCase)),
      version.code,
    );
}

/** Looks up the world and the presets for a test case. */
export function getGradingContext({ preset: id }: ExerciseTestCase): {
  readonly world: World;
  readonly library: readonly Scenario[];
} {
  const library = catalogue.presets;
  return { world: getWorld(library.find(({ preset }) => preset === id)!.world)!, library };
}

export const toGradedTestCase = ({ testCase, scenario, checks }: TestCaseResult, code: string): GradedTestCase => ({
  testCase: testCase.id,
  label: testCase.label,
  scenario: { ...scenario, code },
  checks: checks.map(({ check, fault }) => ({ id: check.id, title: check.title, fault })),
});
