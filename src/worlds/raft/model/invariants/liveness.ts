import { formatExactMs } from '#common/format/duration.ts';
import { formatList } from '#common/utils/text.ts';
import type { Checker, Verdict, VerdictContext } from '#engine/simulation/invariants/checker.ts';
import { maxPlausibleStreak } from '#engine/simulation/invariants/probability.ts';
import { compareAddresses } from '#engine/simulation/kernel/addresses.ts';
import { readElapsed, TRUE_RATE_PPM } from '#engine/simulation/kernel/processClock.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { getMajoritySize, isFollowed, isVoter, listLeaders, quorumValue } from '../protocol/index.ts';
import type { RaftEntryKind, RaftTraceEntry, RaftView, ReplicatedQueue } from '../types.ts';
import { formatServerName, formatServerNameCapitalized, type Violation } from './history.ts';
import { findConnectedMajority } from './majorities.ts';

/*
 * Liveness properties. No protocol can guarantee them in every situation (Fischer, Lynch and Paterson, 1985), so each
 * has a time limit, and defines which faults suspend it.
 */

/** Faults and repairs. Each one restarts the time limit. */
const DISTURBANCES: readonly RaftEntryKind[] = [
  'started',
  'crashed',
  'restarted',
  'paused',
  'resumed',
  'skewed',
  'slowed',
  'diskWiped',
  'parameterChanged',
  'partitioned',
  'healed',
  'linkCut',
  'linkMended',
  'linkSlowed',
  'commanded',
  'commandGiven',
];

/**
 * A pause or slowdown can end without a command. The server could not vote until then, so the deadline is not checked
 * at these entries.
 */
const AUTOMATIC_RECOVERY_KINDS: readonly RaftEntryKind[] = ['resumed', 'slowed'];

/** The time limit for electing a leader, in maximum election timeouts. It leaves room for split votes. */
const LEADER_WITHIN_TIMEOUTS = 10;

/** The assumed probability of a split vote when every message arrives. */
const SPLIT_PROBABILITY = 0.25;

type LeaderWithinState = {
  /** The time of the last fault or repair. */
  readonly quietSinceMicros: Micros;
  /** Since when no leader has had a majority; undefined while one does. */
  readonly leaderlessSinceMicros: Micros | undefined;
  /** The last entry that changed this state. */
  readonly entryId: number;
  readonly broken: Violation | undefined;
  /** The latest membership change that is not committed yet, and the latest that is. */
  readonly proposed?: MembershipChange | undefined;
  readonly committed?: MembershipChange | undefined;
};

type MembershipChange = RaftTraceEntry<'configurationChanged'>['data'];

function trackCommit(
  state: LeaderWithinState,
  { address, data }: RaftTraceEntry<'committed'>,
  view: RaftView,
): LeaderWithinState {
  const { proposed } = state;
  if (proposed === undefined || data.to < proposed.index) return state;
  // Another leader may have committed something else in its place.
  const isKept = (getProcess(view, 'server', address)?.data?.configurationIndex ?? 0) >= proposed.index;
  return { ...state, proposed: undefined, committed: isKept ? proposed : state.committed };
}

/** While a majority is up and connected, and nothing else fails, it must soon have a leader. */
export const leaderWithin: Checker<LeaderWithinState, ReplicatedQueue> = {
  id: 'leaderWithin',
  title: 'A new leader in time',
  sentence: `While a majority is up and connected and nothing else fails, a new leader is elected within ${LEADER_WITHIN_TIMEOUTS} election timeouts.`,
  entryKinds: [...DISTURBANCES, 'stateEntered', 'electionStarted', 'configurationChanged', 'committed'],
  start: { quietSinceMicros: 0, leaderlessSinceMicros: 0, entryId: 0, broken: undefined },
  step: (before, entry, view) => {
    if (entry.kind === 'committed') return trackCommit(before, entry, view);
    const state = entry.kind === 'configurationChanged' ? { ...before, proposed: entry.data } : before;
    const checksDeadline = !AUTOMATIC_RECOVERY_KINDS.includes(entry.kind);
    const broken = state.broken ?? (checksDeadline ? findOverdue(state, entry.atMicros, entry.id, view) : undefined);
    const isDisturbed = DISTURBANCES.includes(entry.kind);
    const hasLeader = listLeaders(view).some((leader) => isFollowed(view, leader));
    const since = hasLeader ? undefined : (state.leaderlessSinceMicros ?? entry.atMicros);
    if (!isDisturbed && since === state.leaderlessSinceMicros && broken === state.broken) return state;
    return {
      ...state,
      quietSinceMicros: isDisturbed ? entry.atMicros : state.quietSinceMicros,
      leaderlessSinceMicros: since,
      entryId: entry.id,
      broken,
    };
  },
  verdict: (state, ending) => getVerdict(state, ending),
};

