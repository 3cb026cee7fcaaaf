import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { listEntries } from '../../../../../common/programs/levelHelpers.ts';
import type { RaftRun } from '../../../../model/types.ts';
import {
  type Call,
  type Cluster,
  findLastCall,
  getClusterAt,
  getClusterAtTime,
  getMajority,
  getSentTerm,
  isAppend,
  isYes,
  listCallsBetween,
  sets,
} from '../history.ts';
import { agreeOnLeader, hasNewerLog } from '../state.ts';
import { type Election, getTally, type Leader, listElections, listLeaders, type StalledElection } from './elections.ts';
import {
  hasForcedElection,
  hasTimingFault,
  LEVEL_PATIENCE,
  listStablePeriods,
  PATIENCE_MICROS,
  type Patience,
  type Period,
  RECOVERY_MICROS,
} from './stablePeriods.ts';

/* Whether a stable majority gets a leader and keeps it. */

/** A follower's timer may run out before a new leader's first heartbeat, and a forced election may start with a pre-vote. */
const HANDOVER_MICROS = 1_000_000;

export type NoLeader = {
  readonly kind: 'noLeader';
  readonly atMicros: Micros;
  readonly period: Period;
  readonly cause:
    | StalledElection
    | {
        readonly kind: 'otherTerm';
        readonly leader: Leader;
        readonly server: Address;
        readonly term: number;
        readonly lastHeard: Call | undefined;
      }
    | { readonly kind: 'shortLived'; readonly leaders: readonly Leader[] }
    | {
        readonly kind: 'neverAsked';
        readonly server: Address;
        readonly timer: 'fired' | 'running' | 'off';
        readonly timerCalls: readonly Call[];
      }
    | {
        readonly kind: 'splitVotes' | 'lostElections';
        readonly count: number;
        readonly mostVotes: number;
        /** The election that the report shows. */
        readonly last: Election;
        readonly resets: readonly Call[];
      };
};

export type DeposedLeader = {
  readonly atMicros: Micros;
  readonly leader: Leader;
  readonly candidate: Address;
  readonly term: number;
  readonly start: Call | undefined;
  readonly reset: Call | undefined;
  /** The last appendEntries that reached the candidate from this leader. */
  readonly heartbeat: Call | undefined;
  /** The candidate's reply to that heartbeat, if it was a refusal. */
  readonly refusal: Call | undefined;
};

const hasAgreedLeader = (cluster: Cluster, { servers }: Period): boolean =>
  agreeOnLeader(servers.map((server) => cluster[server]!.state));

const findLeader = (run: RaftRun, cluster: Cluster, { servers }: Period): Leader | undefined =>
  listLeaders(run).find(({ server, term }) => {
    const { role, currentTerm } = cluster[server]!.state;
    return servers.includes(server) && role === 'leader' && currentTerm === term;
  });

const listTimerCalls = (run: RaftRun, server: Address, untilMicros: Micros): readonly Call[] =>
  listCallsBetween(run, 0, untilMicros).filter((call) => call.server === server && call.name.startsWith('timer.'));

function explainSilence(run: RaftRun, server: Address, { fromMicros, toMicros }: Period): NoLeader['cause'] {
  const timerCalls = listTimerCalls(run, server, toMicros);
  const last = timerCalls.at(-1);
  const isRunning = last?.name === 'timer.reset' && last.atMicros + msToMicros(Number(last.args[0])) > toMicros;
  if (!isRunning) return { kind: 'neverAsked', server, timer: 'off', timerCalls };
  const hasFired = listEntries(run, 'timerFired').some(
    ({ address, atMicros, data }) =>
      address === server && data.name === 'election' && atMicros > fromMicros && atMicros <= toMicros,
  );
  return { kind: 'neverAsked', server, timer: hasFired ? 'fired' : 'running', timerCalls };
}

const isRefusalByFreeVoter = (reply: Call): boolean =>
  !isYes(reply) && reply.before.votedFor === null && reply.before.currentTerm <= getSentTerm(reply.request!);

/** A server leads at the end of the period, but another is in a different term. */
function findTermMismatch(run: RaftRun, cluster: Cluster, period: Period): NoLeader['cause'] | undefined {
  const leader = findLeader(run, cluster, period);
  const server = leader && period.servers.find((other) => cluster[other]!.state.currentTerm !== leader.term);
  if (!leader || !server) return undefined;
  const lastHeard = listCallsBetween(run, 0, period.toMicros).findLast(
    (call) => call.server === server && call.request?.server === leader.server,
  );
  return { kind: 'otherTerm', leader, server, term: cluster[server]!.state.currentTerm, lastHeard };
}

/** Whether each server that refused its vote had given it to a rival in the same term. */
function isSplitVote({ candidate, term, replies }: Election, all: readonly Election[]): boolean {
  const rivals = all.filter((other) => other.term === term && other.candidate !== candidate);
  const votedForRival = ({ before }: Call) => rivals.some((rival) => rival.candidate === before.votedFor);
  const refusals = replies.filter((reply) => !isYes(reply));
  return refusals.length > 0 && refusals.every(votedForRival);
}

