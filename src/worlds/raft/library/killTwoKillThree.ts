import { replicatedQueueScenario } from './define.ts';

const servers = 5;
const thirdAtMs = 900;
const backAtMs = 1_120;

export const killTwoKillThree = replicatedQueueScenario('kill-two-kill-three', {
  title: 'Two crash, then three',
  watch: 'Watch the logs.',
  // Without check quorum, the leader does not step down, and keeps adding entries that it can't commit.
  parameters: { servers, operationsOpenMost: 8, checkQuorum: false },
  script: [
    { atMs: 650, do: 'crash', target: 'server-2' },
    { atMs: 720, do: 'crash', target: 'server-3' },
    { atMs: thirdAtMs, do: 'crash', target: 'server-4' },
    { atMs: backAtMs, do: 'restart', target: 'server-2' },
  ],
  stops: [{ when: { atMs: thirdAtMs - 20 }, why: 'Two servers have crashed. A third one is about to crash.' }],
  shownWhen: { after: 'crash', figure: 'sinceCommitMs', min: 150 },
  question: 'Two of five servers crash, and later a third. How long does the cluster keep committing writes?',
  answers: [
    { text: 'Throughout: the leader is healthy.' },
    { text: 'Until the first one crashes.' },
    {
      text: 'Until the third one crashes.',
      right: true,
      because:
        'Three of five servers are a quorum, but two aren’t. The leader still appends writes, but can’t commit any until one server is back.',
    },
  ],
  expects: [
    { figure: 'sinceCommitMs', atMs: thirdAtMs - 1, max: 90 },
    { figure: 'sinceCommitMs', atMs: backAtMs - 1, min: 190 },
    { figure: 'operationsOpen', atMs: backAtMs - 1, min: 2 },
    { figure: 'sinceCommitMs', atMs: 1_300, max: 120 },
    { promise: 'committedNeverRewritten', is: 'kept' },
  ],
});