function getVerdict(state: LeaderWithinState, { atMicros, view }: VerdictContext<ReplicatedQueue>): Verdict {
  const broken = state.broken ?? findOverdue(state, atMicros, state.entryId, view);
  if (broken !== undefined) return { kind: 'broken', ...broken };
  if (state.leaderlessSinceMicros === undefined) return { kind: 'kept' };
  if (findConnectedMajority(view, state.committed) === undefined)
    return { kind: 'pending', because: 'No quorum is up and connected, so no leader can be elected.' };
  const lack = listLeaders(view).length > 0 ? 'doesn’t follow the old leader' : 'has no leader';
  return { kind: 'pending', because: `A quorum is up, but ${lack}.` };
}

function findOverdue(
  state: LeaderWithinState,
  nowMicros: Micros,
  entryId: number,
  view: RaftView,
): Violation | undefined {
  const { leaderlessSinceMicros, quietSinceMicros } = state;
  if (leaderlessSinceMicros === undefined) return undefined;
  const boundMicros = getDeadlineMicros(view);
  const since = Math.max(leaderlessSinceMicros, quietSinceMicros);
  if (nowMicros - since <= boundMicros) return undefined;
  const electors = findConnectedMajority(view, state.committed);
  if (electors === undefined) return undefined;
  const ms = Math.round(boundMicros / 1_000);
  const [leader] = listLeaders(view);
  const because =
    leader === undefined
      ? `There was no leader for ${formatExactMs(ms)}, although a majority was up and connected and nothing else failed.`
      : `${formatServerNameCapitalized(leader)} led without a quorum for ${formatExactMs(ms)}, and no server replaced it, although ${formatServers(electors)} were up and connected.`;
  return { atMicros: since + boundMicros, entryId, because };
}

/** "servers 2, 3 and 4". */
function formatServers(servers: readonly Address[]): string {
  const numbers = servers.map((server) => server.replace('server-', ''));
  return `servers ${formatList(numbers)}`;
}

/**
 * Random message loss makes more elections fail, each after at most one timeout. A candidate needs replies from a
 * majority, and with pre-vote it needs them twice.
 */
function getDeadlineMicros({ parameters }: RaftView): Micros {
  const timeoutMicros = msToMicros(parameters.electionTimeoutMaxMs);
  const loss = parameters.messageLossProbability;
  if (loss === 0) return LEADER_WITHIN_TIMEOUTS * timeoutMicros;
  const answered = getMajorityProbability((1 - loss) * (1 - loss), parameters.servers);
  const isElected = (1 - SPLIT_PROBABILITY) * answered * answered;
  return Math.max(LEADER_WITHIN_TIMEOUTS, maxPlausibleStreak(1 - isElected)) * timeoutMicros;
}

/**
 * The probability that a candidate gets a majority (including its own vote) if each other server replies with
 * probability `replyProbability`.
 */
function getMajorityProbability(replyProbability: number, servers: number): number {
  const others = servers - 1;
  const needed = getMajoritySize(servers) - 1;
  let exactly = 1;
  for (let k = 0; k < others; k++) exactly *= 1 - replyProbability;
  let fewer = 0;
  for (let k = 0; k < needed; k++) {
    fewer += exactly;
    exactly *= (((others - k) / (k + 1)) * replyProbability) / (1 - replyProbability);
  }
  return 1 - fewer;
}

type LeaderUndisturbedState = {
  /** The time of the last fault. Repairs don't count, because they don't justify a new election. */
  readonly lastFaultMicros: Micros;
  /** The time of the last command from a user or a script. */
  readonly lastCommandMicros: Micros;
  readonly broken: Violation | undefined;
  /**
   * Whether a server challenged a healthy leader in a run with random message loss, which makes the verdict unknown.
   */
  readonly isExcused: boolean;
};

