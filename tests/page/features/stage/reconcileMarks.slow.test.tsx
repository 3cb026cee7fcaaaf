import { expect, it } from 'vitest';
import type { Mark } from '#engine/scene/scene.ts';
import { reconcileMarks } from '#page/features/stage/reconcileMarks.ts';
import { createSceneController } from '#page/features/stage/sceneController.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getLoaders } from '#worlds/registry/loaders.ts';
import { createTestSession } from '../session/testSession.tsx';

const group = () => document.createElementNS('http://www.w3.org/2000/svg', 'g');
const circle = (key: string, fill?: string): Mark => ({
  tag: 'circle',
  key,
  attributes: { r: 3, ...(fill && { fill }) },
});

it.each(catalogue.worlds.map(({ id }) => id))(
  'patching an earlier drawing gives the same SVG as a fresh one: %s',
  async (world) => {
    const { stage } = await getLoaders(world).play();
    const scenario = catalogue.presets.find((preset) => preset.world === world)!;
    const session = createTestSession(scenario.preset!);
    const viewport = { size: { width: 1_310, height: 546 }, unit: 1, insets: { top: 52, bottom: 48 } };
    const show = createSceneController(session, stage, viewport);
    const groups = new Map<string, SVGGElement>();
    let changed = 0;
    for (const share of [0, 0.3, 0.31, 0.7, 0.5, 1, 0]) {
      session.getState().seek(share * scenario.untilMs * 1_000);
      show.renew();
      const { nodes, staticObjects, background } = show.store.getState();
      for (const { key, marks } of [...nodes, ...staticObjects, { key: 'background', marks: background }]) {
        const patched = groups.get(key) ?? group();
        const before = patched.outerHTML;
        reconcileMarks(patched, marks);
        const fresh = group();
        reconcileMarks(fresh, marks);
        expect(serialize(patched)).toBe(serialize(fresh));
        if (groups.has(key) && patched.outerHTML !== before) changed++;
        groups.set(key, patched);
      }
    }
    expect(changed).toBeGreaterThan(2);
  },
);

/** Serializes an element with sorted attributes, since their order doesn't matter. */
function serialize(element: Element): string {
  const attributes = [...element.attributes].map(({ name, value }) => `${name}="${value}"`).sort();
  const inner = element.children.length > 0 ? [...element.children].map(serialize).join('') : element.textContent;
  return `<${element.tagName} ${attributes.join(' ')}>${inner}`;
}

it('removing the first mark of a row does not reinsert the others, so their transitions run', () => {
  const row = group();
  reconcileMarks(row, [circle('a'), circle('b'), circle('c', 'red')]);
  const [, b, c] = row.children;
  const moved: Node[] = [];
  row.insertBefore = (node, before) => {
    moved.push(node);
    return Node.prototype.insertBefore.call(row, node, before) as never;
  };
  reconcileMarks(row, [circle('b'), circle('c'), circle('d')]);
  expect([...row.children].slice(0, 2)).toEqual([b, c]);
  expect(moved).toEqual([row.lastChild]);
  expect(c).not.toHaveAttribute('fill');
});
