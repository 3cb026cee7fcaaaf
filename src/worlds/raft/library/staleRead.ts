import type { Params } from '../model/parameters.ts';
import type { RaftScriptEntry } from '../model/types.ts';
import { type RaftPreset, replicatedQueueScenario } from './define.ts';
import { ELECTION_DELAY_MS, smallSide, WIDE_ELECTION_TIMEOUTS } from './partition32.ts';

const partitionAtMs = 650;
const writeAtMs = 960;
const readAtMs = 1_080;
const untilMs = 1_600;

const parameters = {
  ...WIDE_ELECTION_TIMEOUTS,
  clients: 2,
  workload: 'nothing',
  delivery: 'atMostOnce',
  clientTimeoutMs: 1_000,
  checkQuorum: false,
} satisfies Partial<Params>;

const script: readonly RaftScriptEntry[] = [
  { atMs: 300, do: 'write', client: 'client-1', key: 'x', value: 1 },
  { atMs: partitionAtMs, do: 'partition', sides: [smallSide, ['rest']] },
  { atMs: partitionAtMs + ELECTION_DELAY_MS, do: 'elect', target: 'server-2' },
  { atMs: writeAtMs, do: 'write', client: 'client-2', key: 'x', value: 2 },
  { atMs: readAtMs, do: 'read', client: 'client-1', key: 'x', at: 'old-leader' },
];

/** The old leader's clock runs at a tenth of real time. */
const slowClock: RaftScriptEntry = { atMs: partitionAtMs, do: 'skew', target: 'server-1', ratePpm: 100_000 };

const shared: Pick<RaftPreset, 'headline' | 'stops' | 'untilMs'> = {
  untilMs,
  stops: [
    {
      when: { atMs: readAtMs - 10 },
      why: 'Client 2 was told that x is 2. Client 1 is about to ask the old leader for x.',
    },
  ],
  headline: 'reads',
};

const written = { figure: 'lastWrite', atMs: readAtMs, min: 2, max: 2 } as const;

export const staleRead = replicatedQueueScenario('stale-read', {
  ...shared,
  title: 'Reading from the old leader',
  watch: 'Watch client 1.',
  parameters: { ...parameters, readMode: 'leaderLocal' },
  script,
  pair: ['stale-read-index', 'stale-read-lease'],
  actions: ['kill-leader', 'cut-off', 'write'],
  shownWhen: { after: 'read', figure: 'lastRead', min: 1, max: 1 },
  question:
    'A new leader set x to 2. Client 1 asks the cut-off old leader, which answers from memory. What does client 1 read?',
  answers: [
    {
      text: 'The old value, 1.',
      right: true,
      because:
        'The old leader doesn’t know it’s been replaced. So although the read doesn’t change anything, it can still return a stale value.',
    },
    { text: 'The new value, 2.' },
    { text: 'An error message.' },
  ],
  expects: [
    written,
    { figure: 'lastRead', atMs: untilMs, min: 1, max: 1 },
    { promise: 'linearizable', is: 'broken', byMs: untilMs },
  ],
});

export const staleReadIndex = replicatedQueueScenario('stale-read-index', {
  ...shared,
  title: 'Reading with ReadIndex',
  watch: 'Watch client 1’s request.',
  parameters: { ...parameters, readMode: 'readIndex' },
  script,
  pair: ['stale-read', 'stale-read-lease'],
  actions: ['kill-leader', 'cut-off', 'write'],
  shownWhen: { after: 'read', promise: 'linearizable', is: 'kept' },
  question:
    'A new leader set x to 2. Client 1 asks the cut-off old leader, which checks reads with a quorum. What does client 1 read?',
  answers: [
    { text: 'The new value, 2.' },
    { text: 'The old value, 1.' },
    {
      text: 'Nothing.',
      right: true,
      because:
        'The leader asks the others to confirm that it still leads, but it can’t reach a quorum. So client 1 gets no answer, but it also never gets a wrong one.',
    },
  ],
  expects: [
    written,
    { figure: 'operationsOpen', atMs: untilMs, min: 1, max: 1 },
    { figure: 'operationsOk', atMs: untilMs, min: 2, max: 2 },
    { promise: 'linearizable', is: 'kept' },
  ],
});

export const staleReadLease = replicatedQueueScenario('stale-read-lease', {
  ...shared,
  title: 'Reading under a lease',
  watch: 'Watch client 1’s request.',
  parameters: { ...parameters, readMode: 'lease' },
  script,
  pair: ['stale-read', 'stale-read-index', 'stale-read-lease-drift'],
  actions: ['kill-leader', 'cut-off', 'write'],
  shownWhen: { after: 'read', figure: 'operationsFailed', min: 1 },
  question:
    'A new leader set x to 2. Client 1 asks the cut-off old leader, which needs a lease to answer. What does client 1 read?',
  answers: [
    { text: 'The old value, 1.' },
    {
      text: 'Nothing.',
      right: true,
      because:
        'The lease is shorter than every election timeout, so it runs out before another server can lead. This holds as long as all clocks run at about the same speed.',
    },
    { text: 'The new value, 2.' },
  ],
  expects: [
    written,
    { figure: 'operationsFailed', atMs: untilMs, min: 1, max: 1 },
    { promise: 'linearizable', is: 'kept' },
  ],
});

export const staleReadLeaseDrift = replicatedQueueScenario('stale-read-lease-drift', {
  ...shared,
  title: 'A lease, a slow clock',
  watch: 'Watch client 1’s request.',
  parameters: { ...parameters, readMode: 'lease' },
  script: [...script.slice(0, 2), slowClock, ...script.slice(2)],
  pair: ['stale-read-lease'],
  actions: ['kill-leader', 'cut-off', 'write'],
  shownWhen: { after: 'read', figure: 'lastRead', min: 1, max: 1 },
  question:
    'A new leader set x to 2. Client 1 asks the cut-off old leader, which has a lease and a slow clock. What does client 1 read?',
  answers: [
    {
      text: 'The old value, 1.',
      right: true,
      because:
        'By its own clock hardly any time has passed, so the leader still trusts its lease. Nothing in the protocol checks whether the clocks run equally fast.',
    },
    { text: 'The new value, 2.' },
    { text: 'Nothing at all.' },
  ],
  expects: [
    written,
    { figure: 'lastRead', atMs: untilMs, min: 1, max: 1 },
    { promise: 'linearizable', is: 'broken', byMs: untilMs },
  ],
});
