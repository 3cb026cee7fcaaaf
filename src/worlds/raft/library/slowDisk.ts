import { formatMsInWords } from '#common/format/duration.ts';
import type { RaftScriptEntry } from '../model/types.ts';
import { type RaftPreset, replicatedQueueScenario } from './define.ts';

const backupFromMs = 3_000;
const backupUntilMs = 14_000;
const untilMs = 20_000;
const stallMs = 3_000;
const ownDiskJitterMs = 5;

/** etcd's default timers. As in etcd, a server sends nothing while it waits for its disk. */
const parameters = {
  servers: 3,
  heartbeatIntervalMs: 100,
  electionTimeoutMinMs: 1_000,
  electionTimeoutMaxMs: 2_000,
  duringDiskWrites: 'nothing',
  operationIntervalMs: 500,
  clientTimeoutMs: 7_000,
} as const;

const createBackup = (jitterMs: number): readonly RaftScriptEntry[] => [
  { atMs: backupFromMs, do: 'set', parameter: 'diskSyncJitterMs', value: jitterMs },
  { atMs: backupUntilMs, do: 'set', parameter: 'diskSyncJitterMs', value: 0 },
];

const shared = {
  parameters,
  headline: 'terms',
  watch: 'Watch the followers’ rings and the terms.',
  untilMs,
  speed: 1,
} satisfies Partial<RaftPreset>;

export const slowDisk = replicatedQueueScenario('slow-disk', {
  ...shared,
  title: 'A backup slows the disks',
  script: createBackup(stallMs),
  pair: ['slow-disk-dedicated'],
  shownWhen: { after: 'set', figure: 'termsStarted', min: 2 },
  question: `A backup makes etcd’s disk writes take up to ${formatMsInWords(stallMs)}. What happens?`,
  answers: [
    {
      text: 'The servers hold elections.',
      right: true,
      because:
        'In etcd, heartbeats and their answers wait for the disk. A stall that outlasts the election timeout looks like a crash. Votes wait for the disk too, so the elections often fail.',
    },
    { text: 'Writes get slower, but that’s all.' },
    { text: 'Committed writes get lost.' },
  ],
  expects: [
    { figure: 'termsStarted', atMs: backupFromMs, max: 1 },
    { figure: 'termsStarted', atMs: untilMs, min: 2 },
    { figure: 'leadersNow', atMs: untilMs, min: 1, max: 1 },
    { promise: 'committedNeverRewritten', is: 'kept' },
  ],
});

export const slowDiskDedicated = replicatedQueueScenario('slow-disk-dedicated', {
  ...shared,
  title: 'A disk for the log',
  script: createBackup(ownDiskJitterMs),
  pair: ['slow-disk'],
  shownWhen: { after: 'set', figure: 'commits', min: 28 },
  question: 'etcd’s log has a disk of its own. What happens while a backup keeps the other disks busy?',
  answers: [
    { text: 'The servers hold elections.' },
    { text: 'The leader stays, but writes take seconds.' },
    {
      text: 'The leader stays, and writes are fast.',
      right: true,
      because:
        'Heartbeats and commits wait only for the disk that holds the log. The backup hardly delays that one, so the default timeouts are enough.',
    },
  ],
  expects: [
    { figure: 'termsStarted', atMs: untilMs, max: 1 },
    { figure: 'operationLatencyP95Ms', atMs: backupUntilMs, max: 100 },
    { promise: 'leaderUndisturbed', is: 'kept' },
  ],
});
