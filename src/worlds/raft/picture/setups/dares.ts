import { formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { inWords } from '#common/format/inWords.ts';
import { maxOf } from '#common/utils/math.ts';
import { areConnected } from '#engine/simulation/kernel/network.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { Address, EntryOf } from '#engine/simulation/kernel/types.ts';
import {
  type Dare,
  type DareMoment,
  isInStage,
  isInTouch,
  needMore,
  needNo,
  typedConditions,
} from '../../../common/picture/dare.ts';
import type { ReplicatedQueueMetricId } from '../../model/metrics/index.ts';
import { getLeaderStatus } from '../../model/metrics/leaderStatus.ts';
import { canDecide, listMembers } from '../../model/protocol/clusterStatus.ts';
import type { Result } from '../../model/protocol/operations.ts';
import type { RaftView, ReplicatedQueue } from '../../model/types.ts';

type Moment = DareMoment<ReplicatedQueue>;

const { metric, rise, level, count, flag, occurrences, findLast } = typedConditions<
  ReplicatedQueue,
  ReplicatedQueueMetricId
>();

const listServersInTouch = (view: RaftView, address: Address): readonly Address[] =>
  listMembers(view).filter((server) => isInTouch(view, view.process(server)!, address));

const reachesMajority = (view: RaftView, server: Address): boolean =>
  listMembers(view).includes(server) && canDecide(server, view);

const listRunningServers = (view: RaftView): readonly Address[] =>
  listMembers(view).filter((server) => view.process(server)!.status === 'up');

const noticeNoMajority = ({ view }: Moment): string | undefined =>
  listRunningServers(view).some((server) => reachesMajority(view, server))
    ? undefined
    : 'No server reaches a majority, so nothing can commit.';

function noticeClientWithMajority({ view }: Moment): string | undefined {
  const hasMajority = (client: string) =>
    listServersInTouch(view, client).some((server) => reachesMajority(view, server));
  return hasMajority('client-1') && !hasMajority('client-2')
    ? 'Client 1 is on the side with the majority, so it’s client 2 that gets no answers.'
    : undefined;
}

const delay = (minMs: number) =>
  level(`Raise the network delay to at least ${minMs} ms.`, ({ view }) => view.parameters.linkMs, { min: minMs });

/** The leader and the members that it reaches. Without a leader, the most that any server reaches. */
function countWorkingServers({ view }: Moment): number {
  const { leader } = getLeaderStatus(view);
  return maxOf((leader ? [leader] : listRunningServers(view)).map((server) => listServersInTouch(view, server).length));
}

const loseTwo: Dare<ReplicatedQueue> = {
  id: 'lose-two',
  say: 'Kill as many servers as you can without stopping jobs from committing.',
  actions: ['crash', 'pause', 'partition', 'cut'],
  stages: [
    {
      say: 'Get 3 jobs confirmed with only three servers working',
      hint: 'A commit needs a majority of the cluster’s members, so you can kill two of five.',
      countsWhile: 'exactly three servers can work together',
      when: [
        level(
          ({ value }) =>
            value > 3 ? `${value} servers are still working together.` : 'Too few servers can reach each other.',
          countWorkingServers,
          { min: 3, max: 3 },
        ),
        count(needMore('confirmed job'), rise('operationsOk'), { min: 3 }),
      ],
      findNotice: noticeNoMajority,
    },
  ],
  getLesson({ view }) {
    const members = listMembers(view).length;
    return members > 3
      ? `Jobs still committed without ${inWords(members - 3)} of the ${inWords(members)} servers, because the other three are a majority.`
      : 'Jobs still committed, because the cluster has only three members. A removed server doesn’t count towards a majority.';
  },
};

const commits = count(needMore('commit'), rise('commits'), { min: 3 });

function noticeCutOffLeader({ view }: Moment): string | undefined {
  const { leader } = getLeaderStatus(view);
  if (leader === undefined) return undefined;
  const cutOff = listRunningServers(view).filter((server) => !areConnected(view.rules(), server, leader));
  return cutOff.some((server) => view.process(server)!.state === 'leader')
    ? 'You’ve cut off the old leader, and nobody on its side starts an election. Cut off a follower instead.'
    : undefined;
}

const climbingTerm: Dare<ReplicatedQueue> = {
  id: 'climbing-term',
  say: 'Isolate a follower so that its term keeps rising while jobs commit, then stop its term from rising.',
  actions: ['partition', 'cut', 'pre-vote'],
  entryKinds: ['electionStarted'],
  stages: [
    {
      say: 'Keep a leader while a cut-off follower’s term rises by 2',
      hint: 'Set “Network partition” to 3 vs 2 and watch the two servers that have no leader.',
      countsWhile: 'the cluster has a leader',
      when: [
        flag('The cluster needs a leader.', (view) => getLeaderStatus(view).leader !== undefined),
        count(needMore('new term'), rise('highestTerm'), { min: 2 }),
        commits,
      ],
      findNotice: noticeCutOffLeader,
    },
    {
      say: 'Make a server ask for votes without starting a new term',
      hint: 'Leave the network partitioned and switch on “Pre-vote”.',
      when: [
        count(
          'A server has to ask for votes.',
          occurrences(['electionStarted'], () => true),
          { min: 1 },
        ),
        count(
          needNo('a new term'),
          occurrences(['electionStarted'], ({ data }) => !data.isPreVote),
          { max: 0 },
        ),
        commits,
      ],
      forMs: 500,
    },
  ],
  getLesson: () =>
    'Pre-vote stopped the isolated server’s term from rising, but it doesn’t undo the terms that the server had already added.',
};

/** A server that is cut off starts elections too, but those stop nothing. */
const winnableElections = occurrences(['electionStarted'], ({ address }, { view }) => reachesMajority(view, address));

const electionStorm: Dare<ReplicatedQueue> = {
  id: 'election-storm',
  say: 'On a slow network, make endless elections block all commits, then get jobs to commit again.',
  actions: ['timeouts', 'linkMs', 'crash'],
  mainSliderId: 'delay',
  entryKinds: ['electionStarted', 'parameterChanged'],
  stages: [
    {
      say: 'Keep a majority stuck in elections for 400 ms',
      hint: 'Set “Network delay” to 60 ms, pick the shortest “Election timeout” and press “Kill the leader”.',
      // With the usual timeouts, a split vote has fewer.
      when: [
        delay(50),
        count(needMore('election'), winnableElections, { min: 10 }),
        count(needNo('a commit'), rise('commits'), { max: 0 }),
      ],
      forMs: 400,
      findNotice: (moment) => noticeNoMajority(moment) ?? noticeClientWithMajority(moment),
    },
    {
      say: 'End the elections and commit a job on the slow network',
      hint: 'A vote needs a whole round trip, so pick a longer “Election timeout”.',
      when: [
        delay(50),
        count(needNo('an election'), winnableElections, { max: 0 }),
        count(needMore('commit'), rise('commits'), { min: 1 }),
      ],
      forMs: 200,
      findNotice: noticeNoMajority,
    },
  ],
  getLesson: (moment) =>
    isInStage(
      findLast(moment, ['parameterChanged'], ({ data }) => data.name === 'electionTimeoutMaxMs'),
      moment,
    )
      ? 'Candidates gave up before their votes could arrive, so the election timeout has to be longer than a round trip.'
      : 'One election succeeded, but the election timeout is as short as before, so the next failover can fail the same way.',
};

export const electionsDares = [loseTwo, climbingTerm, electionStorm] as const;

const clientUp = flag('Client 1 has to be running.', (view) => view.process('client-1')?.status === 'up');

const oneSide: Dare<ReplicatedQueue> = {
  id: 'one-side',
  say: 'Stop client 1 from getting answers while client 2 still gets them.',
  actions: ['partition', 'cut'],
  stages: [
    {
      say: 'Leave client 1 unanswered for 400 ms, but not client 2',
      hint: 'Use “Network partition” to put client 1 on the smaller side of the network.',
      when: [
        clientUp,
        count(({ window }) => `Leave client 1 unanswered for another ${window!.left}.`, rise('answered:client-1'), {
          max: 0,
        }),
        count(
          ({ missing, window }) => `Client 2 needs ${formatCounted(missing, 'more answer')} within ${window!.length}.`,
          rise('answered:client-2'),
          { min: 4 },
        ),
      ],
      forMs: 400,
      findNotice: (moment) => noticeNoMajority(moment) ?? noticeClientWithMajority(moment),
    },
  ],
  getLesson({ view }) {
    const servers = listServersInTouch(view, 'client-1');
    return servers.length > 0 && !servers.some((server) => reachesMajority(view, server))
      ? 'Client 1’s servers couldn’t reach a majority. To stay consistent during a partition, the minority has to stop answering.'
      : 'The cluster kept working, but it was unavailable to client 1, which didn’t get through to the leader.';
  },
};

const readTime = (bounds: { readonly min?: number; readonly max?: number }) =>
  level(({ value }) => `The latest read took ${formatMs(value)}.`, metric('readLatencyLastMs'), { ...bounds });

const fastReads: Dare<ReplicatedQueue> = {
  id: 'fast-reads',
  say: 'On the slowest network, halve the read time without risking stale reads.',
  actions: ['linkMs', 'reads'],
  mainSliderId: 'delay',
  stages: [
    {
      say: 'Make a read take at least 110 ms',
      hint: 'Set “Network delay” to 30 ms, and leave “Reads from” on “A quorum”.',
      when: [delay(30), readTime({ min: 110 })],
    },
    {
      say: 'For 400 ms, answer reads safely and within 80 ms',
      hint: 'To skip the quorum check on each read, set “Reads from” to “The leader’s lease”.',
      when: [
        delay(30),
        flag('Choose a way to read that can’t be stale.', ({ parameters }) => parameters.readMode !== 'stale'),
        readTime({ max: 80 }),
        count(needMore('answer'), rise('operationsOk'), { min: 8 }),
      ],
      forMs: 400,
    },
  ],
  getLesson: () =>
    'The lease saved a round trip on each read, because the leader trusted its clock instead of asking a quorum.',
};

const CLIENTS = [1, 2] as const;

/** The clients that can't reach the leader, or that read from a server that can't. */
function listCutOffClients({ view }: Moment): readonly number[] {
  const { leader } = getLeaderStatus(view);
  if (leader === undefined) return [];
  const isCutOff = (address: Address) => !areConnected(view.rules(), address, leader);
  return CLIENTS.filter(
    (number) => isCutOff(`client-${number}`) || (view.parameters.readMode === 'stale' && isCutOff(`server-${number}`)),
  );
}

const cutOffClients = level(
  'A client has to be cut off from the leader.',
  (moment) => listCutOffClients(moment).length,
  {
    min: 1,
  },
);

function noticeUnreachableServer({ view }: Moment): string | undefined {
  if (view.parameters.readMode !== 'stale') return undefined;
  const number = CLIENTS.find((client) => {
    const server = view.process(`server-${client}`);
    return server === undefined || !isInTouch(view, server, `client-${client}`);
  });
  return number && `Client ${number} sends its reads to server ${number}, which it can’t reach.`;
}

const cap: Dare<ReplicatedQueue> = {
  id: 'cap',
  say: 'Get answers to the clients on both sides of a partition, then see whether those answers are up to date.',
  actions: ['partition', 'cut', 'reads'],
  stages: [
    {
      say: 'Get answers to both clients while one is cut off',
      hint: 'Set “Network partition” to 2 vs 3 and “Reads from” to “Any server”.',
      countsWhile: 'a client is cut off',
      findNotice: noticeUnreachableServer,
      when: [
        cutOffClients,
        ...CLIENTS.map((number) =>
          count(
            ({ missing }) => `Client ${number} needs ${formatCounted(missing, 'more answer')}.`,
            rise(`answered:client-${number}`),
            { min: 3 },
          ),
        ),
      ],
    },
    {
      say: 'Keep that client cut off until 2 more reads are stale',
      hint: 'Leave “Reads from” on “Any server” and wait. The isolated servers miss every new write.',
      countsWhile: 'a client is cut off',
      when: [cutOffClients, count(needMore('stale read'), rise('staleReads'), { min: 2 })],
    },
  ],
  getLesson: () =>
    'Some reads were stale, because a read on the cut-off side can’t be both available and consistent (CAP). Writes still need a quorum.',
};

export const readsAndWritesDares = [oneSide, fastReads, cap] as const;

const unknown: Dare<ReplicatedQueue> = {
  id: 'unknown',
  say: 'Make the client give up without knowing whether its job arrived.',
  actions: ['drop', 'messageLossProbability', 'delivery'],
  stages: [
    {
      say: 'Make the client give up on an unanswered request',
      hint: 'With “Delivery” set to “At most once”, press “Lose a request” or “Lose a reply”.',
      when: [count('The client hasn’t given up on a request yet.', rise('operationsUnknown'), { min: 1 })],
    },
  ],
  getLesson: () => 'The client got no confirmation, so it can’t tell whether its job was queued or never arrived.',
};

const getPosition = (result: Result | undefined) => (result && 'isDuplicate' in result ? result.position : undefined);

/** The job's position in the log, if the entry is the loss of a client's confirmation. */
const findLostPosition = ({ data: { message } }: EntryOf<ReplicatedQueue, 'messageDropped'>) =>
  message.kind === 'reply' && message.status === 'ok' ? getPosition(message.result) : undefined;

/** The retry was confirmed with the position of the first try, so the job is in the queue once. */
const recognisedRetries = occurrences(['operationReturned'], ({ data: { result, tries } }, moment) => {
  const position = getPosition(result);
  return (
    tries > 1 &&
    position !== undefined &&
    findLast(moment, ['messageDropped'], (entry) => findLostPosition(entry) === position) !== undefined
  );
});

const once: Dare<ReplicatedQueue> = {
  id: 'once',
  say: 'Make a job run twice. Then lose a reply, but make sure that its job is confirmed and runs only once.',
  actions: ['drop', 'delivery', 'keys'],
  mainButtonId: 'lose-reply',
  entryKinds: ['messageDropped', 'operationReturned'],
  stages: [
    {
      say: 'Make a job run twice',
      hint: 'Set “Delivery” to “At least once” and press “Lose a reply”.',
      when: [count('No job has been done twice yet.', rise('jobsDoneTwice'), { min: 1 })],
    },
    {
      say: 'Lose a reply, but get its job queued only once',
      hint: 'Switch on “Idempotency keys” and press “Lose a reply” again.',
      when: [
        count(
          'A reply has to get lost in this step.',
          occurrences(['messageDropped'], (entry) => findLostPosition(entry) !== undefined),
          { min: 1 },
        ),
        count('The cluster has to recognise the retry.', recognisedRetries, { min: 1 }),
      ],
    },
  ],
  getLesson: () =>
    'The cluster recognised the retry. Exactly-once processing is at-least-once delivery plus a receiver that recognises repeats.',
};

const LONG_WAIT_MS = 1_000;

const longAwaitedAnswers = occurrences(
  ['operationReturned'],
  ({ address, atMicros, data: { number, status } }, moment) => {
    const start = findLast(
      moment,
      ['operationInvoked'],
      (entry) => entry.address === address && entry.data.number === number,
    );
    return (
      address === 'client-1' &&
      status === 'ok' &&
      start !== undefined &&
      microsToMs(atMicros - start.atMicros) >= LONG_WAIT_MS
    );
  },
);

function noticeCutOffClient({ view }: Moment): string | undefined {
  const { leader } = getLeaderStatus(view);
  const isCutOff = leader !== undefined && !areConnected(view.rules(), 'client-1', leader);
  return isCutOff ? 'The client is still cut off from the leader.' : undefined;
}

const waitForEver: Dare<ReplicatedQueue> = {
  id: 'wait-for-ever',
  say: 'Make the client retry for a whole second without an answer, then let the answer get through.',
  actions: ['delivery', 'crash', 'pause', 'partition', 'cut'],
  entryKinds: ['operationInvoked', 'operationRetried', 'operationReturned'],
  stages: [
    {
      say: 'Make the client retry for 1 s without an answer',
      hint: 'Set “Delivery” to “Exactly once (session)” and kill two of the three servers.',
      when: [
        clientUp,
        count(
          'Client 1 has to retry a request.',
          occurrences(['operationRetried'], ({ address }) => address === 'client-1'),
          { min: 1 },
        ),
        level(({ value }) => `The current wait is ${formatMs(value)}.`, metric('clientWaitMs'), { min: LONG_WAIT_MS }),
      ],
    },
    {
      say: 'Let the waiting client get its answer',
      hint: 'An answer needs a majority, so restart a crashed server, or repair whatever else you broke.',
      when: [count('The client has to get its answer after the wait.', longAwaitedAnswers, { min: 1 })],
      findNotice: (moment) => noticeNoMajority(moment) ?? noticeCutOffClient(moment),
    },
  ],
  getLesson: () =>
    'The client kept waiting until an answer got through, because a client that has to know the outcome can’t give up.',
};

export const exactlyOnceDares = [unknown, once, waitForEver] as const;
