import { formatMs } from '#common/format/duration.ts';
import { agree, type CaptionContext, getAddresses } from '#engine/narration/captionContext.ts';
import { type CaptionRule, createRuleBuilder, Priority, unchanged } from '#engine/narration/captionRule.ts';
import { createFaultRules } from '#engine/narration/faultCaptions.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { formatProcesses } from '#engine/narration/wording.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { canDecide, getRunningServer, listLeaders, type Operation, reachedBy } from '../../model/protocol/index.ts';
import { IS_COMMITTED } from '../../model/protocol/rules.ts';
import type { RaftTraceEntry, ReplicatedQueue } from '../../model/types.ts';
import { findClientSubject } from '../clientSubject.ts';
import {
  findInvocation,
  findMissedWrite,
  findOperation,
  getKey,
  getReturnedValue,
  summarizeOperation,
} from '../requests.ts';

type RaftCaptionContext = CaptionContext<ReplicatedQueue>;
const rule = createRuleBuilder<ReplicatedQueue>();

const getTerm = (server: Address, { view }: RaftCaptionContext) => getRunningServer(server, view)?.disk.currentTerm;
const isLeader = (server: Address, { view }: RaftCaptionContext): boolean => listLeaders(view).includes(server);
const isDiskHung = (server: Address, { view }: RaftCaptionContext): boolean =>
  getProcess(view, 'server', server)?.data?.heldWrites !== undefined;
const listPeers = (server: Address, { view }: RaftCaptionContext) =>
  reachedBy(server, view).filter((other) => other !== server);
const isServed = (client: Address, { view }: RaftCaptionContext): boolean =>
  reachedBy(client, view).some((server) => canDecide(server, view));

/** Otherwise the picture shows what clients see, and has no numbers of entries or requests. */
const showsLogs = (run: RaftCaptionContext): boolean =>
  findClientSubject(run.parameters, run.scenario.preset) === undefined;

/** Whether a stopped server led when it stopped, and has not been replaced. */
function wasLeader(server: Address, run: RaftCaptionContext): boolean {
  const elected = run.last('leaderElected');
  const ended = run.last(['steppedDown', 'restarted'], ({ address }) => address === server);
  return elected?.address === server && (ended?.id ?? 0) < elected.id;
}

/** The message, with its sender, that caused an entry. */
function getTriggerMessage(entry: RaftTraceEntry, run: RaftCaptionContext) {
  const trigger = run.trigger(entry);
  return trigger?.kind === 'messageDelivered' ? trigger.data : undefined;
}

/** The client's operation in an appended entry. */
function getOperation(appended: RaftTraceEntry, run: RaftCaptionContext): Operation | undefined {
  const message = getTriggerMessage(appended, run)?.message;
  return message?.kind === 'request' ? message.operation : undefined;
}

/**
 * Names an entry by its index, as the picture does. A scripted write is added, because the scenario is about it:
 * "entry 4 (x = 1)". `appended` holds the appends that the entry may stem from.
 */
function describeEntry(index: number, appended: readonly RaftTraceEntry[], run: RaftCaptionContext): string {
  const operation = appended.length === 1 ? getOperation(appended[0]!, run) : undefined;
  if (!showsLogs(run)) return operation === undefined ? 'an entry' : summarizeOperation(operation);
  const isScriptedWrite = operation?.op === 'write' && run.parameters.workload === 'nothing';
  return isScriptedWrite ? `entry ${index} (${summarizeOperation(operation)})` : `entry ${index}`;
}

/** How long the transfer or the time without a leader took that this election ended. */
function describeGap(elected: RaftTraceEntry<'leaderElected'>, run: RaftCaptionContext): string | undefined {
  const before = run.last('leaderElected', ({ id }) => id < elected.id);
  const end =
    before && run.first(['crashed', 'steppedDown'], ({ address, id }) => address === before.address && id > before.id);
  if (before === undefined || end === undefined || end.id > elected.id) return undefined;
  const transfer = run.last('transferStarted', ({ id }) => id > before.id);
  if (transfer?.data.to === elected.address && end.kind !== 'crashed')
    return `The transfer took ${formatMs(getEntryMs(elected) - getEntryMs(transfer))}.`;
  // A leader can lose its quorum long before it steps down.
  const gap = run.bands.findLast(({ kind, toMicros }) => kind === 'nobody' && toMicros === elected.atMicros);
  if (gap === undefined) return undefined;
  const duration = formatMs(microsToMs(elected.atMicros - gap.fromMicros));
  return gap.hasStaleLeader ? `No leader had a quorum for ${duration}.` : `There was no leader for ${duration}.`;
}

