import { expect, test } from 'vitest';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { narrate } from '#runs/analysis/narrate.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { world } from '#worlds/shared-state/world.ts';
import { findFalseCaptions } from '../../../laws/claims/findFalseCaptions.ts';

const getPreset = (id: string): Scenario => catalogue.presets.find(({ preset }) => preset === id)!;

/** Each digit of `order` steps that app. */
const stepByHand = (id: string, order: string): Scenario => ({
  ...getPreset(id),
  script: [...order].map((app, index) => ({ atMs: 2_000 * (index + 1), do: 'step', target: `app-${app}` })),
});

test.each([
  { id: 'lose-a-like', order: '1212', says: 'App 2 reads 10 likes too.' },
  { id: 'lose-a-like', order: '1212122', says: 'App 2 is still blocked by app 1’s lock. Step app 1.' },
  { id: 'lose-a-like', order: '12121212', says: 'A like is lost: app 2 read 10, then replaced 11 with 11.' },
  { id: 'lose-a-like', order: '22221111', says: 'app 1 read after app 2’s commit. Try “Like again”' },
  { id: 'version-check', order: '1112221222', says: 'Both likes counted: app 2 read again after its conflict.' },
])('stepping $id in the order $order is answered without slow motion', ({ id, order, says }) => {
  const scenario = stepByHand(id, order);
  for (const isAuto of [true, false]) {
    const { captions, slowdowns } = narrate(scenario, world, { speed: 1, isAuto });
    expect(captions.at(-1)?.text).toContain(says);
    expect(slowdowns).toEqual([]);
    expect(findFalseCaptions(scenario, captions)).toEqual([]);
  }
});

test.each([
  { id: 'atomic-update', atMs: 2_100, says: 'Both likes counted' },
  { id: 'two-claim-one', atMs: 8_250, says: 'Job 1 is done a second time' },
  { id: 'lock-convoy', atMs: 21_100, says: '6 jobs took 21.1 s' },
  { id: 'unique-key', atMs: 12_900, says: 'Only app 1 worked on it' },
  { id: 'dual-write', atMs: 11_750, says: 'Job 2 will never be done' },
  { id: 'outbox', atMs: 15_400, says: 'although the web app isn’t running' },
  { id: 'inbox', atMs: 14_500, says: 'found it in the inbox' },
])('the caption states the result of $id', ({ id, atMs, says }) => {
  const scenario = getPreset(id);
  const { captions } = narrate(scenario, world);
  expect(captions.find((caption) => caption.atMs <= atMs && atMs < caption.untilMs)?.text).toContain(says);
  expect(findFalseCaptions(scenario, captions)).toEqual([]);
});
