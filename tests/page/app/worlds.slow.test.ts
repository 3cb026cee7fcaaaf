import { expect, test } from 'vitest';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { getWorldPanels, panels } from '#page/features/details/registry.tsx';
import { getWorldModule } from '#page/state/worldModules.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { allScenarios } from '#worlds/registry/scenarios/allScenarios.prepared.ts';
import { isListed } from '#worlds/registry/worldIndex.ts';

const ids = catalogue.worlds.map(({ id }) => id);

test('each world has a scene description, and its scenarios are listed on the Scenarios page', async () => {
  for (const id of ids) expect((await getWorldModule(id).load()).drawing.id).toBe(id);
  const listed = allScenarios.flatMap(({ entries }) => entries.flatMap(({ scenarios }) => scenarios));
  expect(listed.map(({ preset }) => preset).sort()).toEqual(
    catalogue.presets.flatMap(({ preset = '' }) => (isListed(preset) ? [preset] : [])).sort(),
  );
});

test('the link of every library scenario opens', () => {
  const refused = catalogue.presets.filter(({ preset }) => !readLink(`#/play?s=${preset}`, catalogue).ok);
  expect(refused.map(({ preset }) => preset)).toEqual([]);
});

test('every panel that a world names exists, and every panel is used', () => {
  const offered = new Set<string>();
  for (const world of catalogue.worlds) {
    const ids = getWorldPanels(world).map(({ id }) => id);
    expect(ids).toEqual(expect.arrayContaining([...world.panels]));
    for (const id of ids) offered.add(id);
  }
  expect(panels.filter(({ id }) => !offered.has(id))).toEqual([]);
});
