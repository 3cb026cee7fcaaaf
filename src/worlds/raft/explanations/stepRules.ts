import type { StepContext, StepRules } from '#engine/narration/stepRules.ts';
import { readElapsed } from '#engine/simulation/kernel/processClock.ts';
import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { isUpToDate, termAt } from '../model/protocol/log.ts';
import type { RaftMessageOf } from '../model/protocol/messages.ts';
import { getMajoritySize } from '../model/protocol/quorum.ts';
import type { Server } from '../model/protocol/server.ts';
import type { RaftEntryKind, RaftTraceEntry, ReplicatedQueue } from '../model/types.ts';

type Context = StepContext<ReplicatedQueue>;

/** An event, with the server that handled it as it was before and after. */
type ServerStep = Context & { readonly address: Address; readonly before: Server; readonly after: Server };

function findServerStep(address: Address, context: Context): ServerStep | undefined {
  const after = getProcess(context.view, 'server', address)?.data;
  const before = context.getDataBefore(address) as Server | undefined;
  return before && after && { ...context, address, before, after };
}

const hasEntry = ({ entries }: Context, kind: RaftEntryKind): boolean => entries.some((entry) => entry.kind === kind);

const hasBegunWrite = ({ before, after }: ServerStep): boolean => after.writes.length > before.writes.length;

const formatEntries = (from: number, to: number): string => (from === to ? `entry ${to}` : `entries ${from} to ${to}`);

function findLeaderObjection({ before, view, address }: ServerStep): string | undefined {
  if (before.leadership !== undefined) return 'it is the leader itself';
  const silentMicros = readElapsed(view.process(address)!.clock, view.nowMicros) - before.leaderHeardMicros;
  return silentMicros < msToMicros(view.parameters.electionTimeoutMinMs)
    ? 'it has recently heard from a leader'
    : undefined;
}

function findLogObjection({ before, view }: ServerStep, request: RaftMessageOf<'preVote' | 'requestVote'>) {
  const isBehind = !isUpToDate(before.disk.log, request.lastLogIndex, request.lastLogTerm);
  return view.parameters.checksLogUpToDate && isBehind ? 'its own log is newer' : undefined;
}

function describePreVote(voter: ServerStep, request: RaftMessageOf<'preVote'>, candidate: string): string {
  const { currentTerm } = voter.before.disk;
  const objection =
    request.term <= currentTerm
      ? `it is already in term ${currentTerm}`
      : (findLeaderObjection(voter) ?? findLogObjection(voter, request));
  return objection === undefined
    ? `would vote for ${candidate}, because it hasn’t heard from a leader lately either`
    : `wouldn’t vote for ${candidate}, because ${objection}`;
}

function describeVote(voter: ServerStep, request: RaftMessageOf<'requestVote'>, from: Address): string {
  const { name, address, after, view, hasCustomRule } = voter;
  const { currentTerm, votedFor } = after.disk;
  const candidate = name(from);
  const isGranted = hasEntry(voter, 'voteGranted');
  // A learner's handler may await its disk before it answers.
  if ('body' in request && !hasEntry(voter, 'messageSent')) return `gets ${candidate}’s request for a vote`;
  if (hasCustomRule) return `${isGranted ? 'votes' : 'doesn’t vote'} for ${candidate} in term ${request.term}`;
  if (isGranted) {
    const logs = view.parameters.checksLogUpToDate ? ' and its own log isn’t newer' : '';
    return `votes for ${candidate}, because it has cast no other vote in term ${currentTerm}${logs}`;
  }
  if (!hasEntry(voter, 'messageSent') && !hasBegunWrite(voter))
    return `ignores ${candidate}’s request for a vote, because ${findLeaderObjection(voter)}`;
  const refusal = `refuses to vote for ${candidate}, because`;
  if (request.term < currentTerm) return `${refusal} it is already in term ${currentTerm}`;
  if (votedFor !== undefined && votedFor !== from)
    return `${refusal} it has already voted for ${votedFor === address ? 'itself' : name(votedFor)}`;
  return `${refusal} ${findLogObjection(voter, request)}`;
}

/** Only for a vote that counts and doesn't decide the election. */
function describeTally(candidate: ServerStep, vote: string, from: Address): string | undefined {
  const { before, after, name } = candidate;
  if (!after.candidacy?.granted.includes(from) || before.candidacy?.granted.includes(from)) return undefined;
  if (hasEntry(candidate, 'leaderElected')) return undefined;
  const { voters, outgoing } = after.configuration;
  const needed = outgoing ? 'a majority of both the old and the new members' : getMajoritySize(voters.length);
  return `gets ${name(from)}’s ${vote}. It has ${after.candidacy.granted.length} now, and needs ${needed}`;
}

