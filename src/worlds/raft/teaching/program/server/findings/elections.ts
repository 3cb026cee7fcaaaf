import { cacheByRun } from '#engine/failures/cacheByRun.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { listEntries } from '../../../../../common/programs/levelHelpers.ts';
import { listServers } from '../../../../model/protocol/index.ts';
import type { RaftRun } from '../../../../model/types.ts';
import {
  type Call,
  findLastCall,
  getClusterAt,
  getEntryMicros,
  getMajority,
  getSentTerm,
  getStateAfter,
  isAppend,
  isYes,
  listCalls,
  listCallsBetween,
  listRepliesTo,
  sets,
  wasReturned,
} from '../history.ts';
import { hasTimingFault } from './stablePeriods.ts';

/* Who asked for votes, who got them, and who led. Only delivered votes count, whatever a program says of itself. */

/** How long a candidate may take to act on its votes, because a program may count them only as often as it sends heartbeats. */
const COUNTING_MICROS = 1_000_000;

export type Election = {
  readonly candidate: Address;
  readonly term: number;
  readonly requests: Call[];
  readonly replies: Call[];
};

export type Leader = Pick<Call, 'server' | 'entryId' | 'atMicros'> & {
  readonly term: number;
  /** The call with which it began to lead that term. */
  readonly call: Call;
  /** One for each peer whose vote had arrived by then. */
  readonly votes: readonly Call[];
};

/**
 * A server leads without a majority. It sent appendEntries in another role (`notLeader`),
 * took its role into a new term (`keptRole`), held no election (`neverAsked`),
 * got a vote for an earlier term (`staleVote`), took over on a reply from outside this election (`otherReply`),
 * or else miscounted this term's replies (`counted`).
 */
export type FewVotes = {
  readonly kind: 'fewVotes';
  readonly atMicros: Micros;
  readonly leader: Leader;
  readonly majority: number;
  /** The reply that it was handling when it became leader. */
  readonly decidingReply: Call | undefined;
  readonly cause:
    | { readonly kind: 'keptRole' | 'neverAsked' }
    | { readonly kind: 'notLeader'; readonly stepDown: Call | undefined }
    | { readonly kind: 'staleVote'; readonly vote: Call }
    | { readonly kind: 'otherReply'; readonly reply: Call }
    | {
        readonly kind: 'counted';
        readonly request: Call;
        readonly replies: readonly Call[];
        /** The pre-votes for this election from peers whose votes hadn't arrived. If some came late, only those. */
        readonly preVotes: readonly Call[];
        /** It may have added this term's votes to those of its earlier elections. */
        readonly hadEarlierVotes: boolean;
        /** The peers that had stopped answering it before this election. */
        readonly silentPeers: readonly Address[];
      };
};

export type DoubleVote = {
  readonly kind: 'doubleVote';
  readonly voter: Address;
  /** A candidate's vote for itself is shown by its first request. */
  readonly votes: readonly [Call, Call];
  /** The crash or the assignment that erased the first vote. */
  readonly erasure: Call | undefined;
  /** The first vote was stored in `votedFor`. */
  readonly wasRecorded: boolean;
};

export type TwoLeaders = {
  readonly kind: 'twoLeaders';
  readonly atMicros: Micros;
  readonly first: Leader;
  readonly second: Leader;
  readonly cause: FewVotes | DoubleVote;
};

/** A candidate has a majority but doesn't lead, or hasn't asked all peers. */
export type StalledElection = {
  readonly kind: 'unusedMajority' | 'unaskedPeers';
  readonly atMicros: Micros;
  readonly election: Election;
  readonly votes: readonly Call[];
  readonly unanswered: readonly Call[];
  readonly unasked: readonly Address[];
  /** The call that ended the election, if it's over. */
  readonly end: Call | undefined;
};

const indexElections = cacheByRun((run: RaftRun): ReadonlyMap<string, Election> => {
  const elections = new Map<string, Election>();
  for (const call of listCalls(run)) {
    const request = call.request ?? call;
    if (request.name !== 'rpc.requestVote') continue;
    const term = getSentTerm(request);
    const key = `${request.server} ${term}`;
    const election = elections.get(key) ?? { candidate: request.server, term, requests: [], replies: [] };
    election[call === request ? 'requests' : 'replies'].push(call);
    elections.set(key, election);
  }
  return elections;
});

export const listElections = (run: RaftRun): readonly Election[] => [...indexElections(run).values()];

const findElection = (run: RaftRun, { server, term }: Pick<Leader, 'server' | 'term'>): Election | undefined =>
  indexElections(run).get(`${server} ${term}`);

/** The first vote of each peer, in the order of arrival. */
const selectVotes = (replies: readonly Call[]): readonly Call[] =>
  replies
    .filter(isYes)
    .sort((a, b) => a.deliveryId! - b.deliveryId!)
    .filter((vote, index, votes) => index === votes.findIndex(({ server }) => server === vote.server));

