import { describe, expect, test } from 'vitest';
import { readLink, writeLink } from '#engine/simulation/scenarios/link.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { gradeVersion } from '#runs/grader/gradeVersion.ts';
import { getRuleVersions } from '#worlds/common/exercises/exercise.ts';
import { exercises } from '#worlds/registry/exercises.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

describe.each(exercises.map((exercise) => [exercise.id, exercise] as const))('%s', (id, exercise) => {
  test('shows four versions, of which only the solution passes every check', () => {
    const right = exercise.multipleChoiceIds.filter((version) =>
      [...gradeVersion({ exercise: id, version })].every(({ checks }) =>
        checks.every(({ fault }) => fault === undefined),
      ),
    );
    expect(right).toEqual([exercise.solution.id]);
    expect(new Set(exercise.multipleChoiceIds).size).toBe(4);
    expect(getRuleVersions(exercise).map((version) => version.id)).toEqual(
      expect.arrayContaining([...exercise.multipleChoiceIds]),
    );
  });

  test('its runs round-trip through a link, including the decisions', () => {
    for (const { scenario } of gradeVersion({ exercise: id, version: exercise.starter.id })) {
      // Validate before writing, as the page does.
      const checked = checkScenario(scenario, catalogue);
      if (!checked.ok) throw new Error(checked.problem.sentence);
      const link = writeLink(checked.value, {}, catalogue);
      expect(link.length).toBeLessThan(1_800);
      const read = readLink(link, catalogue);
      if (!read.ok) throw new Error(read.problem.sentence);
      expect(read.value.scenario).toEqual(scenario);
      const world = getWorld(scenario.world)!;
      expect(runScenario(read.value.scenario, world, { hash: true }).hash).toBe(
        runScenario(scenario, world, { hash: true }).hash,
      );
    }
  });
});
