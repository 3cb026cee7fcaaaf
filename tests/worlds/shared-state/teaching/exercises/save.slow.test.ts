import { expect, it } from 'vitest';
import type { Json } from '#engine/simulation/kernel/types.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { gradeVersion } from '#runs/grader/gradeVersion.ts';
import { getRunMetric } from '#worlds/registry/runMetric.ts';
import { catalogue } from '#worlds/shared-state/play.ts';
import { save } from '#worlds/shared-state/teaching/exercises/save/index.ts';
import { type Counter, neverRaised, newVersion } from '#worlds/shared-state/teaching/exercises/save/versions.ts';
import { world } from '#worlds/shared-state/world.ts';
import { testExercise } from '../../../../support/exercises.ts';
import { getFailures } from '../../../../support/gradeRule.ts';

testExercise(save, world, catalogue.presets, {
  starter: ['none-lost'],
  solution: [],
  'no-condition': ['none-lost'],
  'never-raised': ['none-lost'],
  'new-version': ['lone-like', 'all-finish'],
});

type Rule = (row: Counter) => Json;

const grade = (rule: Rule) => getFailures(save, ({ row }: { row: Counter }) => rule(row));

it('runs each test case until the solution has added every like', () => {
  for (const { scenario } of gradeVersion({ exercise: save.id, version: 'solution' }))
    expect(getRunMetric(runScenario(scenario, world), 'likesCounted')).toBe(scenario.parameters.itemCount);
});

it('passes a compare-and-set on the likes', () => {
  expect(grade(({ likes }) => ({ set: { likes: likes + 1 }, where: { likes } }))).toEqual({});
});

it.each<[string, Rule, string]>([
  ['adds two', ({ likes }) => ({ set: { likes: likes + 2 }, where: { likes } }), 'lone-like'],
  ['writes a constant', ({ likes }) => ({ set: { likes: 11 }, where: { likes } }), 'lone-like'],
  ['raises only the version', ({ version }) => ({ set: { version: version + 1 }, where: { version } }), 'lone-like'],
  ['names another row', ({ likes }) => ({ set: { likes: likes + 1 }, where: { id: 2 } }), 'all-finish'],
  [
    'alternates between two versions',
    ({ likes, version }) => ({ set: { likes: likes + 1, version: 1 - version }, where: { version } }),
    'none-lost',
  ],
])('fails a rule that %s', (_, rule, check) => {
  expect(grade(rule)).toHaveProperty(check);
});

it('says what the app read, and why its update matched or not', () => {
  expect(grade(neverRaised)['none-lost']).toMatchInlineSnapshot(
    `"App 2 read 10 likes. Then another app committed 11, but version 1 matched anyway. So the update left the counter at 11 instead of 12 at 2.1 s. Your rule checks the version, but doesn’t change it."`,
  );
  expect(grade(newVersion)['all-finish']).toMatchInlineSnapshot(
    `"App 1 read version = 1, but its update asked for version = 2 at 1.6 s. No row matches, so it retries forever."`,
  );
});
