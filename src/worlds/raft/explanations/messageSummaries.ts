import type { ClientReply, RaftMessage } from '../model/protocol/index.ts';
import { formatOperation, formatResult } from './wording.ts';

/** A short title for a Raft message, such as "Entries 4 to 6, in term 3". */
export function formatRaftMessage(message: RaftMessage): string {
  switch (message.kind) {
    case 'preVote':
      return `Would you vote for me in term ${message.term}?`;
    case 'requestVote':
      return `Vote request in term ${message.term}`;
    case 'preVoteReply':
      return message.granted
        ? `Yes, I would vote for you in term ${message.forTerm}`
        : `No, not in term ${message.forTerm}`;
    case 'requestVoteReply':
      return message.granted ? `Vote in term ${message.forTerm}` : `No vote in term ${message.forTerm}`;
    case 'appendEntries': {
      const { entries, term } = message;
      if (entries.length === 0) return `Heartbeat of term ${term}`;
      return entries.length === 1
        ? `Entry ${entries[0]!.index}, in term ${term}`
        : `Entries ${entries[0]!.index} to ${entries.at(-1)!.index}, in term ${term}`;
    }
    case 'appendEntriesReply':
      // A learner's server gives no reason, and may not have compared the logs.
      if ('body' in message) return `${message.success ? 'Accepted' : 'Refused'} in term ${message.term}`;
      return message.success
        ? `I have everything up to entry ${message.matchIndex}`
        : `My log differs at entry ${message.refusedIndex}`;
    case 'installSnapshot':
      return `Chunk ${message.chunk + 1} of ${message.chunks} of a snapshot up to entry ${message.lastIndex}`;
    case 'installSnapshotReply':
      return `I have ${message.chunksTaken} chunks of the snapshot`;
    case 'timeoutNow':
      return `Take over from term ${message.term}`;
    case 'request':
      return `Request ${message.number}: ${formatOperation(message.operation)}`;
    case 'reply':
      return `Reply to request ${message.number}: ${REPLY_TEXTS[message.status]}${
        message.status === 'ok' ? formatResult(message.result) : ''
      }`;
  }
}

const REPLY_TEXTS: Readonly<Record<ClientReply['status'], string>> = {
  ok: 'done',
  refused: 'I am not the leader',
  unknown: 'I am no longer the leader, and the outcome is unknown',
  sessionExpired: 'I do not know your session',
};
