import { expect, it } from 'vitest';
import { drawMarks } from '../../../../src/features/panels/Stage/drawMarks.ts';
import { createShow } from '../../../../src/features/panels/Stage/show.ts';
import type { Mark } from '../../../../src/scene/scene.ts';
import { stageLoaders } from '../../../../src/worlds/parts.ts';
import { catalogue } from '../../../../src/worlds/released.ts';
import { sessionOf } from '../withSession.tsx';

const group = () => document.createElementNS('http://www.w3.org/2000/svg', 'g');
const circle = (key: string, fill?: string): Mark => ({
  tag: 'circle',
  key,
  attributes: { r: 3, ...(fill && { fill }) },
});

it.each(catalogue.worlds.map(({ id }) => id))(
  'what is drawn over an earlier moment looks as if nothing had been there: %s',
  async (world) => {
    const stage = await stageLoaders[world]!();
    const scenario = catalogue.presets.find((preset) => preset.world === world)!;
    const session = sessionOf(scenario.preset!);
    const room = { size: { width: 1_310, height: 546 }, unit: 1, insets: { top: 52, bottom: 48 } };
    const show = createShow(session, stage, room);
    const kept = new Map<string, SVGGElement>();
    let changed = 0;
    for (const share of [0, 0.3, 0.31, 0.7, 0.5, 1, 0]) {
      session.getState().seek(share * scenario.untilMs * 1_000);
      show.renew();
      const { nodes, furniture, ground } = show.store.getState();
      for (const { key, marks } of [...nodes, ...furniture, { key: 'ground', marks: ground }]) {
        const over = kept.get(key) ?? group();
        const before = over.outerHTML;
        drawMarks(over, marks);
        const anew = group();
        drawMarks(anew, marks);
        expect(attributesSorted(over)).toBe(attributesSorted(anew));
        if (kept.has(key) && over.outerHTML !== before) changed++;
        kept.set(key, over);
      }
    }
    expect(changed).toBeGreaterThan(2);
  },
);

/** The order in which attributes were given says nothing. */
function attributesSorted(element: Element): string {
  const attributes = [...element.attributes].map(({ name, value }) => `${name}="${value}"`).sort();
  const inner =
    element.children.length > 0 ? [...element.children].map(attributesSorted).join('') : element.textContent;
  return `<${element.tagName} ${attributes.join(' ')}>${inner}`;
}

it('who leaves the front of a row takes nobody else out of the page, so that the others glide', () => {
  const row = group();
  drawMarks(row, [circle('a'), circle('b'), circle('c', 'red')]);
  const [, b, c] = row.children;
  const moved: Node[] = [];
  row.insertBefore = (node, before) => {
    moved.push(node);
    return Node.prototype.insertBefore.call(row, node, before) as never;
  };
  drawMarks(row, [circle('b'), circle('c'), circle('d')]);
  expect([...row.children].slice(0, 2)).toEqual([b, c]);
  expect(moved).toEqual([row.lastChild]);
  expect(c).not.toHaveAttribute('fill');
});