/** Asks in turn: did a server win, did a candidate stall, did the servers stop trying, and why did the candidates lose? */
function explainNoLeader(run: RaftRun, period: Period): NoLeader['cause'] {
  const { fromMicros, toMicros, servers } = period;
  const isInPeriod = ({ server, atMicros }: Call) =>
    servers.includes(server) && atMicros >= fromMicros && atMicros <= toMicros;
  const cluster = getClusterAtTime(run, toMicros);
  const mismatch = findTermMismatch(run, cluster, period);
  if (mismatch !== undefined) return mismatch;
  const leaders = listLeaders(run).filter(({ call }) => isInPeriod(call));
  if (leaders.length > 0) return { kind: 'shortLived', leaders };

  const elections = listElections(run).filter(({ requests }) => isInPeriod(requests[0]!));
  const tallies = elections.map((election) => getTally(run, election, toMicros));
  const won = tallies.find(({ votes }) => votes.length + 1 >= getMajority(run));
  if (won !== undefined) return { kind: 'unusedMajority', ...won };
  const blocked = tallies.find(({ unasked, unanswered }) => unasked.length > 0 && unanswered.length > 0);
  if (blocked !== undefined) return { kind: 'unaskedPeers', ...blocked };

  // Early elections don't show that a server keeps trying.
  const halfwayMicros = (fromMicros + toMicros) / 2;
  const lateElections = elections.filter(({ requests }) => requests[0]!.atMicros > halfwayMicros);
  const silentServer = servers.find((server) => !lateElections.some(({ candidate }) => candidate === server));
  const hasNewestLog = ({ candidate }: Election) =>
    !servers.some((other) => hasNewerLog(cluster[other]!.state, cluster[candidate]!.state));
  if (silentServer !== undefined && !lateElections.some(hasNewestLog))
    return explainSilence(run, silentServer, { ...period, fromMicros: halfwayMicros });

  // A refusal by a server that was free to vote says more than a tie, which can be chance.
  const answered = elections
    .filter(hasNewestLog)
    .filter(({ replies }) => replies.length > 0 && replies.every(isInPeriod));
  const last =
    answered.findLast(({ replies }) => replies.some(isRefusalByFreeVoter)) ?? answered.at(-1) ?? elections.at(-1)!;
  return {
    kind: isSplitVote(last, elections) ? 'splitVotes' : 'lostElections',
    count: elections.length,
    mostVotes: Math.max(...tallies.map(({ votes }) => votes.length + 1)),
    last,
    resets: servers.flatMap((other) => listTimerCalls(run, other, toMicros).slice(-1)),
  };
}

function toNoLeader(run: RaftRun, { servers, fromMicros }: Period, patienceMicros: Micros): NoLeader {
  const period = { servers, fromMicros, toMicros: fromMicros + patienceMicros };
  return { kind: 'noLeader', atMicros: period.toMicros, period, cause: explainNoLeader(run, period) };
}

const isLong = ({ fromMicros, toMicros }: Period): boolean => toMicros - fromMicros >= PATIENCE_MICROS;

/** Nobody is ever elected. Unlike `findNoLeader`, it doesn't need the servers to agree on the term. */
export function findNoWinner(run: RaftRun): NoLeader | undefined {
  const period = listStablePeriods(run).find(isLong);
  return period && listEntries(run, 'leaderElected').length === 0
    ? toNoLeader(run, period, PATIENCE_MICROS)
    : undefined;
}

/** The first stretch that outlasts the patience without an agreed leader. Only a call can change the cluster's state. */
export function findNoLeader(
  run: RaftRun,
  { micros: patienceMicros, listPeriods }: Patience = LEVEL_PATIENCE,
): NoLeader | undefined {
  for (const period of listPeriods(run).filter(isLong)) {
    let { fromMicros } = period;
    let cluster = getClusterAtTime(run, fromMicros);
    const end = { atMicros: period.toMicros, cluster };
    for (const next of [...listCallsBetween(run, fromMicros, period.toMicros), end]) {
      if (hasAgreedLeader(cluster, period)) fromMicros = next.atMicros;
      if (next.atMicros - fromMicros >= patienceMicros)
        return toNoLeader(run, { ...period, fromMicros }, patienceMicros);
      cluster = next.cluster;
    }
  }
  return undefined;
}

/** When the period's servers first agree on a leader after it. */
export const findAgreementMicros = (run: RaftRun, period: Period): Micros | undefined =>
  listCallsBetween(run, period.toMicros, run.end.nowMicros).find(({ cluster }) => hasAgreedLeader(cluster, period))
    ?.atMicros;

/** The first election that starts although a stable majority has an established leader. */
export function findDeposedLeader(run: RaftRun): DeposedLeader | undefined {
  for (const { id, address: candidate, atMicros, causeId, data } of listEntries(run, 'electionStarted')) {
    const period = listStablePeriods(run).find(
      ({ fromMicros, toMicros }) => fromMicros <= atMicros && atMicros < toMicros,
    );
    if (!period?.servers.includes(candidate)) continue;
    if (period.fromMicros > 0 && atMicros < period.fromMicros + RECOVERY_MICROS) continue;
    const cluster = getClusterAt(run, causeId);
    const leader = hasAgreedLeader(cluster, period) ? findLeader(run, cluster, period) : undefined;
    const handover = { ...period, fromMicros: atMicros - HANDOVER_MICROS, toMicros: atMicros };
    if (leader === undefined || leader.atMicros > handover.fromMicros) continue;
    if (hasForcedElection(run, handover) || hasTimingFault(run, handover)) continue;
    const isHeartbeat = (call: Call) =>
      isAppend(call) &&
      call.sent!.to === candidate &&
      getSentTerm(call) === leader.term &&
      (call.deliveryId ?? Infinity) < causeId;
    const heartbeat = findLastCall(run, causeId, isHeartbeat);
    return {
      atMicros,
      leader,
      candidate,
      term: data.term,
      start: findLastCall(run, id, (call) => call.eventId === causeId && sets(call, 'currentTerm')),
      reset: findLastCall(run, causeId, ({ server, name }) => server === candidate && name === 'timer.reset'),
      heartbeat,
      refusal: heartbeat && findLastCall(run, causeId, (call) => call.request === heartbeat && !isYes(call)),
    };
  }
  return undefined;
}
