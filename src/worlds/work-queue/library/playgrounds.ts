import { playgroundScenario } from '#engine/simulation/scenarios/preset.ts';
import type { WorkQueue } from '../model/types.ts';

/** Released links name it. It opens under the first setup's controls. */
const unlisted = playgroundScenario<WorkQueue>('work-queue', 'sandbox-queue', {
  title: 'Playground: Work queues',
  seed: 3,
  speed: 1,
  opensAtMs: 6_000,
  headline: 'done',
  parameters: {
    retryStrategy: 'exponential',
    maxAttempts: 1,
    processingMs: 1_000,
    failAfterMs: 400,
    arrivalRatePerSecond: 1.5,
    workers: 4,
    longPollMs: 2_000,
    visibilityTimeoutMs: 2_500,
    lateDeleteAccepted: true,
    returnTo: 'front',
    linkMs: 200,
    storeLinkMs: 150,
  },
});

const retries = playgroundScenario<WorkQueue>('work-queue', 'sandbox-retries', {
  title: 'Playground: Retries and dead letters',
  seed: 3,
  speed: 1,
  opensAtMs: 6_000,
  headline: 'done',
  parameters: {
    retryStrategy: 'immediate',
    maxAttempts: 4,
    maxReceiveCount: 5,
    backoffBaseMs: 1_000,
    processingMs: 500,
    failAfterMs: 400,
    arrivalRatePerSecond: 1.5,
    workers: 4,
    longPollMs: 2_000,
    visibilityTimeoutMs: 4_000,
    lateDeleteAccepted: true,
    returnTo: 'back',
    linkMs: 200,
    storeLinkMs: 100,
    dependencyConcurrency: 20,
    dependencyMs: 300,
    dependencyRefuseMs: 50,
  },
});

/** As in Azure Service Bus, a job whose timeout has run out returns to the front, and its worker can't delete it. */
const slowStore = playgroundScenario<WorkQueue>('work-queue', 'sandbox-slow-store', {
  title: 'Playground: A slow store',
  seed: 3,
  speed: 1,
  opensAtMs: 6_000,
  headline: 'duplicates',
  parameters: {
    ...retries.parameters,
    arrivalRatePerSecond: 1,
    maxReceiveCount: 3,
    lateDeleteAccepted: false,
    returnTo: 'front',
  },
});

export const playgroundPresets = [retries, slowStore, unlisted];
