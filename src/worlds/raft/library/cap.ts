import type { Params } from '../model/parameters.ts';
import { type RaftPreset, replicatedQueueScenario } from './define.ts';
import { ELECTION_DELAY_MS, smallSide, WIDE_ELECTION_TIMEOUTS } from './partition32.ts';

const cutAtMs = 700;
const healAtMs = 1_300;

const parameters = {
  ...WIDE_ELECTION_TIMEOUTS,
  clients: 2,
  workload: 'readsAndWrites',
  operationIntervalMs: 40,
  operationsOpenMost: 2,
  clientTimeoutMs: 100,
  delivery: 'atMostOnce',
  readMode: 'readIndex',
} satisfies Partial<Params>;

const shared: Pick<RaftPreset, 'script' | 'headline' | 'stops' | 'untilMs'> = {
  script: [
    { atMs: cutAtMs, do: 'partition', sides: [smallSide, ['rest']] },
    { atMs: cutAtMs + ELECTION_DELAY_MS, do: 'elect', target: 'server-2' },
    { atMs: healAtMs, do: 'heal' },
  ],
  untilMs: 1_700,
  stops: [{ when: { atMs: healAtMs - 20 }, why: 'The network is about to heal. Compare the requests on both sides.' }],
  headline: 'available',
};

export const capConsistent = replicatedQueueScenario('cap-consistent', {
  ...shared,
  title: 'Partition: refuse',
  watch: 'Watch the clients on both sides.',
  parameters,
  pair: ['cap-stale', 'cap-wait'],
  shownWhen: { after: 'partition', figure: 'smallSideUnavailableMs', min: 500 },
  question: 'A partition splits five servers into three and two. What do clients on the larger side get?',
  answers: [
    {
      text: 'Normal answers, after a delay.',
      right: true,
      because:
        'Three of five servers are a quorum, so they elect a new leader and carry on. The other two can’t be sure their data is current, so they don’t answer at all.',
    },
    { text: 'Errors until the partition heals.' },
    { text: 'Answers that may be stale.' },
  ],
  expects: [
    { figure: 'bigSideUnavailableMs', atMs: healAtMs, max: 350 },
    { figure: 'smallSideUnavailableMs', atMs: healAtMs, min: 500 },
    { promise: 'linearizable', is: 'kept' },
  ],
});

const staleReadsQuestion: Pick<RaftPreset, 'question' | 'answers'> = {
  question: 'During a partition, any server may answer from its own copy. What do clients on the minority side get?',
  answers: [
    { text: 'The same values as everyone else.' },
    {
      text: 'Stale reads, and no writes.',
      right: true,
      because:
        'A server that doesn’t ask the others can always answer a read, but it can’t know what it has missed. Writes still need a quorum.',
    },
    { text: 'No answers at all.' },
  ],
};

export const capStale = replicatedQueueScenario('cap-stale', {
  ...shared,
  title: 'Partition: answer anyway',
  watch: 'Watch the clients on both sides.',
  parameters: { ...parameters, readMode: 'stale' },
  pair: ['cap-consistent'],
  // By then the majority side has confirmed new values, and the network is still split.
  shownWhen: { after: 'partition', figure: 'operationsUnknown', min: 9 },
  ...staleReadsQuestion,
  expects: [
    { figure: 'smallSideUnavailableMs', atMs: healAtMs, max: 300 },
    { figure: 'operationsUnknown', atMs: healAtMs, min: 2 },
    { promise: 'linearizable', is: 'broken', byMs: 1_700 },
  ],
});

/** As `cap-stale`, with one read and one write on each side, for a workshop. */
export const capTwoSides = replicatedQueueScenario('cap-two-sides', {
  title: 'Partition: both sides',
  watch: 'Watch the clients on both sides.',
  parameters: {
    ...WIDE_ELECTION_TIMEOUTS,
    clients: 2,
    workload: 'nothing',
    delivery: 'atMostOnce',
    clientTimeoutMs: 250,
    checkQuorum: false,
    readMode: 'stale',
  },
  script: [
    { atMs: 300, do: 'write', client: 'client-1', key: 'x', value: 1 },
    { atMs: 650, do: 'partition', sides: [smallSide, ['rest']] },
    { atMs: 650 + ELECTION_DELAY_MS, do: 'elect', target: 'server-2' },
    { atMs: 900, do: 'write', client: 'client-2', key: 'x', value: 2 },
    { atMs: 1_020, do: 'read', client: 'client-2', key: 'x', at: 'server-3' },
    { atMs: 1_080, do: 'read', client: 'client-1', key: 'x', at: 'server-5' },
    { atMs: 1_140, do: 'write', client: 'client-1', key: 'x', value: 3 },
  ],
  headline: 'reads',
  shownWhen: { figure: 'operationsUnknown', min: 1 },
  ...staleReadsQuestion,
  expects: [
    { figure: 'lastRead', atMs: 1_075, min: 2, max: 2 },
    { figure: 'lastRead', atMs: 1_600, min: 1, max: 1 },
    { figure: 'lastWrite', atMs: 1_600, min: 2, max: 2 },
    { figure: 'operationsUnknown', atMs: 1_600, min: 1, max: 1 },
    { promise: 'linearizable', is: 'broken', byMs: 1_600 },
  ],
});

export const capWait = replicatedQueueScenario('cap-wait', {
  ...shared,
  title: 'Partition: keep retrying',
  watch: 'Watch the clients on both sides.',
  parameters: { ...parameters, delivery: 'exactlyOnce' },
  pair: ['cap-consistent'],
  // The wait outlasts the partition by an election. By this count, both clients have had their late answers.
  shownWhen: { after: 'heal', figure: 'operationsOk', min: 37 },
  question: 'Clients on a partition’s minority side retry until they get an answer. What do they get?',
  answers: [
    { text: 'Errors, one after another.' },
    { text: 'Stale answers, but quickly.' },
    {
      text: 'Correct answers, late.',
      right: true,
      because:
        'Nothing is lost and nothing is wrong, but the answers come only when the partition heals. For someone who is waiting, that is the same as an outage.',
    },
  ],
  expects: [
    { figure: 'smallSideUnavailableMs', atMs: healAtMs, min: 500 },
    { figure: 'operationsUnknown', atMs: 1_700, max: 0 },
    { promise: 'linearizable', is: 'kept' },
    { promise: 'exactlyOnceInSession', is: 'kept' },
  ],
});
