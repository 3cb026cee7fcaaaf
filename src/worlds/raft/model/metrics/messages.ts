import { defineCounters } from '#engine/simulation/metrics/counters.ts';
import type { RaftTraceEntry, ReplicatedQueue } from '../types.ts';

/** Sent messages, by purpose. Most entries are messages, so they have a small table that is cheap to copy. */
export const messageCounters = defineCounters<ReplicatedQueue>()({
  electionsMessages: { label: 'Messages for elections' },
  logMessages: { label: 'Messages for the log' },
  snapshotsMessages: { label: 'Messages for snapshots' },
  requestsMessages: { label: 'Messages to and from clients' },
});

export type RaftMessageCounts = typeof messageCounters.zero;

export function countMessage(messages: RaftMessageCounts, { data }: RaftTraceEntry<'messageSent'>): RaftMessageCounts {
  switch (data.message.kind) {
    case 'appendEntries':
    case 'appendEntriesReply':
      return messageCounters.add(messages, 'logMessages');
    case 'preVote':
    case 'preVoteReply':
    case 'requestVote':
    case 'requestVoteReply':
    case 'timeoutNow':
      return messageCounters.add(messages, 'electionsMessages');
    case 'installSnapshot':
    case 'installSnapshotReply':
      return messageCounters.add(messages, 'snapshotsMessages');
    case 'request':
    case 'reply':
      return messageCounters.add(messages, 'requestsMessages');
  }
}