/** Faults that justify replacing a leader. Resuming counts too, because the server then acts on old votes. */
const FAULT_KINDS: readonly RaftEntryKind[] = [
  'crashed',
  'paused',
  'resumed',
  'skewed',
  'slowed',
  'diskWiped',
  'partitioned',
  'linkCut',
  'linkSlowed',
  'commanded',
];

/**
 * While a majority answers the leader, no other server starts an election. With pre-vote, a server that is cut off does not
 * raise its term (dissertation §9.6). Without it, the server comes back with a higher term, and the leader has to step
 * down.
 */
export const leaderUndisturbed: Checker<LeaderUndisturbedState, ReplicatedQueue> = {
  id: 'leaderUndisturbed',
  title: 'A healthy leader stays',
  sentence:
    'While a majority answers the leader and nothing has failed for one election timeout, no server starts a new term.',
  entryKinds: [...FAULT_KINDS, 'electionStarted'],
  start: { lastFaultMicros: 0, lastCommandMicros: Number.NEGATIVE_INFINITY, broken: undefined, isExcused: false },
  step: (state, entry, view) => {
    if (state.broken !== undefined) return state;
    if (entry.kind !== 'electionStarted') {
      const lastCommandMicros = entry.kind === 'commanded' ? entry.atMicros : state.lastCommandMicros;
      return { ...state, lastFaultMicros: entry.atMicros, lastCommandMicros };
    }
    if (entry.data.isPreVote || entry.data.isTransfer) return state;
    const broken = findDisruption(state, entry, view);
    if (broken === undefined) return state;
    return view.parameters.messageLossProbability > 0 ? { ...state, isExcused: true } : { ...state, broken };
  },
  verdict: ({ broken, isExcused }) => {
    if (broken !== undefined) return { kind: 'broken', ...broken };
    if (!isExcused) return { kind: 'kept' };
    const because =
      'Messages get lost at random here. A server that misses several heartbeats in a row is right to ask for votes.';
    return { kind: 'unknown', because };
  },
};

function findDisruption(
  state: LeaderUndisturbedState,
  entry: RaftTraceEntry<'electionStarted'>,
  view: RaftView,
): Violation | undefined {
  const { parameters } = view;
  const quietMicros = msToMicros(parameters.electionTimeoutMaxMs);
  if (entry.atMicros - state.lastFaultMicros < quietMicros) return undefined;
  const leader = listLeaders(view)
    .slice()
    .sort(compareAddresses)
    .find((address) => hasRecentQuorum(view, address, entry.address));
  if (leader === undefined) return undefined;
  const isMember = isVoter(getProcess(view, 'server', leader)!.data!.configuration, entry.address);
  const who = `${formatServerNameCapitalized(entry.address)}${isMember ? '' : ', which is no longer a member,'}`;
  const because = `${who} starts term ${entry.data.term}, although ${formatServerName(leader)} leads and a majority answers it.`;
  return { atMicros: entry.atMicros, entryId: entry.id, because };
}

/** Whether a quorum has recently replied to this leader, and would listen to the challenger. */
function hasRecentQuorum(view: RaftView, leader: Address, challenger: Address): boolean {
  const process = getProcess(view, 'server', leader)!;
  const { leadership, configuration } = process.data!;
  if (leadership === undefined || leadership.transfer !== undefined) return false;
  // A removed server gets no heartbeats, so its election is expected. With leader stickiness, the others ignore it
  // (dissertation §4.2.3).
  if (!isVoter(configuration, challenger) && view.parameters.leaderStickiness) return false;
  if (process.clock.ratePpm !== TRUE_RATE_PPM) return false;
  const since = quorumValue(configuration, (voter) =>
    voter === leader
      ? Number.POSITIVE_INFINITY
      : (leadership.progress.get(voter)?.heardSentMicros ?? Number.NEGATIVE_INFINITY),
  );
  const timeoutMicros = msToMicros(view.parameters.electionTimeoutMinMs);
  return readElapsed(process.clock, view.nowMicros) - since < timeoutMicros;
}
