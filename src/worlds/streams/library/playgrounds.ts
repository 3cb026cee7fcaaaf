import { playgroundScenario } from '#engine/simulation/scenarios/preset.ts';
import type { Streams } from '../model/types.ts';

const consumerGroup = playgroundScenario<Streams>('streams', 'sandbox-stream', {
  title: 'Playground: Streams',
  seed: 7,
  speed: 1,
  opensAtMs: 6_000,
  headline: 'lag',
  parameters: {
    commit: 'auto',
    autoCommitMs: 2_500,
    sessionTimeoutMs: 2_000,
    heartbeatMs: 500,
    arrivalRatePerSecond: 2,
    processingMs: 400,
  },
});

export const playgroundPresets = [consumerGroup];
