import { expect, it } from 'vitest';
import { playToVerdict } from '#page/features/session/playToVerdict.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { differsFromBaseline, isSteppedOn } from '#page/state/scenarioChanges.ts';
import type { Params } from '#worlds/shared-state/model/parameters.ts';
import { catalogue } from '#worlds/shared-state/play.ts';
import { world } from '#worlds/shared-state/world.ts';
import { WorldRun } from '../../../support/worldRun.ts';

/** A digit steps that app, and "+" starts another try. */
const toScript = (order: string, gapMs = 1_000) =>
  [...order].map((key, index) => ({
    atMs: 500 + index * gapMs,
    ...(key === '+' ? { do: 'like' } : { do: 'step', target: `app-${key}` }),
  }));

const step = (order: string, settings: Partial<Params> = {}, gapMs = 1_000) =>
  new WorldRun(world, { task: 'count', itemCount: 2, byHand: true, ...settings }, toScript(order, gapMs)).runUntil(
    2_000 + order.length * gapMs,
  );

/** The lost likes of every order in which both apps can finish. */
function tryAllOrders(settings: Partial<Params>, order = ''): number[] {
  const run = step(order, settings);
  if (run.facts('stepIgnored').length > 0) return [];
  if (run.metric('completions') === 2) return [run.metric('lostUpdates')!];
  return ['1', '2'].flatMap((app) => tryAllOrders(settings, order + app));
}

const getPreset = (id: string) => catalogue.presets.find(({ preset }) => preset === id)!;

it('read-then-write loses a like in 40 of the 50 orders', () => {
  const lost = tryAllOrders({});
  expect([lost.filter(Boolean).length, lost.length]).toEqual([40, 50]);
});

it.each<Partial<Params>>([{ counting: 'version' }, { counting: 'atomic' }, { isolation: 'repeatableRead' }])(
  '%j loses a like in no order',
  (settings) => {
    expect(new Set(tryAllOrders(settings))).toEqual(new Set([0]));
  },
);

it('a blocked app ignores a step, and names the holder of the lock', () => {
  const run = step('11122221');
  expect(run.facts('stepIgnored')).toMatchObject([{ address: 'app-2', holder: 'app-1' }]);
  expect(run.metric('completions')).toBe(1);
});

it.each([1, 60_000])('every step counts when they are %i ms apart', (gapMs) => {
  expect(step('1111', {}, gapMs).metric('likesCounted')).toBe(1);
});

it('a second try can lose the like that the first did not', () => {
  const run = step('11112222+12121212');
  expect([run.metric('completions'), run.metric('lostUpdates')]).toEqual([4, 1]);
});

it.each([
  { id: 'lose-a-like', metric: 'lostUpdates' },
  { id: 'version-check', metric: 'conflicts' },
] as const)('the suggested steps of $id lead into the race', ({ id, metric }) => {
  expect(playToVerdict(world, getPreset(id)).metrics?.get(metric)?.value).toBe(1);
});

it('a verdict replays the learner’s steps, and adds none', () => {
  const script = toScript('11112222+22112211');
  expect(playToVerdict(world, { ...getPreset('lose-a-like'), script })).toMatchObject({
    isRevealed: true,
    scenario: { script },
  });
});

it('steps keep the bet, and only later ones keep the verdict', async () => {
  await loadCatalogue(world.id);
  const preset = getPreset('lose-a-like');
  const stepped = { ...preset, script: toScript('12121212') };
  expect(differsFromBaseline(preset, stepped)).toBe(false);
  expect(differsFromBaseline(preset, { ...preset, script: [{ atMs: 1, do: 'crash', target: 'app-1' }] })).toBe(true);
  expect(isSteppedOn(stepped, { ...preset, script: toScript('12121212+1') })).toBe(true);
  expect(isSteppedOn(stepped, { ...preset, script: toScript('1212121') })).toBe(false);
  expect(
    isSteppedOn(stepped, { ...preset, script: [{ atMs: 400, do: 'step', target: 'app-1' }, ...stepped.script] }),
  ).toBe(false);
});

it.each([1, 1_000])('steps that are %i ms apart run on into the app’s next like', (gapMs) => {
  expect(step('11111111', { itemCount: 4 }, gapMs).runUntil(12_000).metric('likesCounted')).toBe(2);
});

it('steps beyond the last line are not saved for a later like', () => {
  const script = [...toScript('11111111', 1), { atMs: 5_000, do: 'like' }];
  const run = new WorldRun(world, { task: 'count', itemCount: 2, byHand: true }, script).runUntil(12_000);
  expect(run.metric('likesCounted')).toBe(1);
});
