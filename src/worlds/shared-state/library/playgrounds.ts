import { playgroundScenario } from '#engine/simulation/scenarios/preset.ts';
import type { SharedState } from '../model/types.ts';

const claims = playgroundScenario<SharedState>('shared-state', 'sandbox-database', {
  title: 'Playground: Shared state',
  seed: 7,
  speed: 1,
  opensAtMs: 8_000,
  headline: 'duplicates',
  parameters: {
    apps: 1,
    arrivalRatePerSecond: 0.35,
    processingMs: 750,
  },
});

const counter = playgroundScenario<SharedState>('shared-state', 'sandbox-counter', {
  title: 'Playground: Counter',
  seed: 7,
  speed: 1,
  opensAtMs: 4_000,
  headline: 'likes',
  parameters: { task: 'count', apps: 1, idleTimeoutMs: 0 },
});

const outbox = playgroundScenario<SharedState>('shared-state', 'sandbox-outbox', {
  title: 'Playground: Outbox',
  seed: 7,
  speed: 1,
  opensAtMs: 8_000,
  headline: 'forgotten',
  parameters: { task: 'upload', arrivalRatePerSecond: 0.3, processingMs: 500 },
});

export const playgroundPresets = [claims, counter, outbox];
