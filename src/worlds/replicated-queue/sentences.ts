import type { DropReason } from '../../kernel/trace.ts';
import { spoken } from '../../scenarios/names.ts';
import type { Sentence } from '../../scenarios/types.ts';
import { type DroppedMessage, kernelSentences, say } from '../../telling/kernelSentences.ts';
import { cast } from './cast.ts';
import { replicatedQueueParameters } from './parameters.ts';
import type { RaftMessage } from './protocol/index.ts';
import type { RaftEntryKind, RaftTraceEntry, ReplicatedQueue } from './types.ts';
import { inWords, MESSAGE_WORDS, resultInWords } from './words.ts';

type Data<Kind extends RaftEntryKind> = RaftTraceEntry<Kind>['data'];
type Range = Data<'committed' | 'entriesDiscarded'>;

const kernelSentence = kernelSentences<ReplicatedQueue>({ cast, parameters: replicatedQueueParameters, ofMessage });

/** Servers send messages all the time. A lost one is worth a warning only if a client misses it or someone dropped it on purpose. */
function ofMessage(message: RaftMessage, reason: DropReason): DroppedMessage {
  const ofClient = message.kind === 'request' || message.kind === 'reply';
  const level = ofClient || reason === 'byHand' ? 'trouble' : 'detail';
  const words = MESSAGE_WORDS[message.kind];
  return { level, words: message.kind === 'request' ? `${words}: ${inWords(message.operation)}` : words, about: '' };
}

/** The name of a process as people say it: "server 1". */
function name(address: string): string {
  return spoken({ cast }, address);
}

function names(addresses: readonly string[]): string {
  return addresses.map((address) => address.replace('server-', '')).join(', ');
}

/** An entry of the trace as a plain sentence; undefined if it is not worth a row in the log. */
export function tellReplicatedQueue(entry: RaftTraceEntry): Sentence | undefined {
  return tellServer(entry) ?? tellAsker(entry) ?? kernelSentence(entry);
}

function tellServer({ kind, address, data }: RaftTraceEntry): Sentence | undefined {
  const who = name(address);
  switch (kind) {
    case 'electionStarted':
      return say('milestone', election(who, data));
    case 'voteGranted':
      return say('detail', `${who} votes for ${name(data.candidate)} in term ${data.term}`);
    case 'leaderElected': {
      const votes = data.votes === 1 ? '1 vote' : `${data.votes} votes`;
      return say('milestone', `${who} leads term ${data.term}, with ${votes}`);
    }
    case 'steppedDown':
      return say('trouble', `${who} steps down in term ${data.term}: ${STEPPED_DOWN[data.because]}`);
    case 'entryAppended':
      return say('detail', `${who} adds entry ${data.index} of term ${data.term} to its log`);
    case 'committed':
      return say('detail', `${who} knows that ${entries(data)} committed`);
    case 'entriesDiscarded':
      return say('trouble', `${who} deletes ${range(data)}, because the leader’s log differs there`);
    case 'snapshotTaken':
      return say('milestone', `${who} takes a snapshot and ${deletion(data)}`);
    case 'snapshotInstalled':
      return say(
        'milestone',
        `${who} has received a snapshot from ${name(data.from)}, with everything up to entry ${data.lastIndex}`,
      );
    case 'configurationChanged':
      return say('milestone', members(data));
    case 'diskHung':
      return say('trouble', `the disk of ${who} hangs`);
    case 'diskFreed':
      return say('milestone', `the disk of ${who} works again`);
    case 'transferStarted':
      return say('milestone', `${who} starts to hand the leadership over to ${name(data.to)}`);
    case 'transferEnded':
      return data.succeeded
        ? say('milestone', `${who} has handed the leadership over to ${name(data.to)}`)
        : say('trouble', `the handover to ${name(data.to)} failed, and ${who} is still the leader`);
    case 'changeRefused':
      return say('action', `${who} refuses to change the members: ${name(data.because)}`);
    case 'learnerGivenUp': {
      const why = data.because === 'silent' ? 'does not answer' : 'is too slow to catch up';
      return say('trouble', `${who} no longer waits for ${name(data.server)}, which ${why}, and gives it no vote yet`);
    }
    default:
      return undefined;
  }
}

function election(who: string, { term, isPreVote, isTransfer }: Data<'electionStarted'>): string {
  if (isPreVote) return `${who} asks the others whether they would vote for it in term ${term}`;
  if (isTransfer) return `${who} has been told to take over, and asks for votes in term ${term}`;
  return `${who} asks for votes in term ${term}`;
}

/** Why a leader steps down. The entry has the term that it led. */
const STEPPED_DOWN: Readonly<Record<Data<'steppedDown'>['because'], string>> = {
  higherTerm: 'there is a newer term',
  quorumLost: 'it has not heard from a majority for too long',
  removed: 'it is no longer a member of the cluster',
};

/** What a server that takes a snapshot does with its log. */
function deletion({ lastIndex, deletedTo = lastIndex }: Data<'snapshotTaken'>): string {
  return deletedTo === 0 ? 'keeps its whole log' : `deletes its log up to entry ${deletedTo}`;
}

function range({ from, to }: Range): string {
  return from === to ? `entry ${from}` : `entries ${from} to ${to}`;
}

function entries(data: Range): string {
  return `${range(data)} ${data.from === data.to ? 'is' : 'are'}`;
}

function members({ index, voters, learners, outgoing }: Data<'configurationChanged'>): string {
  const also =
    learners.length === 0 ? '' : `. Still catching up: server${learners.length === 1 ? '' : 's'} ${names(learners)}`;
  const old = outgoing === undefined ? '' : `, together with a majority of the old ones (${names(outgoing)})`;
  return `entry ${index} changes the members. Now servers ${names(voters)} vote${old}${also}`;
}

function tellAsker({ kind, address, data }: RaftTraceEntry): Sentence | undefined {
  const who = name(address);
  switch (kind) {
    case 'operationInvoked': {
      const { operation } = data;
      const jobId = operation.op === 'submit' ? operation.jobId : undefined;
      return say('detail', `${who} sends request ${data.number}: ${inWords(operation)}`, jobId);
    }
    case 'operationReturned': {
      const tries = data.tries > 1 ? `, after ${data.tries} attempts` : '';
      const heard = `${who} gets an answer to request ${data.number}${tries}`;
      if (data.status !== 'ok') return say('trouble', `${heard}: refused`);
      return say('detail', `${heard}: ${resultInWords(data.result).replace(/^, (?:but )?/, '') || 'done'}`);
    }
    case 'operationUnknown':
      return say(
        'trouble',
        `${who} gives up on request ${data.number}, because ${UNKNOWN[data.because]}. It will never know whether the request was carried out`,
      );
    case 'operationRetried':
      return say('detail', `${who} sends request ${data.number} again, to ${name(data.to)} (attempt ${data.tries})`);
    case 'workStarted': {
      const again = data.receiveCount > 1 ? ` (delivery ${data.receiveCount})` : '';
      return say('detail', `${who} starts on job ${data.jobId}${again}`, data.jobId);
    }
    case 'workSucceeded':
      return say('detail', `${who} has finished job ${data.jobId}`, data.jobId);
    case 'workFailed':
      return say('trouble', `${who} fails on job ${data.jobId}: ${data.reason}`, data.jobId);
    default:
      return undefined;
  }
}

const UNKNOWN: Readonly<Record<Data<'operationUnknown'>['because'], string>> = {
  noAnswer: 'no answer came',
  leadershipLost: 'the leader was replaced in the meantime',
  sessionExpired: 'the cluster has deleted its session',
};
