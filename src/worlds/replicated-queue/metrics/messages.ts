import type { RaftEntryKind, RaftTraceEntry } from '../types.ts';

/** Counts of sent messages, by purpose. */
export type RaftMessageCounts = {
  /** RequestVote, PreVote, their replies, and TimeoutNow. */
  readonly elections: number;
  /** AppendEntries (including heartbeats) and their replies. */
  readonly log: number;
  readonly snapshots: number;
  /** Requests from clients and workers, and their replies. */
  readonly requests: number;
};

export const EMPTY_MESSAGE_COUNTS: RaftMessageCounts = { elections: 0, log: 0, snapshots: 0, requests: 0 };

export const MESSAGE_KINDS: readonly RaftEntryKind[] = ['messageSent'];

export function countMessage(messages: RaftMessageCounts, { data }: RaftTraceEntry<'messageSent'>): RaftMessageCounts {
  const { elections, log, snapshots, requests } = messages;
  switch (data.message.kind) {
    case 'appendEntries':
    case 'appendEntriesReply':
      return { elections, log: log + 1, snapshots, requests };
    case 'preVote':
    case 'preVoteReply':
    case 'requestVote':
    case 'requestVoteReply':
    case 'timeoutNow':
      return { elections: elections + 1, log, snapshots, requests };
    case 'installSnapshot':
    case 'installSnapshotReply':
      return { elections, log, snapshots: snapshots + 1, requests };
    case 'request':
    case 'reply':
      return { elections, log, snapshots, requests: requests + 1 };
  }
}
