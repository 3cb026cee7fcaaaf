import { replicatedQueueScenario } from './define.ts';

const cutAtMs = 800;
const restoreAtMs = 3_200;
const link = { from: 'server-1', to: 'server-3' } as const;

export const cloudflare2020 = replicatedQueueScenario('cloudflare-2020', {
  title: 'Cloudflare 2020: one link fails',
  watch: 'Watch the terms.',
  parameters: { servers: 3, preVote: false, leaderStickiness: false, checkQuorum: true, clients: 2 },
  script: [
    { atMs: cutAtMs, do: 'cut', ...link },
    { atMs: restoreAtMs, do: 'mend', ...link },
  ],
  // With most seeds server 2, which reaches both others, soon becomes leader and the cluster stabilises. With this seed
  // it doesn't.
  seed: 42,
  untilMs: 4_000,
  headline: 'terms',
  shownWhen: { after: 'cut', figure: 'stepDowns', min: 1 },
  question: 'In a cluster of three, a follower can reach the other follower, but not the leader. What does it do?',
  answers: [
    { text: 'It gets updates from the other follower.' },
    {
      text: 'It forces a new election.',
      right: true,
      because:
        'The follower gets no heartbeats, so it asks for votes in a new term. The other follower passes that term on, and a leader that hears of a higher term steps down, even if it’s healthy.',
    },
    { text: 'It waits until the link works again.' },
  ],
  expects: [
    { figure: 'stepDowns', atMs: cutAtMs, max: 0 },
    { figure: 'stepDowns', atMs: restoreAtMs, min: 1 },
    { figure: 'termsStarted', atMs: restoreAtMs, min: 2 },
    { promise: 'committedNeverRewritten', is: 'kept' },
  ],
});