/** Why a server asks for votes, from the current state. */
function describeCandidacy({ address, data }: RaftTraceEntry<'electionStarted'>, run: RaftCaptionContext): string {
  const subject = run.subject(address);
  if (data.isTransfer) return `${subject} is told to take over, so it asks for votes immediately.`;
  if (run.last('configurationChanged')?.data.voters.includes(address) === false)
    return `${subject} is no longer a member, but doesn’t know it, and asks for votes.`;
  if (!canDecide(address, run.view)) {
    const peers = listPeers(address, run);
    return `${subject} asks for votes, but reaches ${peers.length === 0 ? 'no other server' : `only ${formatProcesses(peers, run.name)}`}.`;
  }
  const leaders = listLeaders(run.view);
  const heard = leaders.find((leader) => run.isConnected(leader, address));
  if (heard !== undefined) return `${subject} asks for votes, although ${run.name(heard)} leads.`;
  if (leaders.length > 0)
    return `${subject} doesn’t hear ${formatProcesses(leaders, run.name, 'or')} any more, so it asks for votes.`;
  const previous = run.last('electionStarted', (entry) => entry.data.term === data.term - 1 && !entry.data.isPreVote);
  if (previous !== undefined && (run.last('leaderElected')?.data.term ?? 0) < data.term - 1)
    return `Term ${data.term - 1} has no winner. ${subject} tries next.`;
  return `${subject} times out first and asks for votes.`;
}

function describeStepDown(entry: RaftTraceEntry<'steppedDown'>, run: RaftCaptionContext): string {
  const { address, data } = entry;
  const subject = run.subject(address);
  if (data.because === 'removed') return `${subject} is no longer a member, and steps down.`;
  if (data.because !== 'quorumLost') {
    const message = getTriggerMessage(entry, run)?.message;
    const term = Math.max(data.term + 1, message !== undefined && 'term' in message ? message.term : 0);
    return `${subject} hears of term ${term} and steps down.`;
  }
  return run.parameters.duringDiskWrites === 'nothing' && isDiskHung(address, run)
    ? `${subject} got no answers, because its messages waited for its disk. It steps down.`
    : `${subject} got no answers from a quorum and steps down.`;
}

function describeDiscard(entry: RaftTraceEntry<'entriesDiscarded'>, run: RaftCaptionContext): string {
  const { from, to } = entry.data;
  const subject = run.subject(entry.address);
  const committed = run.last('committed', ({ id, data }) => id < entry.id && data.from <= from && data.to >= from);
  const term = run.last('leaderElected')?.data.term ?? 0;
  const appended = run.all('entryAppended', ({ data }) => data.index === from && data.term < term);
  // A commit by the current leader is of its own entry at this index.
  if (committed && run.last('leaderElected', ({ id }) => id > committed.id && id < entry.id))
    return `${subject} truncates entry ${from}, although it was committed.`;
  if (!showsLogs(run)) return `${subject} truncates the uncommitted end of its log.`;
  return from === to
    ? `${subject} truncates uncommitted ${describeEntry(from, appended, run)}.`
    : `${subject} truncates uncommitted entries ${from} to ${to}.`;
}

/** Returns a predicate that is true while a client still waits for the answer to its current request. */
function isStillWaiting(client: Address, run: RaftCaptionContext): () => boolean {
  const isSameRequest = unchanged(
    () => run.last(['operationReturned', 'operationUnknown'], ({ address }) => address === client)?.id,
  );
  return () => run.isUp(client) && isSameRequest();
}

