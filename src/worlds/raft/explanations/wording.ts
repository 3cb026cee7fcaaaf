import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Configuration, Entry, Operation, RaftMessage, Result } from '../model/protocol/index.ts';

/** Formats a client's or worker's operation: "write x = 2". */
export function formatOperation(operation: Operation): string {
  switch (operation.op) {
    case 'register':
      return 'open a session';
    case 'submit':
      return `submit job ${operation.jobId}`;
    case 'receive':
      return 'get a job';
    case 'complete':
      return 'report a job as done';
    case 'fail':
      return 'report a failed attempt';
    case 'write':
      return `write ${operation.key} = ${operation.value}`;
    case 'compareAndSet':
      return `write ${operation.key} = ${operation.value} if it is ${operation.expected ?? 'not set'}`;
    case 'read':
      return `read ${operation.key}`;
  }
}

/** "S1–3", "S1,2,5". */
function formatMembers(members: readonly Address[]): string {
  const numbers = members.map((member) => parseAddress(member).number!).sort((a, b) => a - b);
  const isRange = numbers.length > 2 && numbers.at(-1)! - numbers[0]! === numbers.length - 1;
  return `S${isRange ? `${numbers[0]}–${numbers.at(-1)}` : numbers.join()}`;
}

/** "S1–3 (S4)" with a learner, and "S1–3→S1–4" during a joint change. */
function formatConfiguration({ voters, learners, outgoing }: Configuration): string {
  const members = (outgoing ? [outgoing, voters] : [voters]).map(formatMembers).join('→');
  return learners.length > 0 ? `${members} (${formatMembers(learners)})` : members;
}

/** A log entry, short enough for a cell: "job 3", "x=1". */
export function formatEntryLabel(entry: Entry): string {
  if (entry.kind === 'noOp') return 'no-op';
  if (entry.kind === 'configuration') return formatConfiguration(entry.configuration);
  return formatOperationLabel(entry.command.operation);
}

export function formatOperationLabel(operation: Operation): string {
  switch (operation.op) {
    case 'register':
      return 'session';
    case 'submit':
      return `job ${operation.jobId}`;
    case 'receive':
      return 'get job';
    case 'complete':
      return 'done';
    case 'fail':
      return 'failed';
    case 'write':
      return `${operation.key}=${operation.value}`;
    case 'compareAndSet':
      return `${operation.key}=${operation.value}?`;
    case 'read':
      return `read ${operation.key}`;
  }
}

/** Formats a result as the end of a sentence; empty if "done" is enough. */
export function formatResult(result: Result | undefined): string {
  if (result === undefined) return '';
  if ('isSet' in result) return result.isSet ? '' : ', but the old value was a different one';
  if ('value' in result) return result.value === null ? ', there is no value yet' : `, the value is ${result.value}`;
  if ('isEmpty' in result) return ', there is no job';
  if ('jobId' in result) return `, job ${result.jobId}`;
  if ('isDuplicate' in result && result.isDuplicate) return ', the job was in the queue already';
  if ('isAccepted' in result && !result.isAccepted) return ', but it came too late';
  return '';
}

/** The display name of each message kind. */
export const RAFT_MESSAGE_NAMES: Readonly<Record<RaftMessage['kind'], string>> = {
  preVote: 'poll before an election',
  preVoteReply: 'reply to a poll',
  requestVote: 'vote request',
  requestVoteReply: 'vote',
  appendEntries: 'heartbeat or entries',
  appendEntriesReply: 'acknowledgement',
  installSnapshot: 'snapshot chunk',
  installSnapshotReply: 'snapshot acknowledgement',
  timeoutNow: 'leadership transfer',
  request: 'request',
  reply: 'reply',
};
