import type { ElectionMessage } from '../protocol/messages.ts';
import type { Entry } from '../types.ts';

/** How many messages were sent, by purpose. */
export type Messages = {
  /** To get or release the lease: requests and answers, notices of a watch, elections of the bully algorithm. */
  readonly election: number;
  /** To keep the lease and to see who holds it: renewals, pings, heartbeats, questions about the record, and answers. */
  readonly upkeep: number;
  /** Jobs: submissions, lists, writes, assignments, results, and answers. */
  readonly work: number;
};

export const NO_MESSAGES: Messages = { election: 0, upkeep: 0, work: 0 };

const PURPOSES: { readonly [purpose in 'election' | 'upkeep']: readonly ElectionMessage['kind'][] } = {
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

/** Counts one more message under its purpose. */
export function countMessage(messages: Messages, { data }: Entry<'messageSent'>): Messages {
  const { kind } = data.message;
  const purpose = PURPOSES.election.includes(kind) ? 'election' : PURPOSES.upkeep.includes(kind) ? 'upkeep' : 'work';
  const { election, upkeep, work } = messages;
  const next = { election, upkeep, work };
  next[purpose] += 1;
  return next;
}