/** A server leads once it says so, or sends appendEntries. */
export const listLeaders = cacheByRun((run: RaftRun): readonly Leader[] => {
  const leaders = new Map<string, Leader>();
  function add(call: Call, term: number): void {
    const { server, entryId, atMicros } = call;
    const known = leaders.get(`${server} ${term}`);
    if (known !== undefined && known.atMicros <= atMicros) return;
    const replies = findElection(run, { server, term })?.replies ?? [];
    const votes = selectVotes(replies.filter(({ deliveryId = Infinity }) => deliveryId < entryId));
    leaders.set(`${server} ${term}`, { server, entryId, atMicros, term, call, votes });
  }
  for (const { id, address, data } of listEntries(run, 'leaderElected')) {
    const isPromotion = (call: Call) => call.server === address && (sets(call, 'role') || sets(call, 'currentTerm'));
    add(findLastCall(run, id, isPromotion)!, data.term);
  }
  for (const call of listCalls(run).filter(isAppend)) add(call, getSentTerm(call));
  return [...leaders.values()].sort((a, b) => a.entryId - b.entryId);
});

export const listVoters = ({ server, votes }: Leader): readonly Address[] =>
  [server, ...votes.map((vote) => vote.server)].sort();

/** The call with which a server last gave up leading, unless it has restarted since. */
function findStepDown(run: RaftRun, { server, entryId }: Call): Call | undefined {
  const last = findLastCall(
    run,
    entryId,
    (call) => call.server === server && (call.name === 'crash' || call.before.role === 'leader'),
  );
  return last?.name === 'crash' ? undefined : last;
}

/** A winner may send its first heartbeats just before it sets its role. */
function isSentByLeader(run: RaftRun, request: Call): boolean {
  const endOfHandler = findLastCall(run, Infinity, ({ eventId }) => eventId === request.eventId)!;
  return request.before.role === 'leader' || getStateAfter(endOfHandler).role === 'leader';
}

/** The peers that hadn't answered the server's last request to them before this one's election began. */
function listSilentPeers(run: RaftRun, { server, entryId }: Call): readonly Address[] {
  const answered = new Set(listRepliesTo(run, server, entryId).map(({ request }) => request));
  return listServers(run.end).filter((peer) => {
    const isRequestToPeer = (call: Call) => call.server === server && call.name !== 'reply' && call.sent?.to === peer;
    const last = findLastCall(run, entryId - 1, isRequestToPeer);
    return last !== undefined && !answered.has(last);
  });
}

function explainFewVotes(run: RaftRun, leader: Leader, decidingReply: Call | undefined): FewVotes['cause'] {
  const { server, term, entryId, call } = leader;
  if (isAppend(call) && !isSentByLeader(run, call)) return { kind: 'notLeader', stepDown: findStepDown(run, call) };
  const stateBeforeHandler = getClusterAt(run, call.eventId)[server]!.state;
  if (stateBeforeHandler.role === 'leader' && sets(call, 'currentTerm')) return { kind: 'keptRole' };
  const termStartId =
    findLastCall(run, entryId, (other) => other.server === server && sets(other, 'currentTerm'))?.eventId ?? 0;
  const received = listRepliesTo(run, server, entryId);
  const replies = received.filter(
    ({ request, deliveryId }) => request!.name === 'rpc.requestVote' && deliveryId! >= termStartId,
  );
  const staleVotes = replies.filter((reply) => isYes(reply) && getSentTerm(reply.request!) < term);
  if (decidingReply !== undefined && !findElection(run, leader)?.replies.includes(decidingReply))
    return staleVotes.includes(decidingReply)
      ? { kind: 'staleVote', vote: decidingReply }
      : { kind: 'otherReply', reply: decidingReply };
  const vote = staleVotes.findLast(wasReturned);
  if (vote !== undefined && call.before.role !== 'leader') return { kind: 'staleVote', vote };
  const request = findElection(run, leader)?.requests[0];
  if (request === undefined || request.entryId > entryId) return { kind: 'neverAsked' };
  const preVotes = selectVotes(
    received.filter(({ request }) => request!.name === 'rpc.preVote' && request!.before.currentTerm === term - 1),
  ).filter((preVote) => wasReturned(preVote) && !listVoters(leader).includes(preVote.server));
  const isLate = (reply: Call) => reply.deliveryId! > request.entryId;
  const latePreVotes = preVotes.filter(isLate);
  const answeringPeers = received.filter(isLate).map((reply) => reply.server);
  return {
    kind: 'counted',
    request,
    replies: replies.filter((reply) => getSentTerm(reply.request!) === term),
    preVotes: latePreVotes.length > 0 ? latePreVotes : preVotes,
    hadEarlierVotes: listElections(run)
      .filter((election) => election.candidate === server && election.term < term)
      .some(({ replies }) => replies.some((reply) => isYes(reply) && (reply.deliveryId ?? Infinity) < entryId)),
    silentPeers: listSilentPeers(run, request).filter((peer) => !answeringPeers.includes(peer)),
  };
}

function findFewVotes(run: RaftRun, leaders: readonly Leader[]): FewVotes | undefined {
  const majority = getMajority(run);
  const leader = leaders.find(({ votes }) => votes.length + 1 < majority);
  if (leader === undefined) return undefined;
  const { trigger, before } = leader.call;
  const decidingReply = trigger?.request && before.role !== 'leader' ? trigger : undefined;
  const cause = explainFewVotes(run, leader, decidingReply);
  return { kind: 'fewVotes', atMicros: leader.atMicros, leader, majority, decidingReply, cause };
}

