import type { RaftScriptEntry } from '../model/types.ts';
import { type RaftPreset, replicatedQueueScenario } from './define.ts';

const hangsAtMs = 700;
const worksAtMs = 1_350;

const shared = {
  shownWhen: { after: 'hangDisk', figure: 'sinceCommitMs', min: 300 },
} satisfies Partial<RaftPreset>;

const script: readonly RaftScriptEntry[] = [
  { atMs: hangsAtMs, do: 'hangDisk', target: 'leader' },
  { atMs: worksAtMs, do: 'freeDisk', target: 'server-1' },
];

export const diskHangs = replicatedQueueScenario('disk-hangs', {
  ...shared,
  title: 'The leader’s disk hangs',
  watch: 'Watch the logs.',
  parameters: { duringDiskWrites: 'heartbeats' },
  script,
  pair: ['disk-hangs-no-heartbeats'],
  question: 'The leader’s disk hangs, but it keeps sending heartbeats. What happens to new writes?',
  answers: [
    { text: 'The followers store them as before.' },
    { text: 'They wait for a new leader.' },
    {
      text: 'They wait for the disk.',
      right: true,
      because:
        'This leader writes an entry to its own disk before it sends it to the others. They still get its heartbeats, so no follower replaces it. HashiCorp Raft works like this, and whole clusters have stalled because of one disk.',
    },
  ],
  expects: [
    { figure: 'sinceCommitMs', atMs: worksAtMs - 10, min: 550 },
    { figure: 'termsStarted', atMs: 1_600, max: 1 },
    { figure: 'sinceCommitMs', atMs: 1_600, max: 200 },
    { promise: 'committedNeverRewritten', is: 'kept' },
  ],
});

export const diskHangsNoHeartbeats = replicatedQueueScenario('disk-hangs-no-heartbeats', {
  ...shared,
  title: 'A disk stops the heartbeats',
  watch: 'Watch the followers’ rings.',
  parameters: { duringDiskWrites: 'nothing' },
  script,
  pair: ['disk-hangs'],
  shownWhen: { after: 'hangDisk', figure: 'leader', min: 2 },
  question: 'The leader’s disk hangs, and its heartbeats have to wait for the disk. What happens to new writes?',
  answers: [
    { text: 'The followers store them as before.' },
    {
      text: 'They wait for a new leader.',
      right: true,
      because:
        'The followers stop hearing from the leader, so one of them replaces it, just as after a crash. etcd works like this. The cost is that a leader can also be replaced when its disk is only slow.',
    },
    { text: 'They wait for the disk.' },
  ],
  expects: [
    { figure: 'leader', atMs: worksAtMs - 10, min: 2 },
    { figure: 'sinceCommitMs', atMs: 1_600, max: 200 },
    { figure: 'leadersNow', atMs: 1_600, min: 1, max: 1 },
    { promise: 'leaderWithin', is: 'kept' },
    { promise: 'committedNeverRewritten', is: 'kept' },
  ],
});
