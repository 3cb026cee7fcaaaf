import type { RaftEntryKind, RaftTraceEntry } from '../types.ts';

/** How many messages were sent, by purpose. */
export type Messages = {
  /** Votes and pre-votes, with the requests for them, and the order to take over. */
  readonly elections: number;
  /** Entries and heartbeats, and their confirmations. */
  readonly log: number;
  readonly snapshots: number;
  /** Requests of clients and workers, and replies. */
  readonly requests: number;
};

export const NO_MESSAGES: Messages = { elections: 0, log: 0, snapshots: 0, requests: 0 };

export const MESSAGE_KINDS: readonly RaftEntryKind[] = ['messageSent'];

/** Counts one more message under the purpose of its kind. */
export function countMessage(messages: Messages, { data }: RaftTraceEntry<'messageSent'>): Messages {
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
