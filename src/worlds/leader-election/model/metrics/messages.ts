import { defineCounters } from '#engine/simulation/metrics/counters.ts';
import type { ElectionMessage } from '../protocol/messages.ts';
import type { Entry, LeaderElection } from '../types.ts';

/** Sent messages, by purpose. Most entries are messages, so they have a small table that is cheap to copy. */
export const messageCounters = defineCounters<LeaderElection>()({
  /** Acquiring or releasing leadership: requests and replies, watch notifications, bully elections. */
  electionMessages: { label: 'Messages for elections' },
  /** Keeping the lease and finding its holder: renewals, pings, heartbeats, lease record reads, and their replies. */
  upkeepMessages: { label: 'Renewals and heartbeats' },
  /** Jobs: submissions, lists, writes, assignments, results, and their replies. */
  workMessages: { label: 'Messages about jobs' },
});

export type MessageCounts = typeof messageCounters.zero;

const KINDS_BY_PURPOSE: { readonly [purpose in 'election' | 'upkeep']: readonly ElectionMessage['kind'][] } = {
  election: [
    'acquire',
    'granted',
    'denied',
    'release',
    'join',
    'look',
    'standing',
    'leave',
    'watchFired',
    'election',
    'answer',
    'victory',
  ],
  upkeep: [
    'observe',
    'record',
    'renew',
    'renewed',
    'lost',
    'ping',
    'pong',
    'check',
    'checked',
    'heartbeat',
    'grantAnnounced',
  ],
};

export function countMessage(messages: MessageCounts, { data }: Entry<'messageSent'>): MessageCounts {
  const { kind } = data.message;
  if (KINDS_BY_PURPOSE.election.includes(kind)) return messageCounters.add(messages, 'electionMessages');
  return messageCounters.add(messages, KINDS_BY_PURPOSE.upkeep.includes(kind) ? 'upkeepMessages' : 'workMessages');
}
