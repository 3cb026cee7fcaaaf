import { expect, test } from 'vitest';
import { formatDuration } from '#common/format/duration.ts';
import { layoutChart } from '#engine/scene/charts/charts.ts';
import { getTimeTicks } from '#engine/scene/spaceTime/timeWindow.ts';

const HOUR_MICROS = 3_600_000_000;
const box = { width: 400, height: 100, untilMicros: 24 * HOUR_MICROS };

test('a chart of a day has ticks at whole hours', () => {
  const labels = layoutChart([], [], box).xTicks.map(({ value }) => formatDuration(value));
  expect(labels).toEqual(['0 s', '5 h', '10 h', '15 h', '20 h']);
});

test('a line of a day is thinned, and keeps a spike of one second', () => {
  const values = Array.from({ length: 86_400 }, (_, second) => (second === 43_199 ? 10 : 0));
  const series = {
    chart: 'Queue',
    tone: 'waiting',
    id: 'waiting',
    label: 'Waiting',
    unit: 'count',
    stepMicros: 1e6,
    values,
  } as const;
  const points = layoutChart([series], [], box).lines[0]!.path.split('L');
  expect(points.length).toBeLessThanOrEqual(2_000);
  expect(points).toContain('200,0');
});

test('the Messages view labels late times with hours', () => {
  const ticks = getTimeTicks({ fromMicros: 2 * HOUR_MICROS, toMicros: 2 * HOUR_MICROS + 10_000_000 }, 2);
  expect(ticks.map(({ label }) => label)).toEqual(['2:00:00', '2:00:05', '2:00:10']);
});
