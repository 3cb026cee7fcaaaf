import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { LogIndex } from './entry.ts';
import type { Result } from './operations.ts';

/*
 * The sessions of the clients (dissertation §6.3). A session has the replies that its client may still ask for again.
 * So a repeated command is answered from memory and is not carried out twice. Sessions are part of the replicated
 * state: if only the leader had them, its crash would delete them.
 */

/** A reply that is kept until the client confirms that it has it. */
export type SavedReply = { readonly number: number; readonly result: Result };

export type ClientSession = {
  readonly client: Address;
  /** The index of the last entry that used the session. The session that was unused for longest is deleted first. */
  readonly lastUsedIndex: LogIndex;
  /** The client has all replies to lower numbers. A command with a lower number comes too late to be recognised. */
  readonly firstOpenNumber: number;
  /** In the order in which the commands were carried out, oldest first. */
  readonly replies: readonly SavedReply[];
};

/** By session number, which is the index of the entry that registered it. */
export type Sessions = PersistentMap<LogIndex, ClientSession>;

export const NO_SESSIONS: Sessions = emptyMap();

/**
 * The most sessions that are kept. A limit by number and last use gives the same result on every server, because it depends
 * only on the log (dissertation §6.3). With a limit by each server's own clock, the servers would differ.
 */
export const MAX_SESSIONS = 64;

/** Opens a session with the index of its entry as its number. If there are too many, the one that was unused for longest goes. */
export function registerSession(sessions: Sessions, client: Address, index: LogIndex): Sessions {
  return evictOldest(sessions.set(index, { client, lastUsedIndex: index, firstOpenNumber: 0, replies: [] }));
}

/**
 * What the session knows about a command. `new`: it has not been carried out. `kept`: it has, with this reply. `expired`: the
 * session is unknown, or the reply was deleted, so the command must not be carried out (dissertation §6.3).
 */
export type SessionAnswer =
  { readonly is: 'new' } | { readonly is: 'expired' } | { readonly is: 'kept'; readonly result: Result };

const NEW: SessionAnswer = { is: 'new' };
const EXPIRED: SessionAnswer = { is: 'expired' };

export function askSession(sessions: Sessions, session: LogIndex, number: number): SessionAnswer {
  const known = sessions.get(session);
  if (known === undefined) return EXPIRED;
  const kept = known.replies.find((reply) => reply.number === number);
  if (kept !== undefined) return { is: 'kept', result: kept.result };
  return number < known.firstOpenNumber ? EXPIRED : NEW;
}

/** The reply that a session has for a number, if any. */
export function savedReply(sessions: Sessions, session: LogIndex, number: number): Result | undefined {
  return sessions.get(session)?.replies.find((reply) => reply.number === number)?.result;
}

/** The part of a command that its session needs. */
export type SessionUse = {
  readonly client: Address;
  readonly session: LogIndex;
  readonly number: number;
  readonly firstOpenNumber: number;
};

/**
 * Keeps a reply, and deletes those that the client has. Opens the session if it is unknown. Only a table that just the leader
 * has needs that; the replicated one checks first (`askSession`).
 */
export function rememberReply(sessions: Sessions, use: SessionUse, result: Result, index: LogIndex): Sessions {
  const known = sessions.get(use.session);
  const replies = [...openReplies(known, use.firstOpenNumber), { number: use.number, result }];
  const next = used(known, use, replies, index);
  const remembered = sessions.set(use.session, next);
  return known === undefined ? evictOldest(remembered) : remembered;
}

/** Notes that a session was used by a command that had been carried out before. */
export function touchSession(sessions: Sessions, use: SessionUse, index: LogIndex): Sessions {
  const known = sessions.get(use.session);
  if (known === undefined) return sessions;
  return sessions.set(use.session, used(known, use, openReplies(known, use.firstOpenNumber), index));
}

function used(
  known: ClientSession | undefined,
  use: SessionUse,
  replies: readonly SavedReply[],
  index: LogIndex,
): ClientSession {
  // An old repetition may arrive late. Replies that were deleted stay deleted.
  const firstOpenNumber = Math.max(known?.firstOpenNumber ?? 0, use.firstOpenNumber);
  return { client: known?.client ?? use.client, lastUsedIndex: index, firstOpenNumber, replies };
}

function openReplies(known: ClientSession | undefined, firstOpenNumber: number): readonly SavedReply[] {
  if (known === undefined) return [];
  return known.replies.every((reply) => reply.number >= firstOpenNumber)
    ? known.replies
    : known.replies.filter((reply) => reply.number >= firstOpenNumber);
}

function evictOldest(sessions: Sessions): Sessions {
  if (sessions.size <= MAX_SESSIONS) return sessions;
  let oldest: LogIndex | undefined;
  let oldestUse = Number.POSITIVE_INFINITY;
  sessions.forEach(({ lastUsedIndex }, session) => {
    if (lastUsedIndex >= oldestUse) return;
    oldest = session;
    oldestUse = lastUsedIndex;
  });
  return oldest === undefined ? sessions : sessions.delete(oldest);
}
