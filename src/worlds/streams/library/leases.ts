import { getVendorDefault } from '#engine/vendors/lookup.ts';
import { streamsScenario } from './define.ts';

export const leaseStolen = streamsScenario('lease-stolen', {
  title: 'A second Kinesis consumer',
  watch: 'Watch shards 2 and 3 when consumer 2 starts. The leases work as in KCL 2.',
  untilMs: 30_000,
  parameters: {
    ownership: 'leases',
    consumers: 1,
    partitions: 4,
    arrivalRatePerSecond: 2,
    processingMs: 200,
    commit: 'auto',
    sessionTimeoutMs: getVendorDefault('kcl', 'sessionTimeoutMs'),
    heartbeatMs: 3_300,
  },
  script: [{ atMs: 9_000, do: 'set', parameter: 'consumers', value: 2 }],
  compare: {
    first: { label: 'Plain write', parameters: { idempotent: false } },
    second: { label: 'Idempotent write', parameters: { idempotent: true } },
  },
  opensAtMs: 6_000,
  headline: 'duplicates',
  actions: ['add-consumer', 'kill-consumer', 'restart-consumer'],
  shownWhen: { figure: 'duplicates', min: 4 },
  question:
    'A second Kinesis consumer starts and takes over half of the partitions. Nothing crashes. Are any records processed twice?',
  answers: [
    { text: 'No: the old owner checkpoints before it hands over.' },
    {
      text: 'Yes: all those since the last checkpoint.',
      right: true,
      because: 'The new consumer takes its leases without asking, so the old owner’s checkpoint comes too late.',
    },
    { text: 'No: the new owner starts with new records.' },
  ],
  expects: [
    { side: 'first', figure: 'duplicates', atMs: 30_000, min: 4, max: 4 },
    { side: 'first', figure: 'leasesStolen', atMs: 30_000, min: 2, max: 2 },
    { side: 'first', figure: 'refusedCommits', atMs: 30_000, min: 1, max: 1 },
    { side: 'second', figure: 'duplicates', atMs: 30_000, max: 0 },
    { side: 'second', figure: 'duplicatesIgnored', atMs: 30_000, min: 4, max: 4 },
  ],
});

export const defaultsEventHubs = streamsScenario('defaults-event-hubs', {
  title: 'An Event Hubs crash',
  watch: 'Watch the leases of consumer 2.',
  untilMs: 200_000,
  speed: 8,
  parameters: { ownership: 'leases', partitions: 4, arrivalRatePerSecond: 0.2, maxWaitMs: 60_000 },
  script: [{ atMs: 35_000, do: 'crash', target: 'consumer-2' }],
  compare: {
    first: {
      label: 'Defaults',
      parameters: {
        sessionTimeoutMs: getVendorDefault('event-hubs', 'sessionTimeoutMs'),
        heartbeatMs: getVendorDefault('event-hubs', 'heartbeatMs'),
      },
    },
    second: { label: 'Expiry 30 s', parameters: { sessionTimeoutMs: 30_000, heartbeatMs: 10_000 } },
  },
  opensAtMs: 20_000,
  headline: 'longestWaitMs',
  actions: ['kill-consumer', 'restart-consumer', 'add-consumer'],
  shownWhen: { figure: 'longestWaitMs', min: 118_900 },
  question:
    'A consumer holds a 2-minute lease on its partition and renews it every 30 s. If the consumer crashes, how long do its records wait?',
  answers: [
    {
      text: 'About 2 minutes.',
      right: true,
      because: 'The other consumers aren’t told about the crash, so they only take over once the leases have expired.',
    },
    { text: 'About 30 seconds, until a renewal is missed.' },
    { text: 'A moment: the broker notices the crash.' },
  ],
  expects: [
    { side: 'first', figure: 'longestWaitMs', atMs: 200_000, min: 118_900, max: 118_900 },
    { side: 'second', figure: 'longestWaitMs', atMs: 200_000, min: 27_000, max: 27_000 },
    { side: 'first', promise: 'noLongWait', is: 'broken' },
    { side: 'second', promise: 'noLongWait', is: 'kept' },
  ],
});
