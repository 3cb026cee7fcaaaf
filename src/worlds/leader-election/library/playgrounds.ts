import { playgroundScenario } from '#engine/simulation/scenarios/preset.ts';
import type { LeaderElection } from '../model/types.ts';

const leases = playgroundScenario<LeaderElection>('leader-election', 'sandbox-leader', {
  title: 'Playground: Leader election',
  seed: 7,
  speed: 1,
  opensAtMs: 6_000,
  headline: 'leaderless',
  parameters: {
    leaseDurationMs: 3_000,
    renewDeadlineMs: 2_000,
    retryPeriodMs: 400,
    storageChecksTokens: false,
    leaderStopsAtDeadline: false,
    arrivalRatePerSecond: 1.5,
    prepareMs: 1_000,
    linkMs: 100,
  },
});

export const playgroundPresets = [leases];
