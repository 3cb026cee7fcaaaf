import { expect, it } from 'vitest';
import { getStageActions } from '#engine/simulation/scenarios/stageActions.ts';
import { getAvailableActions } from '#page/features/details/Actions/availableActions.ts';
import { catalogue } from '#worlds/shared-state/play.ts';
import { world } from '#worlds/shared-state/world.ts';
import { WorldRun } from '../../../support/worldRun.ts';

it.each([
  { task: 'claim', labels: ['Kill an app', 'Add an app', 'Upload a photo', 'Deploy'] },
  { task: 'upload', labels: ['Kill the web app', 'Kill the worker', 'Upload a photo'] },
])('$task offers only the actions that have a target', ({ task, labels }) => {
  const { view } = new WorldRun(world, { task }).runUntil(1_000).simulation;
  expect(getAvailableActions(world, view).map(({ label }) => label)).toEqual(labels);
});

it.each([
  { id: 'two-claim-one', set: { byHand: true }, label: 'Step app 2' },
  { id: 'lose-a-like', set: { task: 'upload' }, label: 'Step web app' },
  { id: 'dual-write', set: { publishing: 'outbox' }, label: 'Kill the relay' },
])('$id with $set has the button $label', ({ id, set, label }) => {
  const preset = catalogue.presets.find((one) => one.preset === id)!;
  const actions = getStageActions(world, { ...preset, parameters: { ...preset.parameters, ...(set as object) } });
  expect(actions.map((action) => action.label)).toContain(label);
});

it('another try can start as soon as the last like is committed', () => {
  const run = new WorldRun(world, { task: 'count', itemCount: 2 });
  while (run.metric('completions')! < 2) run.simulation.step();
  const like = world.actions.find(({ id }) => id === 'like')!;
  expect(like.kind === 'press' && like.command(run.simulation.view as never)).toEqual({ do: 'like' });
});

it.each([
  { from: 'claim', to: 'upload' },
  { from: 'upload', to: 'claim' },
  { from: 'upload', to: 'count' },
])('a script can change the task from $from to $to at time 0', ({ from, to }) => {
  const script = [{ atMs: 0, do: 'set', parameter: 'task', value: to }];
  expect(new WorldRun(world, { task: from, itemCount: 2 }, script).runUntil(20_000).metric('completions')).toBe(2);
});

const LIKES = { task: 'count', counting: 'atomic', itemCount: 2 } as const;
const pressLike = (...times: number[]) => times.map((atMs) => ({ atMs, do: 'like' }));

it.each([
  { name: 'in quick succession', settings: {}, script: pressLike(10_000, 10_300, 10_600, 10_900), likes: 2 + 8 },
  { name: 'at one instant', settings: {}, script: pressLike(10_000, 10_000, 10_000), likes: 2 + 6 },
  { name: 'before the regular likes have ended', settings: { itemCount: 6 }, script: pressLike(0, 500), likes: 6 + 4 },
  {
    name: 'while an app is paused',
    settings: {},
    script: [{ atMs: 9_000, do: 'pause', target: 'app-1', forMs: 3_000 }, ...pressLike(10_000, 10_300)],
    likes: 2 + 4,
  },
  {
    name: 'before a crash, which drops only the like that has begun',
    settings: { apps: 1, itemCount: 1 },
    script: [
      ...pressLike(10_000, 10_100, 10_200),
      { atMs: 10_500, do: 'crash', target: 'app-1' },
      { atMs: 11_000, do: 'restart', target: 'app-1' },
    ],
    likes: 1 + 2,
  },
])('each “Like again” counts $name', ({ settings, script, likes }) => {
  expect(new WorldRun(world, { ...LIKES, ...settings }, script).runUntil(40_000).metric('likesCounted')).toBe(likes);
});

it.each(['claim', 'upload'])('each quick “Upload a photo” counts in %s', (task) => {
  const script = [1_000, 1_000, 1_001, 1_300].map((atMs) => ({ atMs, do: 'submit' }));
  expect(new WorldRun(world, { task, itemCount: 1 }, script).runUntil(40_000).metric('jobsDone')).toBe(1 + 4);
});
