import { replicatedQueueScenario } from './define.ts';
import { ELECTION_DELAY_MS, smallSide, WIDE_ELECTION_TIMEOUTS } from './partition32.ts';

const cutAtMs = 650;
const healAtMs = 1_250;

export const minorityWrites = replicatedQueueScenario('minority-writes', {
  title: 'Writing to the minority side',
  watch: 'Watch x = 1.',
  // The client doesn't retry, so the write never reaches the other side.
  parameters: {
    ...WIDE_ELECTION_TIMEOUTS,
    clients: 2,
    workload: 'nothing',
    delivery: 'atMostOnce',
    clientTimeoutMs: 2_000,
    checkQuorum: false,
  },
  script: [
    { atMs: cutAtMs, do: 'partition', sides: [smallSide, ['rest']] },
    { atMs: 700, do: 'write', client: 'client-1', key: 'x', value: 1 },
    { atMs: cutAtMs + ELECTION_DELAY_MS, do: 'elect', target: 'server-2' },
    { atMs: 1_000, do: 'write', client: 'client-2', key: 'x', value: 2 },
    { atMs: healAtMs, do: 'heal' },
  ],
  stops: [{ when: { atMs: healAtMs - 50 }, why: 'The network is about to heal. What happens to x = 1?' }],
  headline: 'operations',
  actions: ['kill-leader', 'cut-off', 'write'],
  shownWhen: { after: 'heal', figure: 'discardedEntries', min: 2 },
  question: 'Client 1 writes x = 1 to the leader on a partition’s minority side. Does it get an OK?',
  answers: [
    { text: 'Yes, and later the write is lost.' },
    {
      text: 'No, it gets no answer.',
      right: true,
      because:
        'Two of five servers are not a quorum, so the leader can’t commit the entry. Client 1 only learns that the outcome is unknown. When the partition heals, the uncommitted entry is truncated.',
    },
    { text: 'Yes, and it is merged with x = 2.' },
  ],
  expects: [
    { figure: 'operationsOk', atMs: healAtMs, min: 1, max: 1 },
    { figure: 'lastWrite', atMs: healAtMs, min: 2, max: 2 },
    { figure: 'operationsUnknown', atMs: 1_400, min: 1, max: 1 },
    { figure: 'discardedEntries', atMs: 1_400, min: 2 },
    { promise: 'committedNeverRewritten', is: 'kept' },
    { promise: 'linearizable', is: 'kept' },
  ],
});
