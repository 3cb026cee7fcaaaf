import type { NamePair } from '#engine/curriculum/lesson.ts';

/** Maps our terms to those of the Raft paper (Ongaro and Ousterhout 2014, Figure 2) and the dissertation. */
export const names: readonly NamePair[] = [
  {
    ours: 'Leader, follower, candidate',
    theirs: 'the same',
    is: 'A server’s three roles. The leader orders the entries, a follower copies them, and a candidate asks for votes.',
  },
  {
    ours: 'Term',
    theirs: 'currentTerm',
    is: 'A number that goes up with each election. Every message carries it, so a lower term shows that the sender is out of date.',
  },
  {
    ours: 'Election timeout',
    theirs: 'election timeout',
    is: 'How long a server waits to hear from a leader before it asks for votes. The length is picked at random each time.',
  },
  {
    ours: 'Vote request',
    theirs: 'RequestVote',
    is: 'A candidate asks the other servers for their votes.',
  },
  {
    ours: 'Entry',
    theirs: 'log entry',
    is: 'One command in the log, with its position and the term in which a leader added it.',
  },
  {
    ours: 'Append, heartbeat',
    theirs: 'AppendEntries',
    is: 'The message in which the leader sends entries to a follower. If it has no entries, it’s a heartbeat.',
  },
  {
    ours: 'Committed',
    theirs: 'commitIndex',
    is: 'The log will never change up to this point, so these entries can be confirmed to clients.',
  },
  {
    ours: 'Queue',
    theirs: 'state machine',
    is: 'Applies the committed commands in order, so the same log produces the same queue on every server.',
  },
  {
    ours: 'Session, idempotency key',
    theirs: 'client session, serial number',
    is: 'What the queue remembers about a client, so that a retried request is applied only once.',
  },
];
