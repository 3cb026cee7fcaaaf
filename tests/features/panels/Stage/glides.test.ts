import { expect, it } from 'vitest';
import { createGlides, type Motion } from '../../../../src/features/panels/Stage/glides.ts';
import { getMarkBounds } from '../../../../src/scene/markBounds.ts';
import { getCentre } from '../../../../src/scene/parts/box.ts';
import type { Mark } from '../../../../src/scene/scene.ts';

const DOT: Mark = { tag: 'circle', attributes: { r: 1 } };

const thing = (className: string, x: number, y = 0): Mark => ({
  tag: 'g',
  key: className,
  attributes: { className, transform: `translate(${x} ${y})` },
  marks: [DOT],
});

const node = (marks: readonly Mark[], x = 0): Mark => ({
  tag: 'g',
  key: 'worker-1',
  attributes: { x, y: 0, width: 50, height: 50 },
  marks,
});

/** What is seen so long after one figure became another. */
function changing(before: Mark, after: Mark, motion: Motion = 'all') {
  const glides = createGlides();
  glides.set([before], motion, 0);
  glides.set([after], motion, 1_000);
  const at = (ms: number) =>
    glides
      .at(1_000 + ms)
      .map((mark) => ({ ...getCentre(getMarkBounds(mark)!), opacity: mark.attributes.opacity ?? 1 }));
  return { glides, at };
}

it('shows the first picture as it is', () => {
  const glides = createGlides();
  const card = thing('card', 10);
  glides.set([node([card])], 'all', 0);
  expect(glides.at(0)[0]).toBe(card);
});

it('lets a card enter in its place, and fade where it stood', () => {
  const [empty, full] = [node([]), node([thing('card', 10)])];
  expect([0, 80, 160].flatMap(changing(empty, full).at)).toEqual(
    [0, 0.75, 1].map((opacity) => ({ x: 10, y: 0, opacity })),
  );
  expect([0, 80, 160].flatMap(changing(full, empty).at)).toEqual([1, 0.5].map((opacity) => ({ x: 10, y: 0, opacity })));
});

it('leaves a torn card lying where it fell', () => {
  expect(changing(node([]), node([thing('torn', 10)])).at(0)).toEqual([{ x: 10, y: 0, opacity: 1 }]);
});

it('lets a card glide, on from where it is seen when it moves up again', () => {
  const { glides, at } = changing(node([thing('card', 0)]), node([thing('card', 100)]));
  expect([0, 80].flatMap(at).map(({ x }) => x)).toEqual([0, 75]);
  const last = thing('card', 200);
  glides.set([node([last])], 'all', 1_080);
  expect(at(80)[0]!.x).toBe(75);
  expect(glides.at(1_240)[0]).toBe(last);
});

it('lets a crown fall and bounce, and come down on the next one', () => {
  const { at } = changing(node([thing('crown', 0, 0)]), node([thing('crown', 0, 100)]));
  const heights = Array.from({ length: 32 }, (_, step) => at(20 * step)[0]!.y);
  expect([heights[0], heights.at(-1), Math.max(...heights)]).toEqual([0, 100, 100]);
  expect(heights.some((y, step) => y < heights[step - 1]! - 2)).toBe(true);
  const coming = changing(node([]), node([thing('crown', 0, 100)]));
  expect([0, 420].flatMap(coming.at).map(({ y }) => Math.round(y))).toEqual([74, 100]);
});

it('lets a node go to its new place as a whole, also in a crowd', () => {
  for (const motion of ['all', 'nodes'] as const) {
    const { glides, at } = changing(node([thing('card', 10)]), node([thing('card', 210)], 200), motion);
    expect([0, 160, 320].flatMap(at).map(({ x }) => x)).toEqual([10, 110, 210]);
    expect([1_319, 1_320].map(glides.areMoving)).toEqual([true, false]);
  }
});

it('moves no card in a crowd, and nothing for those who want less motion', () => {
  expect(changing(node([thing('card', 0)]), node([thing('card', 100)]), 'nodes').at(0)[0]!.x).toBe(100);
  expect(changing(node([thing('card', 10)]), node([thing('card', 210)], 200), 'none').at(0)[0]!.x).toBe(210);
});
