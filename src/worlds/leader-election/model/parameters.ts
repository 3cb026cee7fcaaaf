import { DAY_MS, HOUR_MS, MAX_JOB_MS } from '#engine/simulation/scenarios/commands.ts';
import {
  choice,
  count,
  factor,
  group,
  ms,
  off,
  on,
  type ParamsOf,
  probability,
} from '#engine/simulation/scenarios/parameterBuilder.ts';
import type { ParameterDescription } from '#engine/simulation/scenarios/types.ts';
import { arrivalParameters } from '../../common/model/arrivalParameters.ts';
import { plainJobsParameter } from '../../common/model/plainJobs.ts';

const MAX_LEASE_MS = 600_000;

const { arrivalRatePerSecond, arrivals, itemCount, producers } = arrivalParameters;

// No type annotation here: it would erase the names and types that `Params` is inferred from.
const definitions = [
  ...group('Election', {
    strategy: choice(
      'Election method',
      'How the leader is chosen.',
      {
        lease: ['Lease', 'The coordinator that holds the lease leads, as long as it renews it in time.'],
        session: [
          'Session (ZooKeeper, etcd)',
          'Each coordinator gets a sequence number. The lowest leads, as long as its session lasts.',
        ],
        lockDelay: [
          'Lock delay (Consul)',
          'The coordinator that holds the lock leads. When its session expires, nobody gets the lock for a while.',
        ],
        bully: [
          'Bully algorithm',
          'The highest number leads. A coordinator that stops hearing from the leader contacts all higher numbers, and takes over if none answers.',
        ],
        static: ['No election', 'Coordinator 1 is the configured leader. No other can replace it.'],
        heartbeat: [
          'Heartbeats only',
          'If a coordinator hears no heartbeat for long enough, it takes over without asking anyone.',
        ],
      },
      {
        changes: 'restart',
        unsafe: {
          static: 'one fixed coordinator leads, and no other may take over',
          heartbeat: 'each coordinator decides from heartbeats alone who leads',
          bully: 'the bully algorithm needs no quorum',
        },
      },
    ),
    coordinators: count(
      'Coordinators',
      'How many coordinators there are. One leads, and the others are on standby.',
      3,
      {
        min: 1,
        max: 9,
        changes: 'restart',
        role: 'capacity',
        onlyRaised: true,
      },
    ),
    firstToken: count(
      'First fencing token',
      'The fencing token of the first leader. Each later leader gets a higher one.',
      33,
      {
        min: 1,
        max: 1_000,
        changes: 'restart',
        role: 'given',
      },
    ),
    releasesOnStop: on(
      'Release on shutdown',
      'A leader that is shut down cleanly releases its lease or lock, so that the next one doesn’t have to wait until it expires.',
    ),
  }),
  ...group('Lease', {
    expiryJudgedBy: choice(
      'Clock for the lease',
      'Whose clock decides that a lease has expired.',
      {
        standby: [
          'Each standby',
          'Each standby counts by its own clock, from the last change that it saw (Kubernetes).',
        ],
        service: ['The lock service', 'The lock service counts by its own clock.'],
      },
      { changes: 'restart' },
    ),
    leaseDurationMs: ms('Lease duration', 'How long a lease lasts without being renewed.', 4_000, {
      min: 1,
      sliderMax: MAX_LEASE_MS,
      max: HOUR_MS,
      hiddenCosts: {
        raised: 'A crashed leader is replaced later.',
        lowered: 'A short freeze or delay can then get a healthy leader replaced.',
      },
    }),
    renewDeadlineMs: ms(
      'Renew deadline',
      'How long a leader may fail to renew before it steps down. It counts from the moment it sent its last successful renewal.',
      2_500,
      { min: 1, sliderMax: 600_000, max: HOUR_MS, staysBelow: 'leaseDurationMs' },
    ),
    retryPeriodMs: ms(
      'Retry interval',
      'The time between two renewals by the leader. For a standby, it is the shortest wait between two tries.',
      500,
      { min: 1, sliderMax: 600_000, max: HOUR_MS, staysBelow: 'renewDeadlineMs' },
    ),
    retryJitterFactor: factor(
      'Retry jitter',
      'A standby adds a random delay to each retry interval, up to this multiple of the interval.',
      1.2,
      { min: 0, max: 5 },
    ),
  }),
  ...group('Session', {
    // Consul limits a session's TTL to a day.
    sessionTimeoutMs: ms('Session timeout', 'How long a session lasts without a keep-alive.', 3_000, {
      min: 1,
      sliderMax: 600_000,
      max: DAY_MS,
      hiddenCosts: {
        raised: 'A crashed leader is replaced later.',
        lowered: 'A short freeze or delay can then get a healthy leader replaced.',
      },
    }),
    sessionGraceFactor: factor(
      'Session grace',
      'How many session timeouts the lock service waits before it expires a silent session. Consul waits for two.',
      1,
      { max: 5 },
    ),
    watchesPredecessorOnly: on(
      'Watch only the predecessor',
      'Each coordinator watches only the one with the next lower number. Off: all of them watch the leader.',
    ),
    lockDelayMs: ms(
      'Lock delay',
      'How long the lock stays unavailable after a session expires. A released lock is free immediately.',
      5_000,
      { max: 600_000, words: { 0: 'none' }, hiddenCosts: { raised: 'A crashed leader is replaced later.' } },
    ),
  }),
  ...group('Heartbeats', {
    heartbeatIntervalMs: ms('Heartbeat interval', 'The time between the leader’s heartbeats.', 1_000, {
      min: 1,
      sliderMax: 600_000,
      max: HOUR_MS,
      staysBelow: 'failureTimeoutMs',
      onlyLowered: true,
    }),
    detector: choice('Failure detector', 'How a coordinator decides that the leader has crashed.', {
      fixed: ['Fixed timeout', 'It suspects the leader after a fixed time without a heartbeat.'],
      phiAccrual: [
        'φ accrual',
        'Suspicion grows with the silence. It grows faster if the heartbeats were regular before.',
      ],
    }),
    failureTimeoutMs: ms(
      'Failure timeout',
      'A coordinator that hears no heartbeat for this long assumes that the leader has crashed.',
      2_000,
      {
        min: 1,
        sliderMax: 600_000,
        max: HOUR_MS,
        hiddenCosts: {
          raised: 'A crashed leader is replaced later.',
          lowered: 'A short freeze or delay can then get a healthy leader replaced.',
        },
      },
    ),
    phiThreshold: factor(
      'Suspicion threshold (φ)',
      'At this level a coordinator assumes that the leader has crashed. One level higher means ten times fewer false alarms.',
      8,
      { min: 0.5, max: 16, step: 0.5 },
    ),
    answerTimeoutMs: ms(
      'Answer timeout',
      'Bully algorithm: how long a coordinator waits for an answer from those with higher numbers.',
      1_000,
      { min: 1, max: 600_000 },
    ),
  }),
  ...group('Election', {
    someoneLeadsWithinMs: ms(
      'Time limit for a new leader',
      'Once the faults are over, a new leader must be in place within this time. The limit is longer if messages get lost at random.',
      30_000,
      { min: 1, sliderMax: 600_000, max: DAY_MS, role: 'given' },
    ),
  }),
  ...group('Storage', {
    storageChecksTokens: on(
      'Storage checks fencing tokens',
      'Storage refuses a write whose fencing token is lower than the highest one it has seen. Off: it accepts every write.',
      { unsafe: { false: 'the storage doesn’t check fencing tokens' } },
    ),
    storageComparesRevision: off(
      'Storage checks revisions',
      'The lock service tells storage about each grant. Storage accepts only writes that were made under the latest one.',
    ),
  }),
  ...group('Rules to break', {
    leaderStopsAtDeadline: on(
      'Step down at the deadline',
      'A leader that can’t renew its lease steps down at the renew deadline. Off: it carries on, and there may be two leaders.',
      { hearers: ['coordinator'], unsafe: { false: 'the leader doesn’t step down at its deadline' } },
    ),
    storageRemembersToken: on(
      'Fencing token on disk',
      'Storage keeps the highest fencing token on its disk. Off: after a restart it accepts any token again.',
      { unsafe: { false: 'the storage forgets the highest fencing token when it restarts' } },
    ),
    tokenRisesAtGrant: on(
      'New fencing token per grant',
      'Each grant has a higher fencing token than the one before. Off: all grants have the same token, so storage can’t tell leaders apart.',
      { unsafe: { false: 'a new leader gets no new fencing token' } },
    ),
    leaderChecksBeforeWrite: off(
      'Check the lease before each write',
      'Before it prepares a write, a leader asks the lock service whether it still leads.',
    ),
  }),
  ...group('Arrivals', { arrivalRatePerSecond, arrivals, itemCount, producers, ...plainJobsParameter }),
  ...group('Work', {
    assignIntervalMs: ms('Assignment interval', 'How often the leader reads its job list, by its own clock.', 1_000, {
      min: 10,
      max: 600_000,
      role: 'workload',
    }),
    prepareMs: ms('Preparation time', 'How long the leader takes to prepare a write after reading its job list.', 500, {
      max: 600_000,
      role: 'workload',
      phrase: (value) => `the leader takes ${value} to prepare a write`,
    }),
    workers: count(
      'Workers',
      'How many workers there are. If you lower this, surplus workers finish their job, then stop.',
      3,
      { max: 20, changes: 'now', role: 'capacity' },
    ),
    processingMs: ms('Processing time', 'How long a worker needs for a job.', 1_000, {
      sliderMax: 600_000,
      max: MAX_JOB_MS,
      appliesToNew: 'attempts',
      role: 'workload',
      phrase: (value) => `a job takes ${value}`,
    }),
    idempotent: off(
      'Idempotent results',
      'If a job is done twice, the album recognises its id and ignores the second result.',
      { hiddenCosts: { true: 'The work is still repeated. Only the duplicate result is prevented.' } },
    ),
  }),
  ...group('Network and disks', {
    linkMs: ms('Network delay', 'How long a message takes, one way.', 200, {
      max: 10_000,
      appliesToNew: 'messages',
      role: 'hardware',
      phrase: (value) => `a message takes ${value}`,
    }),
    linkJitterMs: ms('Network jitter', 'How much longer a message can take, at random.', 0, {
      max: 10_000,
      words: { 0: 'none' },
      role: 'hardware',
      phrase: (value) => `a message can be up to ${value} late`,
    }),
    messageLossProbability: probability('Message loss', 'How likely it is that a message gets lost.', 0, {
      appliesToNew: 'messages',
      role: 'fault',
      phrase: (value) => `${value} of the messages get lost`,
    }),
    lockServiceDiskSyncMs: ms(
      'Disk write time, lock service',
      'How long the lock service takes to write to its disk. It writes before it answers.',
      5,
      {
        sliderMax: 5_000,
        max: 60_000,
        role: 'hardware',
        phrase: (value) => `the lock service takes ${value} to write to its disk`,
      },
    ),
    storageDiskSyncMs: ms('Disk write time, storage', 'How long storage takes to write to its disk.', 5, {
      sliderMax: 5_000,
      max: 60_000,
      role: 'hardware',
      phrase: (value) => `the storage takes ${value} to write to its disk`,
    }),
  }),
  ...group('Random faults', {
    faultIntervalMs: ms(
      'Time between faults',
      'The average time between two random faults: crashes, freezes, wrong clocks, link failures, network partitions and slow disks.',
      0,
      { sliderMax: 600_000, max: DAY_MS, words: { 0: 'no faults' }, role: 'given' },
    ),
    faultsUntilMs: ms('End of the faults', 'At this time the random faults end and everything works again.', 30_000, {
      sliderMax: 600_000,
      max: DAY_MS,
      role: 'given',
    }),
  }),
];

/** The leader-election world's parameters, in display order. */
export const leaderElectionParameters: readonly ParameterDescription[] = definitions;

/** The parameters' values, as the processes see them. */
export type Params = ParamsOf<typeof definitions>;
