import { expect, test } from 'vitest';
import { paintNow } from '../../../src/features/panels/Messages/paintNow.ts';
import { Brush } from '../../../src/features/panels/Messages/paintPicture.ts';
import type { LaneLayout } from '../../../src/scene/spaceTime/lanes.ts';

/** The words on the axis of ten seconds, a thousand pixels long, while this moment is in view. */
function timesAround(viewMicros: number): readonly string[] {
  const words: string[] = [];
  const canvas = new Proxy({} as Record<string, unknown>, {
    get: (kept, name) => kept[String(name)] ?? ((text: unknown) => name === 'fillText' && words.push(String(text))),
  });
  const lanes = {
    ...{ axis: 'x', unit: 1, start: 0, end: 1_000, top: 50, bottom: 400 },
    ...{ lanes: [], positions: new Map(), step: 40, bandPx: 20, fontPx: 14 },
  } as LaneLayout;
  const window = { fromMicros: 0, toMicros: 10_000_000 };
  const now = { window, viewMicros, frontierMicros: viewMicros, told: [], pointed: undefined, stop: undefined };
  paintNow(new Brush(canvas as never, lanes, (colour) => colour), now);
  return words;
}

test('the clock hides the time on the axis under it, and no other', () => {
  expect(timesAround(4_000_000)).toEqual(['4.000 s', '0 s', '2 s', '6 s', '8 s']);
  expect(timesAround(5_000_000)).toEqual(['5.000 s', '0 s', '2 s', '4 s', '6 s', '8 s']);
});
