import type { Params } from '../model/parameters.ts';
import { replicatedQueueScenario } from './define.ts';

/**
 * Two neighbours on the ring, and a client. The other side has three servers and the other client, which tries server 2
 * first.
 */
export const smallSide = ['server-1', 'server-5', 'client-1'] as const;

/**
 * The delay from the partition until server 2 starts an election. By then the majority side no longer waits for the old
 * leader.
 */
export const ELECTION_DELAY_MS = 155;

/** With such a wide range, another server hardly ever starts an election at the same time, whatever the seed. */
export const WIDE_ELECTION_TIMEOUTS = {
  electionTimeoutMinMs: 150,
  electionTimeoutMaxMs: 1_500,
} satisfies Partial<Params>;

const healAtMs = 1_250;

export const partition32 = replicatedQueueScenario('partition-3-2', {
  title: 'Three servers here, two there',
  watch: 'Watch both sides of the network partition.',
  // A long client timeout avoids retries, so each request appears in the old leader's log only once.
  parameters: { clients: 2, operationsOpenMost: 3, operationIntervalMs: 100, clientTimeoutMs: 400, checkQuorum: false },
  script: [
    { atMs: 650, do: 'partition', sides: [smallSide, ['rest']] },
    { atMs: healAtMs, do: 'heal' },
  ],
  stops: [
    { when: { atMs: healAtMs - 50 }, why: 'Two servers lead, in different terms. The network is about to heal.' },
  ],
  headline: 'leaders',
  shownWhen: { after: 'partition', figure: 'leadersNow', min: 2 },
  question: 'The network splits, and two servers both think they’re the leader. Is that a bug?',
  answers: [
    { text: 'Yes: Raft allows only one leader.' },
    { text: 'Yes, until the next heartbeat.' },
    {
      text: 'No: only one of them can commit.',
      right: true,
      because:
        'The old leader doesn’t know it’s been replaced. Without a quorum it can’t commit anything, so no client gets an OK from it. When it hears of the newer term, it steps down.',
    },
  ],
  expects: [
    { figure: 'leadersNow', atMs: healAtMs - 50, min: 2, max: 2 },
    { figure: 'leadersNow', atMs: healAtMs + 80, min: 1, max: 1 },
    { promise: 'electionSafety', is: 'kept' },
    { promise: 'committedNeverRewritten', is: 'kept' },
  ],
});
