import { expect, it } from 'vitest';
import { fitText } from '#engine/scene/parts/text.ts';
import { breakLines } from '#engine/scene/result/sheet.ts';

const QUANTITIES = ['250 ms', '1.5 s', '1.5\u00a0s', '12 min', '60%', '20 jobs/s', '1,200'];

it.each(QUANTITIES)('truncates a text before or after %s', (quantity) => {
  const cuts = Array.from({ length: 200 }, (_, widthPx) => fitText([`now at ${quantity} or more`], widthPx, 12) ?? '');
  expect(cuts.filter((text) => /\d/.test(text) && !text.includes(quantity))).toEqual([]);
  expect(cuts).toContain(`now at ${quantity}…`);
});

it.each(QUANTITIES)('keeps %s in one line', (quantity) => {
  const text = `now at ${quantity} or more`;
  for (let length = 1; length <= text.length; length++) {
    const lines = breakLines(text, (line) => line.length <= length);
    expect(lines).toContainEqual(expect.stringContaining(quantity));
    expect(lines.join(' ')).toBe(text);
  }
});
