import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { PlaygroundSlider } from '#engine/simulation/scenarios/sliders.ts';
import { loadSlider } from '../../../common/picture/playgroundControls.ts';
import type { Setup } from '../../../common/picture/setup.ts';
import type { WorkQueueMetricId } from '../../model/metrics/index.ts';
import type { WorkQueue } from '../../model/types.ts';
import { slowStoreDares } from './dares.ts';
import { outageButton, retries } from './retries.ts';

const STORE = 'photo-store';

const slowStoreSlider: PlaygroundSlider<WorkQueue> = {
  id: 'slow',
  label: 'Slow store',
  read(view) {
    const store = getProcess(view, STORE);
    return store && { value: store.slowFactor, min: 1, max: 16, step: 1 };
  },
  format: (factor) => (factor === 1 ? 'none' : `${factor}×`),
  commands: (factor) => [{ do: 'slow', target: STORE, factor }],
};

export const slowStore: Setup<WorkQueue, WorkQueueMetricId> = {
  ...retries,
  preset: 'sandbox-slow-store',
  summary: 'Every job calls a store, and comes back if it takes more than 4 s.',
  matchesSummary: ({ dependencyConcurrency, visibilityTimeoutMs }) =>
    dependencyConcurrency > 0 && visibilityTimeoutMs === 4_000,
  matchesSystem: ({ dependencyConcurrency }) => dependencyConcurrency > 0,
  buttons: [outageButton],
  sliders: [slowStoreSlider, loadSlider({ min: 0, max: 6, step: 0.5 })],
  fixes: retries.fixes.filter(({ id }) => id === 'visibility' || id === 'idempotent'),
  dares: slowStoreDares,
};
