import { replicatedQueueScenario } from './define.ts';

const transferAtMs = 650;
const crashAtMs = 1_050;

export const transfer = replicatedQueueScenario('transfer', {
  title: 'Leadership transfer or crash',
  watch: 'Watch the gaps without a leader.',
  script: [
    { atMs: transferAtMs, do: 'transfer', target: 'server-3' },
    { atMs: crashAtMs, do: 'crash', target: 'leader' },
  ],
  stops: [{ when: { atMs: crashAtMs - 10 }, why: 'That was the planned change. Now the leader is about to crash.' }],
  headline: 'transfer',
  shownWhen: { after: 'crash', figure: 'leadersNow', min: 1 },
  question: 'One leader transfers its leadership, and the next one crashes. Which gets you a new leader faster?',
  answers: [
    {
      text: 'The transfer: it starts immediately.',
      right: true,
      because:
        'The old leader tells its successor to start an election immediately. After a crash, most of the time is spent waiting for an election timeout.',
    },
    { text: 'The crash: it doesn’t need any messages.' },
    { text: 'Neither: both need an election.' },
  ],
  expects: [
    { figure: 'leader', atMs: 800, min: 3, max: 3 },
    { figure: 'transferGapMs', atMs: 800, max: 60 },
    { figure: 'leaderlessLastMs', atMs: 1_600, min: 180 },
    { promise: 'committedNeverRewritten', is: 'kept' },
  ],
});
