import { expect, it } from 'vitest';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { world } from '#worlds/shared-state/world.ts';
import { WorldRun } from '../../../support/worldRun.ts';

const runWith = (settings: object, script: ScenarioEntry[] = []) =>
  new WorldRun(world, { task: 'schedule', apps: 1, restartPolicy: 'onFailure', ...settings }, script).runUntil(20_000);

const kill = (atMs: number, target = 'app-1') => [{ atMs, do: 'crash', target }];

it.each(['always', 'onFailure'])(
  '%s restarts an app that is killed in its job, which then gets done',
  (restartPolicy) => {
    const run = runWith({ restartPolicy }, kill(4_000));
    expect(run.times('restarted')).toEqual([6_000]);
    expect([run.metric('jobsDone'), run.verdict('noJobLost').kind]).toEqual([1, 'kept']);
  },
);

it.each([
  { name: 'an app that has terminated', settings: {}, script: kill(8_000) },
  { name: 'an app without a policy', settings: { restartPolicy: 'none' }, script: kill(4_000) },
  { name: 'an app with another task', settings: { task: 'claim' }, script: kill(4_000) },
  { name: 'the database', settings: {}, script: kill(4_000, 'database') },
])('nothing restarts $name', ({ settings, script }) => {
  expect(runWith(settings, script).times('restarted')).toEqual([]);
});

it('each of several apps does its own job once', () => {
  const run = runWith({ apps: 3 });
  expect(['exits', 'jobsDone', 'duplicates'].map((id) => run.metric(id))).toEqual([3, 3, 0]);
});
