import { expect, it } from 'vitest';
import { getTextBox } from '#engine/scene/faultMarks.ts';
import { findSprite } from '#engine/scene/hitTest.ts';
import { type Box, contains, distance, getCentre } from '#engine/scene/parts/box.ts';
import { parseTransform } from '#engine/scene/parts/transform.ts';
import type { Mark } from '#engine/scene/scene.ts';
import { getSpritePosition } from '#engine/scene/traffic.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getPreset, runTo, SCREENS } from './support.ts';

/** All texts but those on jobs' cards, at their positions in the scene. */
const getLabels = (marks: readonly Mark[]): (Box & { readonly text: string })[] =>
  marks.flatMap((mark) => {
    if (mark.key?.startsWith('job ')) return [];
    const labels = mark.text === undefined ? getLabels(mark.marks ?? []) : [{ ...getTextBox(mark), text: mark.text }];
    const translation = parseTransform(String(mark.attributes.transform ?? '')).find(
      ({ name }) => name === 'translate',
    );
    const [right = 0, down = 0] = translation?.numbers ?? [];
    return labels.map((label) => ({ ...label, x: label.x + right, y: label.y + down }));
  });

it.each(catalogue.worlds.map(({ id }) => id))('masks the name and labels of every process in %s', (world) => {
  const exposed = new Set<string>();
  let count = 0;
  for (const scenario of catalogue.presets.filter((preset) => preset.world === world).filter((_, i) => i % 6 === 0)) {
    const { draw } = runTo(scenario, Math.min(scenario.untilMs / 2, 3_000));
    const isCompared = scenario.compare !== undefined;
    for (const { single, compared } of Object.values(SCREENS)) {
      const { nodes, masks } = draw(isCompared ? compared : single, isCompared).scene;
      for (const label of getLabels(nodes.flatMap(({ marks }) => marks))) {
        count++;
        if (!masks.some((mask) => contains(mask, label))) exposed.add(`${scenario.preset}: ${label.text}`);
      }
    }
  }
  expect(count).toBeGreaterThan(0);
  expect([...exposed]).toEqual([]);
});

it('hits no message that passes behind a server', () => {
  const { run, draw } = runTo(getPreset('kill-the-leader'), 600);
  const { scene } = draw(SCREENS.laptop.single);
  const { body } = scene.nodes.find(({ address }) => address === 'server-5')!;
  const behind = scene.sprites
    .map((sprite) => getSpritePosition(sprite, run.view.nowMicros)!)
    .find((at) => distance(at, getCentre(body)) < body.width / 2);
  expect(findSprite(scene, run.view.nowMicros, behind!, 0)).toBeUndefined();
});
