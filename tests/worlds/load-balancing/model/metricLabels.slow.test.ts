import { expect, test } from 'vitest';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import { startRun } from '#runs/analysis/run.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

test('the metrics that count a retried job again say that they count attempts', () => {
  const world = getWorld('distribution')!;
  const preset = catalogue.presets.find(({ preset }) => preset === 'aws-2015')!;
  const run = startRun(preset.compare ? getSideScenario(preset, 'first') : preset, world);
  run.runUntil(preset.untilMs * 1_000);
  const values = world.metrics.flatMap((metric) => metric.getValues(run.foldState(metric.id), run.view.nowMicros));
  const get = (id: string) => values.find((value) => value.id === id)!;
  expect(get('completions').value).toBeGreaterThan(get('stored').value!);
  for (const id of ['completions', 'started', 'failures', 'refused']) expect(get(id).label).toMatch(/attempts/i);
});
