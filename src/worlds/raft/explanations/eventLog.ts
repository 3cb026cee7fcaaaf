import { createKernelEntryFormatter, createSentence, type DroppedMessage } from '#engine/narration/kernelSentences.ts';
import type { DropReason } from '#engine/simulation/kernel/trace.ts';
import { createNamer } from '#engine/simulation/scenarios/names.ts';
import type { Sentence } from '#engine/simulation/scenarios/types.ts';
import { replicatedQueueParameters } from '../model/parameters.ts';
import { processes } from '../model/processes.ts';
import type { RaftMessage } from '../model/protocol/index.ts';
import type { RaftEntryKind, RaftTraceEntry, ReplicatedQueue } from '../model/types.ts';
import { formatOperation, formatResult, RAFT_MESSAGE_NAMES } from './wording.ts';

type Data<Kind extends RaftEntryKind> = RaftTraceEntry<Kind>['data'];
type Range = Data<'committed' | 'entriesDiscarded'>;

const describeKernelEntry = createKernelEntryFormatter<ReplicatedQueue>({
  processes,
  parameters: replicatedQueueParameters,
  describeMessage: describeDroppedMessage,
});

/**
 * Servers send messages constantly, so a dropped one is logged as a warning only if it is a request or reply, or the
 * user dropped it.
 */
function describeDroppedMessage(message: RaftMessage, reason: DropReason): DroppedMessage {
  const isClientMessage = message.kind === 'request' || message.kind === 'reply';
  const level = isClientMessage || reason === 'byHand' ? 'trouble' : 'detail';
  const words = RAFT_MESSAGE_NAMES[message.kind];
  return {
    level,
    words: message.kind === 'request' ? `${words}: ${formatOperation(message.operation)}` : words,
    about: '',
  };
}

const getDisplayName = createNamer(processes);

function formatServerNumbers(addresses: readonly string[]): string {
  return addresses.map((address) => address.replace('server-', '')).join(', ');
}

/** Describes a trace entry for the event log; undefined if it gets no row. */
export function describeReplicatedQueueEntry(entry: RaftTraceEntry): Sentence | undefined {
  return describeServerEntry(entry) ?? describeRequesterEntry(entry) ?? describeKernelEntry(entry);
}

function describeServerEntry({ kind, address, data }: RaftTraceEntry): Sentence | undefined {
  const who = getDisplayName(address);
  switch (kind) {
    case 'electionStarted':
      return createSentence('milestone', describeElection(who, data));
    case 'voteGranted':
      return createSentence('detail', `${who} votes for ${getDisplayName(data.candidate)} in term ${data.term}`);
    case 'leaderElected': {
      const votes = data.votes === 1 ? '1 vote' : `${data.votes} votes`;
      return createSentence('milestone', `${who} leads term ${data.term}, with ${votes}`);
    }
    case 'steppedDown':
      return createSentence('trouble', `${who} steps down in term ${data.term}: ${STEP_DOWN_REASONS[data.because]}`);
    case 'entryAppended':
      return createSentence('detail', `${who} appends entry ${data.index} of term ${data.term}`);
    case 'committed':
      return createSentence('detail', `${who} knows that ${formatRangeWithVerb(data)} committed`);
    case 'entriesDiscarded':
      return createSentence('trouble', `${who} truncates ${formatRange(data)}, because the leader’s log differs there`);
    case 'snapshotTaken':
      return createSentence('milestone', `${who} takes a snapshot and ${describeCompaction(data)}`);
    case 'snapshotInstalled':
      return createSentence(
        'milestone',
        `${who} has received a snapshot from ${getDisplayName(data.from)}, with everything up to entry ${data.lastIndex}`,
      );
    case 'configurationChanged':
      return createSentence('milestone', describeConfiguration(data));
    case 'diskHung':
      return createSentence('trouble', `the disk of ${who} hangs`);
    case 'diskFreed':
      return createSentence('milestone', `the disk of ${who} works again`);
    case 'transferStarted':
      return createSentence('milestone', `${who} starts a leadership transfer to ${getDisplayName(data.to)}`);
    case 'transferEnded':
      return data.succeeded
        ? createSentence('milestone', `${who} has transferred the leadership to ${getDisplayName(data.to)}`)
        : createSentence(
            'trouble',
            `the leadership transfer to ${getDisplayName(data.to)} failed, and ${who} is still the leader`,
          );
    case 'changeRefused':
      return createSentence('action', `${who} refuses the membership change: ${getDisplayName(data.because)}`);
    case 'learnerGivenUp': {
      const why = data.because === 'silent' ? 'does not answer' : 'is too slow to catch up';
      return createSentence(
        'trouble',
        `${who} no longer waits for ${getDisplayName(data.server)}, which ${why}, and gives it no vote yet`,
      );
    }
    default:
      return undefined;
  }
}

