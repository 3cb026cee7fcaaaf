import { playgroundScenario } from '#engine/simulation/scenarios/preset.ts';
import type { ReplicatedQueue } from '../model/types.ts';

const elections = playgroundScenario<ReplicatedQueue>('replicated-queue', 'sandbox-raft', {
  title: 'Playground: Raft',
  seed: 7,
  speed: 0.05,
  opensAtMs: 800,
  headline: 'leaderless',
  parameters: {
    preVote: false,
    checkQuorum: false,
    leaderStickiness: false,
    workload: 'jobs',
  },
});

const readsAndWrites = playgroundScenario<ReplicatedQueue>('replicated-queue', 'sandbox-reads', {
  title: 'Playground: Reads and writes',
  seed: 7,
  speed: 0.05,
  opensAtMs: 800,
  headline: 'reads',
  parameters: {
    clients: 2,
    workload: 'readsAndWrites',
    operationIntervalMs: 50,
    operationsOpenMost: 4,
    clientTimeoutMs: 150,
    delivery: 'atMostOnce',
    readMode: 'readIndex',
  },
});

const exactlyOnce = playgroundScenario<ReplicatedQueue>('replicated-queue', 'sandbox-exactly-once', {
  title: 'Playground: Exactly once',
  seed: 7,
  speed: 0.1,
  opensAtMs: 1_000,
  headline: 'jobs',
  parameters: {
    servers: 3,
    workers: 1,
    processingMs: 20,
    pollIntervalMs: 100,
    visibilityTimeoutMs: 600,
    workload: 'jobs',
    operationIntervalMs: 250,
    clientTimeoutMs: 150,
    delivery: 'atMostOnce',
  },
});

export const playgroundPresets = [elections, readsAndWrites, exactlyOnce];
