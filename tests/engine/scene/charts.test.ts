import { expect, test } from 'vitest';
import { getLinePath } from '#engine/scene/charts/charts.ts';

const DAY_SECONDS = 86_400;
const identity = (value: number) => value;

/** Draws a day of samples that are 5 except at the given seconds. Returns the points as "second,value". */
function drawDay(exceptions: { readonly [second: number]: number }): string[] {
  const values = Array.from({ length: DAY_SECONDS }, (_, second) => exceptions[second] ?? 5);
  return getLinePath(values, identity, identity).slice(1).split('L');
}

test.each([0, 1, 43_199, DAY_SECONDS - 1])('a thinned line keeps a dip of one second at %i s', (second) => {
  const points = drawDay({ [second]: 0 });
  expect(points.length).toBeLessThanOrEqual(2_000);
  expect(points).toContain(`${second},0`);
});

test.each([
  { order: 'before', exceptions: { 100: 1, 101: 9 }, expected: ['100,1', '101,9'] },
  { order: 'after', exceptions: { 100: 9, 101: 1 }, expected: ['100,9', '101,1'] },
])('a thinned line keeps a dip just $order a spike', ({ exceptions, expected }) => {
  expect(drawDay(exceptions).filter((point) => !point.endsWith(',5'))).toEqual(expected);
});

test('a thinned line keeps the bottom of a gradual dip', () => {
  expect(drawDay({ 100: 3, 101: 0, 102: 3 })).toContain('101,0');
});
