import type { ElectionMessage } from '../protocol/messages.ts';
import type { Entry } from '../types.ts';

/** Counts of sent messages, by purpose. */
export type MessageCounts = {
  /** Acquiring or releasing leadership: requests and replies, watch notifications, bully elections. */
  readonly election: number;
  /** Keeping the lease and finding its holder: renewals, pings, heartbeats, lease record reads, and their replies. */
  readonly upkeep: number;
  /** Jobs: submissions, lists, writes, assignments, results, and their replies. */
  readonly work: number;
};

export const EMPTY_MESSAGE_COUNTS: MessageCounts = { election: 0, upkeep: 0, work: 0 };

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
  const purpose = KINDS_BY_PURPOSE.election.includes(kind)
    ? 'election'
    : KINDS_BY_PURPOSE.upkeep.includes(kind)
      ? 'upkeep'
      : 'work';
  const { election, upkeep, work } = messages;
  const next = { election, upkeep, work };
  next[purpose] += 1;
  return next;
}
