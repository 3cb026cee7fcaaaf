import { expect, test } from 'vitest';
import type { MetricValue } from '#engine/simulation/metrics/metric.ts';
import type { SharedStateMetricId } from '#worlds/shared-state/model/metrics/index.ts';
import { formatSharedStateHeadline } from '#worlds/shared-state/picture/headlines.ts';

test('the headline says that its blocked count is of apps, not jobs', () => {
  const metrics = new Map<SharedStateMetricId, MetricValue>([['blocked', { value: 2 } as MetricValue]]);
  expect(formatSharedStateHeadline('blocked', metrics)).toContain('2 apps');
});
