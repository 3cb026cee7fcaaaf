import { expect, test } from 'vitest';
import type { LaneLayout } from '#engine/scene/spaceTime/lanes.ts';
import { LanePainter } from '#page/features/views/Messages/paintDiagram.ts';
import { paintPlayhead } from '#page/features/views/Messages/paintPlayhead.ts';

/** The labels painted on a 10-second, 1,000-pixel axis with the playhead at this time. */
function getAxisLabels(viewMicros: number): readonly string[] {
  const labels: string[] = [];
  const canvas = new Proxy({} as Record<string, unknown>, {
    get: (target, name) =>
      target[String(name)] ?? ((text: unknown) => name === 'fillText' && labels.push(String(text))),
  });
  const lanes = {
    ...{ axis: 'x', unit: 1, start: 0, end: 1_000, top: 50, bottom: 400 },
    ...{ lanes: [], positions: new Map(), step: 40, bandPx: 20, fontPx: 14, labelFontPx: 12 },
  } as LaneLayout;
  const window = { fromMicros: 0, toMicros: 10_000_000 };
  const now = { window, viewMicros, frontierMicros: viewMicros, segments: [], hovered: undefined, cursor: undefined };
  paintPlayhead(new LanePainter(canvas as never, lanes, (colour) => colour), { ...now, markedIds: [], inFlight: [] });
  return labels;
}

test('the playhead’s label hides only the axis label under it', () => {
  expect(getAxisLabels(4_000_000)).toEqual(['4.000 s', '0 s', '2 s', '6 s', '8 s']);
  expect(getAxisLabels(5_000_000)).toEqual(['5.000 s', '0 s', '2 s', '4 s', '6 s', '8 s']);
});
