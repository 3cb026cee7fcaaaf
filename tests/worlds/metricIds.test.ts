import { expectTypeOf, test } from 'vitest';
import type { runScenario } from '#runs/analysis/run.ts';
import type { Frame } from '#runs/playback/types.ts';
import type { MetricId } from '#worlds/registry/metricIds.ts';
import type { getRunMetric } from '#worlds/registry/runMetric.ts';
import type { harmRules } from '#worlds/streams/explanations/harms.ts';
import type { streamsScenario } from '#worlds/streams/library/define.ts';

// `tsc` checks this file: it fails if a marked line compiles.

test('ids are derived from the metric definitions of every world', () => {
  expectTypeOf<'commitsPerSecond' | 'timeInSystemP99MsSliding' | 'splitBrainNowMs' | 'lag:0'>().toExtend<MetricId>();
  // @ts-expect-error This would compile if one world's ids widened to `string`.
  'completons' satisfies MetricId;
});

test('scenarios and harmRules accept only the ids of their own world', () => {
  type Preset = Partial<Parameters<typeof streamsScenario>[1]>;
  ({ expects: [{ figure: 'lag', atMs: 0 }] }) satisfies Preset;
  // @ts-expect-error Misspelt.
  ({ expects: [{ figure: 'lagg', atMs: 0 }] }) satisfies Preset;
  // @ts-expect-error A metric of the replicated queue.
  ({ shownWhen: { figure: 'commits' } }) satisfies Preset;
  // @ts-expect-error Misspelt.
  ({ costMetricIds: ['rebalance'] }) satisfies Partial<typeof harmRules>;
});

test('challenges and the page read metrics by a known id', () => {
  expectTypeOf<Parameters<typeof getRunMetric>[1]>().toEqualTypeOf<MetricId>();
  expectTypeOf<Parameters<Frame['metrics']['get']>[0]>().toEqualTypeOf<MetricId>();
  expectTypeOf<keyof ReturnType<typeof runScenario>['measures']>().toEqualTypeOf<MetricId>();
});
