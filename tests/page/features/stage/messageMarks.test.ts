import { describe, expect, it } from 'vitest';
import { createLostMessageMarks, createMessageMarks, getSpriteRadius } from '#engine/scene/messageMarks.ts';
import type { Mark, MessageAppearance } from '#engine/scene/scene.ts';

const APPEARANCES: readonly MessageAppearance[] = [
  ...[1, 2, 3].map(
    (width): MessageAppearance => ({
      form: 'card',
      job: { id: 888, width, isPoison: true, deliveries: 2 },
      label: '12',
    }),
  ),
  { form: 'diamond' },
  { form: 'ballot', isRefused: true },
  { form: 'capsule', label: '999' },
  { form: 'dot' },
];

/** How far marks extend from the origin. Assumes that curves and text lie within the surrounding shapes. */
const getExtent = (marks: readonly Mark[]): number =>
  Math.max(
    ...marks.map(({ attributes, marks: inner }) => {
      const number = (name: string) => Number(attributes[name] ?? 0);
      if (inner !== undefined) {
        const transform = String(attributes.transform ?? '');
        const [, x = 0, y = 0] = /translate\((\S+) (\S+)\)/.exec(transform) ?? [];
        const [, scale = 1] = /scale\((\S+)\)/.exec(transform) ?? [];
        return Math.max(Math.abs(Number(x)), Math.abs(Number(y))) + getExtent(inner) * Number(scale);
      }
      const ends = [number('x'), number('x') + number('width'), number('y'), number('y') + number('height')];
      return Math.max(...ends.map(Math.abs)) + number('strokeWidth') / 2;
    }),
  );

describe('a message in flight fits its sprite image', () => {
  it.each(APPEARANCES)('$form $job.width', (appearance) => {
    for (const unit of [0.7, 1, 2]) {
      expect(getExtent(createMessageMarks(appearance, unit, true))).toBeLessThanOrEqual(
        getSpriteRadius(appearance) * unit,
      );
      expect(getExtent(createLostMessageMarks(appearance, unit))).toBeLessThanOrEqual(
        getSpriteRadius(appearance) * unit,
      );
    }
  });
});