export const findUnelectedLeader = (run: RaftRun): FewVotes | undefined => findFewVotes(run, listLeaders(run));

/** Both leaders have a majority, so they share a voter. */
function explainDoubleVote(run: RaftRun, first: Leader, second: Leader): DoubleVote {
  const voter = listVoters(first).find((server) => listVoters(second).includes(server))!;
  const getVote = (leader: Leader) =>
    leader.votes.find(({ server }) => server === voter) ?? findElection(run, leader)!.requests[0]!;
  const [a, b] = [getVote(first), getVote(second)];
  const [earlier, later] = a.entryId <= b.entryId ? [a, b] : [b, a];
  const choice = earlier.request?.server ?? voter;
  const endOfHandler = findLastCall(run, later.entryId, ({ eventId }) => eventId === earlier.eventId)!;
  const wasRecorded = getStateAfter(endOfHandler).votedFor === choice;
  const erasure = listCalls(run)
    .filter(({ server, entryId }) => server === voter && entryId > earlier.entryId && entryId < later.entryId)
    .find((call) =>
      call.name === 'crash' ? getStateAfter(call).votedFor !== choice : getStateAfter(call).votedFor === null,
    );
  return { kind: 'doubleVote', voter, votes: [earlier, later], erasure, wasRecorded };
}

export function findTwoLeaders(run: RaftRun): TwoLeaders | undefined {
  const leadersByTerm = new Map<number, Leader>();
  for (const second of listLeaders(run)) {
    const first = leadersByTerm.get(second.term);
    leadersByTerm.set(second.term, second);
    if (first === undefined) continue;
    const cause = findFewVotes(run, [second, first]) ?? explainDoubleVote(run, first, second);
    // The picture shows only one leader then. `findUnelectedLeader` reports the other server.
    if (cause.kind === 'fewVotes' && cause.cause.kind === 'notLeader') continue;
    return { kind: 'twoLeaders', atMicros: second.atMicros, first, second, cause };
  }
  return undefined;
}

/** The first call by `untilMicros` with which the candidate won, stepped down, crashed or left the term. */
function findEnd(run: RaftRun, { candidate, term, requests }: Election, untilMicros: Micros): Call | undefined {
  const start = requests[0]!;
  return listCallsBetween(run, start.atMicros, untilMicros).find((call) => {
    if (call.server !== candidate || call.entryId < start.entryId) return false;
    const { role, currentTerm } = getStateAfter(call);
    return call.name === 'crash' || currentTerm > term || (sets(call, 'role') && role !== 'candidate');
  });
}

const listReturnedVotes = ({ replies }: Election): readonly Call[] => selectVotes(replies.filter(wasReturned));

/** How an election stood at `untilMicros`, or at its end if that came first. */
export function getTally(run: RaftRun, election: Election, untilMicros: Micros): Omit<StalledElection, 'kind'> {
  const end = findEnd(run, election, untilMicros);
  const atMicros = end?.atMicros ?? untilMicros;
  const requests = election.requests.filter((request) => request.atMicros <= atMicros);
  const asked = [election.candidate, ...requests.map(({ sent }) => sent!.to)];
  return {
    atMicros,
    election,
    end,
    votes: listReturnedVotes(election).filter(({ deliveryId }) => getEntryMicros(run, deliveryId) <= atMicros),
    unanswered: requests.filter(({ endId }) => getEntryMicros(run, endId) > atMicros),
    unasked: listServers(run.end).filter((server) => !asked.includes(server)),
  };
}

/** The tally once the candidate has had time to act on what it knew at `fromMicros`, unless the election is over. */
function findOpenTally(run: RaftRun, election: Election, fromMicros: Micros) {
  const toMicros = fromMicros + COUNTING_MICROS;
  if (toMicros > run.end.nowMicros || findEnd(run, election, toMicros) !== undefined) return undefined;
  if (hasTimingFault(run, { servers: [election.candidate], fromMicros, toMicros })) return undefined;
  return getTally(run, election, toMicros);
}

export function findStalledElection(run: RaftRun): StalledElection | undefined {
  const neededVotes = getMajority(run) - 1;
  for (const election of listElections(run)) {
    const start = election.requests[0]!;
    if (start.before.role === 'leader') continue;
    const decidingVote = listReturnedVotes(election)[neededVotes - 1];
    const decided = decidingVote && findOpenTally(run, election, getEntryMicros(run, decidingVote.deliveryId));
    if (decided !== undefined) return { kind: 'unusedMajority', ...decided };
    const begun = findOpenTally(run, election, start.atMicros);
    if (begun === undefined || begun.unasked.length === 0) continue;
    // A program may back off from a silent peer, or keep only one request to it in flight.
    const silentPeers = listSilentPeers(run, start);
    if (begun.unasked.some((peer) => !silentPeers.includes(peer))) return { kind: 'unaskedPeers', ...begun };
  }
  return undefined;
}
