import type { VendorRow } from '../row.ts';

const CLIENT_GO = 'client-go, tools/leaderelection/leaderelection.go, commit 32ce75a7d';

export const leaderElectionRows: readonly VendorRow[] = [
  // client-go has no default durations. These are the defaults of Kubernetes' own components.
  {
    stacks: ['client-go'],
    setting: 'leaseDurationMs',
    keys: ['leaseDuration', 'leader-elect-lease-duration'],
    unit: 'goDuration',
    default: 15_000,
    // A Lease stores whole seconds.
    range: { min: 1_000 },
    source: CLIENT_GO,
  },
  {
    stacks: ['client-go'],
    setting: 'renewDeadlineMs',
    keys: ['renewDeadline', 'leader-elect-renew-deadline'],
    unit: 'goDuration',
    default: 10_000,
    source: CLIENT_GO,
  },
  {
    stacks: ['client-go'],
    setting: 'retryPeriodMs',
    keys: ['retryPeriod', 'leader-elect-retry-period'],
    unit: 'goDuration',
    default: 2_000,
    source: CLIENT_GO,
  },
  {
    stacks: ['client-go'],
    setting: 'releasesOnStop',
    keys: ['ReleaseOnCancel'],
    unit: 'word',
    default: false,
    values: { true: true, false: false },
    source: CLIENT_GO,
  },
  {
    stacks: ['consul'],
    setting: 'sessionTimeoutMs',
    keys: ['SessionTTL'],
    unit: 'goDuration',
    default: 15_000,
    range: { min: 10_000, max: 86_400_000 },
    // The server expires a session only after twice its TTL (`SessionTTLMultiplier`).
    derives: { sessionGraceFactor: () => 2 },
    source: 'Consul, api/lock.go, LockOptions and DefaultLockSessionTTL',
  },
  {
    stacks: ['consul'],
    setting: 'lockDelayMs',
    keys: ['LockDelay'],
    unit: 'goDuration',
    default: 15_000,
    range: { max: 60_000 },
    source: 'Consul, “Sessions and distributed locks overview”',
  },
  {
    stacks: ['redis-sentinel'],
    setting: 'failureTimeoutMs',
    keys: ['down-after-milliseconds'],
    unit: 'ms',
    default: 30_000,
    source: 'Redis, sentinel.conf',
  },
];
