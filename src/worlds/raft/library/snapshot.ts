import { replicatedQueueScenario } from './define.ts';

const chunks = 4;
const snapshotEveryEntries = 20;
const backAtMs = 1_600;

export const snapshot = replicatedQueueScenario('snapshot', {
  title: 'Back after a long absence',
  watch: 'Watch server 5.',
  parameters: {
    operationIntervalMs: 20,
    operationsOpenMost: 4,
    snapshotEveryEntries,
    snapshotChunks: chunks,
  },
  script: [
    { atMs: 200, do: 'partition', sides: [['server-5'], ['rest']] },
    { atMs: backAtMs, do: 'heal' },
  ],
  opensAtMs: 1_500,
  untilMs: 2_500,
  stops: [{ when: { atMs: backAtMs - 10 }, why: 'Server 5 was isolated and is about to come back.' }],
  // The first snapshot to arrive is the one that the leader began to send during the partition.
  shownWhen: { after: 'heal', figure: 'snapshotsInstalled', min: 2 },
  question: 'A server has missed log entries that the leader has since deleted to save space. How does it catch up?',
  answers: [
    { text: 'It can’t, and must be replaced.' },
    { text: 'It asks another follower.' },
    {
      text: 'It gets a snapshot.',
      right: true,
      because:
        'The leader finished sending an old snapshot, and then sent its latest one, each in four chunks. The entries after that are still in the log and follow as usual.',
    },
  ],
  expects: [
    { figure: 'snapshotsTaken', atMs: backAtMs, min: 4 },
    { figure: 'snapshotsInstalled', atMs: backAtMs, max: 0 },
    { figure: 'snapshotsInstalled', atMs: 1_850, min: 2 },
    { promise: 'appliedInOrder', is: 'kept' },
    { promise: 'stateMachineSafety', is: 'kept' },
  ],
});
