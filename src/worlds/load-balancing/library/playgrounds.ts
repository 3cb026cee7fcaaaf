import { playgroundScenario } from '#engine/simulation/scenarios/preset.ts';
import type { Distribution } from '../model/types.ts';

/** Released links name it. It opens under the first set-up's controls. */
const unlisted = playgroundScenario<Distribution>('distribution', 'sandbox-balancer', {
  title: 'Playground: Load balancing',
  seed: 7,
  speed: 1,
  opensAtMs: 6_000,
  headline: 'inTime',
  parameters: {
    arrivalRatePerSecond: 2.5,
    clientTimeoutMs: 3_000,
    breakerOpenMs: 8_000,
    // Longer than a job, or the health checks would take out every busy worker.
    healthTimeoutMs: 1_500,
    unhealthyAfter: 2,
    healthyAfter: 2,
    minWorkers: 4,
    workerStartMs: 2_000,
  },
});

const unevenWorkers = playgroundScenario<Distribution>('distribution', 'sandbox-uneven', {
  title: 'Playground: Uneven workers',
  seed: 7,
  speed: 1,
  opensAtMs: 6_000,
  headline: 'inTime',
  parameters: {
    arrivalRatePerSecond: 2.5,
    clientTimeoutMs: 6_000,
    breakerOpenMs: 8_000,
    healthTimeoutMs: 1_500,
    unhealthyAfter: 2,
    healthyAfter: 2,
    linkMs: 100,
  },
});

const overload = playgroundScenario<Distribution>('distribution', 'sandbox-overload', {
  title: 'Playground: Overload',
  seed: 7,
  speed: 1,
  opensAtMs: 6_000,
  headline: 'inTime',
  parameters: {
    dispatchPolicy: 'leastBusy',
    arrivalRatePerSecond: 3,
    clientTimeoutMs: 3_000,
    linkMs: 100,
    minWorkers: 4,
    maxWorkers: 8,
    workerStartMs: 5_000,
    jobsPerWorker: 1,
  },
});

export const playgroundPresets = [unevenWorkers, overload, unlisted];