export const captionRules: readonly CaptionRule[] = [
  ...createFaultRules<ReplicatedQueue>({ wasLeader, hasDisk: (address) => address.startsWith('server-') }),
  rule({
    id: 'electionStarted',
    on: ['electionStarted'],
    priority(entry, run) {
      // A pre-vote and the vote that follows are one candidacy.
      const isRepeat = run.last(
        'electionStarted',
        ({ id, address, data }) => id < entry.id && address === entry.address && data.term === entry.data.term,
      );
      if (isRepeat) return undefined;
      const lastElectedId = run.last('leaderElected')?.id ?? 0;
      return run.all('electionStarted', ({ id }) => id > lastElectedId).length <= 2 ? Priority.High : Priority.Normal;
    },
    format(entry, run) {
      const { term } = entry.data;
      const sinceId = run.last('leaderElected')?.id ?? 0;
      const rivals = getAddresses(
        run.all(
          'electionStarted',
          ({ id, data }) => id > sinceId && data.term === term && data.isPreVote === entry.data.isPreVote,
        ),
      );
      const isCandidate = (server: Address) =>
        run.isUp(server) &&
        /candidate/i.test(run.view.process(server)?.state ?? '') &&
        (getTerm(server, run) ?? 0) <= term;
      const candidates = rivals.filter(isCandidate);
      const isUndecided = run.untilNext('leaderElected');
      if (candidates.length > 1)
        return {
          text: `${run.subject(candidates)} ask for votes at the same time.`,
          holds: () => isUndecided() && candidates.every(isCandidate),
          past: `${run.subject(candidates)} asked for votes at the same time.`,
        };
      const text = describeCandidacy(entry, run);
      return {
        text,
        holds: () => isUndecided() && isCandidate(entry.address) && describeCandidacy(entry, run) === text,
        past: `${run.subject(entry.address)} asked for votes for term ${term}.`,
      };
    },
  }),
  rule({
    id: 'leaderElected',
    on: ['leaderElected'],
    priority: () => Priority.Key,
    format(entry, run) {
      const { address, data } = entry;
      const subject = run.subject(address);
      const isSameLeaders = unchanged(() => listLeaders(run.view));
      const holds = () => isSameLeaders() && isLeader(address, run) && getTerm(address, run) === data.term;
      const text = `${subject} wins the vote and leads term ${data.term}.`;
      const past = `${subject} won term ${data.term}.`;
      const others = listLeaders(run.view).filter((leader) => leader !== address);
      if (others.length > 0)
        return {
          text: `${subject} leads term ${data.term}. ${run.subject(others)} ${agree(others, 'hasn’t', 'haven’t')} noticed.`,
          holds,
          past,
        };
      const gap = describeGap(entry, run);
      return gap === undefined
        ? { text, holds, past }
        : { text: `${text} ${gap}`, holds, past: `${past} ${gap}`, about: { kind: 'noLeader' } };
    },
  }),
  rule({
    id: 'steppedDown',
    on: ['steppedDown'],
    priority: () => Priority.High,
    format(entry, run) {
      const { address } = entry;
      const isSameTerm = unchanged(() => getTerm(address, run));
      return {
        text: describeStepDown(entry, run),
        holds: () => run.isUp(address) && isSameTerm() && !/leader|candidate/i.test(run.view.process(address)!.state),
        past: `${run.subject(address)} stepped down.`,
      };
    },
  }),
  rule({
    id: 'entriesDiscarded',
    on: ['entriesDiscarded'],
    maxCount: 3,
    priority: (entry, run) => (run.ordinal(entry) === 1 ? Priority.Key : Priority.Normal),
    format: (entry, run) => ({
      text: describeDiscard(entry, run),
      holds: run.untilNext('leaderElected', 'crashed'),
      past: `${run.subject(entry.address)} truncated its log${showsLogs(run) ? ` from entry ${entry.data.from}` : ''}.`,
    }),
  }),
  rule({
    id: 'cannotCommit',
    on: ['entryAppended'],
    maxCount: 1,
    priority: ({ address, data }, run) =>
      data.what === 'command' && !canDecide(address, run.view) ? Priority.Key : undefined,
    format(entry, run) {
      const { address, data } = entry;
      const what = describeEntry(data.index, [entry], run);
      const peers = listPeers(address, run);
      const isSameReach = unchanged(() => listPeers(address, run));
      return {
        text: `${run.subject(address)} appends ${what}. ${peers.length === 0 ? 'No other server' : `Only ${formatProcesses(peers, run.name)}`} can copy it, so there’s no quorum.`,
        holds: () => isLeader(address, run) && isSameReach() && !canDecide(address, run.view),
        past: `${run.subject(address)} appended ${what} without a quorum.`,
      };
    },
  }),
  rule({
    id: 'committed',
    on: ['committed'],
    isRoutine: () => true,
    maxCount: 1,
    priority: ({ address, data }, run) =>
      showsLogs(run) &&
      run.all('commandGiven').length === 0 &&
      isLeader(address, run) &&
      run.last('entryAppended', (entry) => entry.data.index === data.to)?.data.what === 'command'
        ? Priority.Normal
        : undefined,
    format: ({ data }, run) => ({
      text:
        run.scenario.rule?.name === IS_COMMITTED.name
          ? `The rule says that entry ${data.to} is committed.`
          : `Entry ${data.to} is on a quorum, so it is committed.`,
      holds: run.untilNext('entriesDiscarded', 'commandGiven'),
    }),
  }),
  rule({
    id: 'jobQueuedAtClient',
    on: ['commanded'],
    priority({ address, data }, run) {
      const process = run.view.process(address);
      const isBusy = process?.kind === 'client' && (process.data?.waiting.size ?? 0) > 0;
      return data.command.do === 'submit' && isBusy ? Priority.Normal : undefined;
    },
    format: ({ address }, run) => ({
      text: `${run.subject(address)} got a job to send after its earlier requests.`,
      holds: run.untilNext('commandGiven'),
    }),
  }),
  rule({
    id: 'jobSubmitted',
    on: ['operationInvoked'],
    priority: ({ atMicros, data }, run) =>
      data.operation.op === 'submit' && run.last('commandGiven')?.atMicros === atMicros ? Priority.Normal : undefined,
    format({ address, data }, run) {
      const job = showsLogs(run) ? `a job in request ${data.number}` : summarizeOperation(data.operation);
      return {
        text: `${run.subject(address)} submits ${job}.`,
        holds: run.untilNext('commandGiven', 'operationReturned'),
        past: `${run.subject(address)} submitted ${job}.`,
      };
    },
  }),
  rule({
    id: 'noAnswer',
    on: ['operationRetried'],
    maxCount: 2,
    priority: (entry, run) =>
      findOperation(entry, run)?.op !== 'register' && run.trigger(entry)?.kind === 'timerFired'
        ? Priority.Normal
        : undefined,
    format({ address }, run) {
      const isCutOff = () => run.partition() !== undefined && !isServed(address, run);
      const [isWaiting, isSameNetwork] = [isStillWaiting(address, run), unchanged(isCutOff)];
      return {
        text: `${run.subject(address)} gets no answer${isCutOff() ? ': its side of the network has no quorum' : ', and retries'}.`,
        holds: () => isWaiting() && isSameNetwork(),
        past: `${run.subject(address)} got no answer, and retried.`,
      };
    },
  }),
  rule({
    id: 'readWithoutMajority',
    on: ['operationInvoked'],
    maxCount: 1,
    priority: (entry, run) =>
      findOperation(entry, run)?.op === 'read' && run.partition() && !isServed(entry.address, run)
        ? Priority.Key
        : undefined,
    format: ({ address }, run) => ({
      text: `${run.subject(address)} can’t reach a quorum.`,
      holds: () => !isServed(address, run),
    }),
  }),
  rule({
    id: 'outcomeUnknown',
    on: ['operationUnknown'],
    maxCount: 1,
    priority: () => Priority.High,
    format(entry, run) {
      const operation = findOperation(entry, run);
      const question =
        operation?.op === 'write' ? `Was ${summarizeOperation(operation)} written` : 'Was its request applied';
      return { text: `${run.subject(entry.address)} gives up. ${question}? It can’t tell.` };
    },
  }),
  rule({
    id: 'read',
    on: ['operationReturned'],
    isRoutine: (entry, run) => findMissedWrite(entry, run) === undefined,
    priority(entry, run) {
      if (entry.data.status !== 'ok' || findOperation(entry, run)?.op !== 'read') return undefined;
      if (findMissedWrite(entry, run) !== undefined) return Priority.Key;
      return run.scenario.headline === 'reads' ? Priority.High : undefined;
    },
    format(entry, run) {
      const key = getKey(findOperation(entry, run));
      const newer = findMissedWrite(entry, run);
      return {
        text: `${run.subject(entry.address)} reads ${key} = ${getReturnedValue(entry) ?? 'nothing'}.${newer === undefined ? '' : ` But ${key} = ${newer} was already confirmed.`}`,
      };
    },
  }),
  rule({
    id: 'answered',
    on: ['operationReturned'],
    isRoutine: () => true,
    maxCount: 2,
    priority(entry, run) {
      const op = findOperation(entry, run)?.op ?? 'register';
      if (entry.data.status !== 'ok' || ['register', 'read', 'receive'].includes(op)) return undefined;
      const followsFault = op === 'write' && run.last(['crashed', 'partitioned']) !== undefined;
      return entry.data.tries > 1 || followsFault || run.scenario.headline === 'latency' ? Priority.Normal : undefined;
    },
    format(entry, run) {
      const waitMs = getEntryMs(entry) - getEntryMs(findInvocation(entry, run) ?? entry);
      const operation = findOperation(entry, run);
      const outcome =
        operation?.op === 'write' ? `’s write of ${summarizeOperation(operation)} succeeds` : ' gets its answer';
      return { text: `${run.subject(entry.address)}${outcome}, after ${formatMs(waitMs)}.` };
    },
  }),
  rule({
    id: 'requestRefused',
    on: ['operationReturned'],
    maxCount: 1,
    priority: ({ data }) => (data.status === 'ok' ? undefined : Priority.Key),
    format(entry, run) {
      const from = getTriggerMessage(entry, run)?.from;
      const isByLease = findOperation(entry, run)?.op === 'read' && run.parameters.readMode === 'lease';
      return {
        text: `${from === undefined ? 'The cluster' : run.subject(from)} refused to answer ${run.name(entry.address)}${isByLease ? ': its lease was over' : ''}.`,
      };
    },
  }),
  rule({
    id: 'transferStarted',
    on: ['transferStarted'],
    priority: () => Priority.Key,
    format: ({ address, data }, run) => ({
      text: `${run.subject(address)} transfers its leadership to ${run.name(data.to)}.`,
      holds: () => isLeader(address, run) && run.isUp(data.to),
      past: `${run.subject(address)} began a leadership transfer to ${run.name(data.to)}.`,
    }),
  }),
  rule({
    id: 'disk',
    on: ['diskHung', 'diskFreed'],
    isPersistent: true,
    priority: ({ kind, address }, run) =>
      (kind === 'diskHung') === isDiskHung(address, run) ? Priority.Key : undefined,
    format({ address }, run) {
      const isHung = isDiskHung(address, run);
      const disk = `The disk of ${run.name(address)}`;
      return {
        text: `${disk}${isLeader(address, run) ? ', the leader,' : ''} ${isHung ? 'hangs' : 'works again'}.`,
        holds: unchanged(() => [isDiskHung(address, run), isLeader(address, run), run.isUp(address)]),
        past: `${disk} ${isHung ? 'began to hang' : 'recovered'}.`,
      };
    },
  }),
  rule({
    id: 'snapshotInstalled',
    on: ['snapshotInstalled'],
    priority: () => Priority.Key,
    format: ({ address, data }, run) => ({
      text: `${run.subject(address)} had missed too much, so it got a snapshot from ${run.name(data.from)}.`,
    }),
  }),
  rule({
    id: 'snapshotTaken',
    on: ['snapshotTaken'],
    isRoutine: () => true,
    maxCount: 1,
    priority: () => Priority.Normal,
    format({ address, data: { lastIndex, deletedTo = lastIndex } }, run) {
      return {
        text: `${run.subject(address)} took a snapshot and ${deletedTo === 0 ? 'kept its whole log' : 'compacted its log'}.`,
      };
    },
  }),
  rule({
    id: 'membersChanged',
    on: ['configurationChanged'],
    priority: ({ address }, run) => (isLeader(address, run) ? Priority.High : undefined),
    format({ address }, run) {
      const describe = () => {
        const { voters = [], learners = [], outgoing } = getRunningServer(address, run.view)?.configuration ?? {};
        if (outgoing !== undefined) return 'Joint consensus: for a moment, the old and the new quorum must both agree.';
        if (learners.length > 0)
          return `${run.subject(learners)} ${agree(learners, 'gets', 'get')} the log first, and a vote later.`;
        return `The ${agree(voters, 'only member is', 'members are')} now ${formatProcesses(voters, run.name)}.`;
      };
      return { text: describe(), holds: unchanged(describe) };
    },
  }),
  rule({
    id: 'doneAgain',
    on: ['workStarted'],
    maxCount: 2,
    priority: ({ data }, run) =>
      run.last('workSucceeded', (entry) => entry.data.jobId === data.jobId) ? Priority.Key : undefined,
    format: ({ address }, run) => ({
      text: `${run.subject(address)} started on a duplicate: that job was already done.`,
    }),
  }),
];
