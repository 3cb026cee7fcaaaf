import { expect, it } from 'vitest';
import type { Gauge, Sprite } from '#engine/scene/scene.ts';
import { getGaugeFraction } from '#page/features/stage/gauge.ts';
import { getSpritePose } from '#page/features/stage/spritePose.ts';

const sprite: Sprite = {
  key: 'm1',
  kind: 'message',
  appearance: { form: 'dot' },
  points: [0, 50, 100].map((x) => ({ x, y: 0 })),
  startMicros: 1_000,
  endMicros: 2_000,
  removeAtMicros: 3_000,
  offsetPx: 0,
  opacity: 1,
  isSelected: false,
};

it('moves a sprite linearly with time, or in four steps with reduced motion', () => {
  const xAt = (micros: number, isStepped = false) => getSpritePose(sprite, micros, isStepped)?.x;
  expect([1_000, 1_100, 1_750, 2_000, 2_500].map((micros) => xAt(micros))).toEqual([0, 10, 75, 100, 100]);
  expect([1_000, 1_100, 1_300, 1_990].map((micros) => xAt(micros, true))).toEqual([12.5, 12.5, 37.5, 87.5]);
  expect(xAt(3_001)).toBeUndefined();
});

it('fades a lost message where it was dropped', () => {
  const lost: Sprite = { ...sprite, kind: 'lost', lostAtFraction: 0.4, startMicros: 1_000, endMicros: 1_000 };
  expect(getSpritePose(lost, 1_000)).toMatchObject({ x: 40, opacity: 1 });
  expect(getSpritePose(lost, 2_900)).toMatchObject({ x: 40 });
  expect(getSpritePose(lost, 2_900)!.opacity).toBeLessThan(0.2);
});

it('counts a ring down, and holds it while frozen', () => {
  const gauge: Gauge = {
    d: '',
    lengthPx: 1,
    widthPx: 1,
    colour: '',
    startMicros: 0,
    endMicros: 1_000,
    shows: 'left',
  };
  expect([0, 250, 1_000, 2_000].map((micros) => getGaugeFraction(gauge, micros))).toEqual([1, 0.75, 0, 0]);
  expect(getGaugeFraction({ ...gauge, frozenMicros: 250 }, 900)).toBe(0.75);
});