function describeAppend(
  follower: ServerStep,
  request: RaftMessageOf<'appendEntries'>,
  from: Address,
): string | undefined {
  const { before, after, name, hasCustomRule } = follower;
  const { log, currentTerm } = after.disk;
  const [first] = request.entries;
  const hasStored = log.lastIndex !== before.disk.log.lastIndex || log.lastTerm !== before.disk.log.lastTerm;
  if (first && hasStored) return `copies ${formatEntries(first.index, log.lastIndex)} from ${name(from)} into its log`;
  if (hasCustomRule) return undefined;
  if (request.term < currentTerm)
    return `rejects ${name(from)} as leader, because it is already in term ${currentTerm}`;
  const { prevLogIndex, prevLogTerm } = request;
  if (prevLogIndex > after.commitIndex && termAt(log, prevLogIndex) !== prevLogTerm)
    return `refuses to append after entry ${prevLogIndex} of term ${prevLogTerm}, because it doesn’t have that entry`;
  return before.leaderId === after.leaderId ? undefined : `follows ${name(from)}, the leader of term ${currentTerm}`;
}

function describeDelivery(server: ServerStep, { message, from }: RaftTraceEntry<'messageDelivered'>['data']) {
  switch (message.kind) {
    case 'preVote':
      return describePreVote(server, message, server.name(from));
    case 'requestVote':
      return describeVote(server, message, from);
    case 'preVoteReply':
      return describeTally(server, 'pre-vote', from);
    case 'requestVoteReply':
      return describeTally(server, 'vote', from);
    case 'appendEntries':
      return describeAppend(server, message, from);
    default:
      return undefined;
  }
}

/** What the server does, as a sentence's predicate. */
function describeDecision(server: ServerStep, { kind, data }: RaftTraceEntry): string | undefined {
  if (kind === 'messageDelivered') return describeDelivery(server, data);
  if (server.hasCustomRule) return undefined;
  switch (kind) {
    case 'electionStarted': {
      if (data.isTransfer) return undefined;
      if (data.isPreVote) return `times out without a leader, so it asks who would vote for it in term ${data.term}`;
      const cause =
        server.view.parameters.preVote && !hasEntry(server, 'commanded')
          ? 'wins the pre-vote'
          : 'times out without a leader';
      return `${cause}, so it starts term ${data.term} and asks for votes`;
    }
    case 'leaderElected':
      return `becomes the leader of term ${data.term}, because ${data.votes === 1 ? '1 vote is' : `${data.votes} votes are`} a majority`;
    case 'entryAppended': {
      if (data.what === 'noOp') return `begins its term with an empty entry, number ${data.index}`;
      const request = server.entries.find((entry) => entry.kind === 'messageDelivered')?.data;
      if (request?.message.kind !== 'request') return undefined;
      return `appends ${server.name(request.from)}’s request to its log, as entry ${data.index}`;
    }
    case 'committed':
      if (server.after.leadership === undefined) return undefined;
      return `commits ${formatEntries(data.from, data.to)}, because a majority has ${data.from === data.to ? 'it' : 'them'}`;
    default:
      return undefined;
  }
}

export const stepRules: StepRules<ReplicatedQueue> = {
  describe(entry, context) {
    const server = findServerStep(entry.address, context);
    const decision = server && describeDecision(server, entry);
    return decision && `${context.name(entry.address)} ${decision}`;
  },

  isRoutine({ kind, address, data }, context) {
    const { view } = context;
    const server = getProcess(view, 'server', address);
    // Clients keep trying during an election, and would drown it.
    if (kind === 'operationInvoked' || kind === 'operationUnknown')
      return getProcesses(view, 'server').every((other) => other.data?.leadership === undefined);
    if (kind === 'messageDropped') return data.reason !== 'byHand' && data.message.kind !== 'reply';
    if (kind === 'committed') return server?.data?.leadership === undefined;
    // A learner's server makes several calls for every heartbeat.
    if (kind.startsWith('program')) return server !== undefined;
    // The request's arrival already says how the server votes.
    if (kind === 'voteGranted') return hasEntry(context, 'messageDelivered');
    return kind === 'operationRetried';
  },

  isPassive({ kind, address, data }, { view }) {
    const server = getProcess(view, 'server', address);
    if (kind === 'messageDelivered') return ['preVoteReply', 'requestVoteReply'].includes(data.message.kind);
    if (kind === 'committed') return server?.data?.leadership === undefined;
    // A server's calls only carry out the decisions that its other entries record.
    if (kind.startsWith('program')) return server !== undefined;
    return ['operationReturned', 'diskHung', 'diskFreed'].includes(kind);
  },

  findDeferredMessage(context) {
    const { kind, address, data } =
      context.entries.find((entry) => context.view.process(entry.address)) ?? context.entries[0]!;
    const server = findServerStep(address, context);
    if (server === undefined || !hasBegunWrite(server) || hasEntry(context, 'messageSent')) return undefined;
    if (hasEntry(context, 'electionStarted') && server.after.disk.currentTerm === server.after.candidacy?.term)
      return 'requestVote';
    if (kind !== 'messageDelivered') return undefined;
    const request = data.message.kind;
    return ['preVote', 'requestVote', 'appendEntries'].includes(request) ? `${request}Reply` : undefined;
  },

  findProgramFields: (message) => ('body' in message ? (message.body as object) : undefined),
  counters: ['Answered', 'Refused', 'Outcome unknown', 'Jobs done', 'Failures'],
  bookkeepingFields: [
    'key',
    'round',
    'sentMicros',
    'forTerm',
    'isTransfer',
    'firstOpenNumber',
    'refusedIndex',
    'hintIndex',
    'hintTerm',
  ],
};