function describeElection(who: string, { term, isPreVote, isTransfer }: Data<'electionStarted'>): string {
  if (isPreVote) return `${who} asks the others whether they would vote for it in term ${term}`;
  if (isTransfer) return `${who} has been told to take over, and asks for votes in term ${term}`;
  return `${who} asks for votes in term ${term}`;
}

/** Why a leader steps down. The entry carries the term that it led. */
const STEP_DOWN_REASONS: Readonly<Record<Data<'steppedDown'>['because'], string>> = {
  higherTerm: 'there is a newer term',
  quorumLost: 'it has not heard from a quorum for too long',
  removed: 'it is no longer a member of the cluster',
};

/** Describes how a snapshot compacts the log. */
function describeCompaction({ lastIndex, deletedTo = lastIndex }: Data<'snapshotTaken'>): string {
  return deletedTo === 0 ? 'keeps its whole log' : `compacts its log up to entry ${deletedTo}`;
}

function formatRange({ from, to }: Range): string {
  return from === to ? `entry ${from}` : `entries ${from} to ${to}`;
}

function formatRangeWithVerb(data: Range): string {
  return `${formatRange(data)} ${data.from === data.to ? 'is' : 'are'}`;
}

function describeConfiguration({ index, voters, learners, outgoing }: Data<'configurationChanged'>): string {
  const also =
    learners.length === 0
      ? ''
      : `. Still catching up: server${learners.length === 1 ? '' : 's'} ${formatServerNumbers(learners)}`;
  const old =
    outgoing === undefined ? '' : `, together with a majority of the old ones (${formatServerNumbers(outgoing)})`;
  return `entry ${index} changes the membership. Now servers ${formatServerNumbers(voters)} vote${old}${also}`;
}

function describeRequesterEntry({ kind, address, data }: RaftTraceEntry): Sentence | undefined {
  const who = getDisplayName(address);
  switch (kind) {
    case 'operationInvoked': {
      const { operation } = data;
      const jobId = operation.op === 'submit' ? operation.jobId : undefined;
      return createSentence('detail', `${who} sends request ${data.number}: ${formatOperation(operation)}`, jobId);
    }
    case 'operationReturned': {
      const tries = data.tries > 1 ? `, after ${data.tries} attempts` : '';
      const prefix = `${who} gets an answer to request ${data.number}${tries}`;
      if (data.status !== 'ok') return createSentence('trouble', `${prefix}: refused`);
      return createSentence('detail', `${prefix}: ${formatResult(data.result).replace(/^, (?:but )?/, '') || 'done'}`);
    }
    case 'operationUnknown':
      return createSentence(
        'trouble',
        `${who} gives up on request ${data.number}, because ${UNKNOWN_OUTCOME_REASONS[data.because]}. It will never know whether the request was applied`,
      );
    case 'operationRetried':
      return createSentence(
        'detail',
        `${who} retries request ${data.number} at ${getDisplayName(data.to)} (attempt ${data.tries})`,
      );
    case 'workStarted': {
      const again = data.receiveCount > 1 ? ` (delivery ${data.receiveCount})` : '';
      return createSentence('detail', `${who} starts on job ${data.jobId}${again}`, data.jobId);
    }
    case 'workSucceeded':
      return createSentence('detail', `${who} has finished job ${data.jobId}`, data.jobId);
    case 'workFailed':
      return createSentence('trouble', `${who} fails on job ${data.jobId}: a transient failure`, data.jobId);
    default:
      return undefined;
  }
}

const UNKNOWN_OUTCOME_REASONS: Readonly<Record<Data<'operationUnknown'>['because'], string>> = {
  noAnswer: 'no answer came',
  leadershipLost: 'the leader was replaced in the meantime',
  sessionExpired: 'its session has expired',
};
