import type { Address, Json } from '#engine/simulation/kernel/types.ts';
import type { PendingCall } from '#engine/simulation/programs/protocol.ts';

/* A learner's `state`, as its calls report it. The driver, the director and the checks all read it. */

/** `command` is a client's, such as "job 7". Anything else is a no-op. */
export type LogEntry = { readonly term: number; readonly command?: Json };

/** The log begins with a placeholder, so that its indices are the paper's. */
export type Saved = {
  readonly currentTerm: number;
  readonly votedFor: Address | null;
  readonly log: readonly LogEntry[];
};

export type RaftState = Saved & { readonly role: string; readonly commitIndex: number };

export const NOTHING_SAVED: Saved = { currentTerm: 0, votedFor: null, log: [{ term: 0 }] };

export const toSaved = ({ currentTerm, votedFor, log }: Saved): Saved => ({ currentTerm, votedFor, log });

export const restore = (saved: Saved): RaftState => ({ ...saved, role: 'follower', commitIndex: 0 });

export function applyChange(state: RaftState, { name, args: [key, value] }: PendingCall): RaftState {
  if (name === 'set') return { ...state, [key as string]: value };
  if (name !== 'splice') return state;
  return { ...state, log: [...state.log.slice(0, key as number), ...(value as readonly LogEntry[])] };
}

/** A program's own no-op may be an object, which each server has a copy of. */
const isSameCommand = (a: Json = null, b: Json = null): boolean =>
  a === b || (typeof a === 'object' && JSON.stringify(a) === JSON.stringify(b));

export const isSameEntry = (a: LogEntry | undefined, b: LogEntry | undefined): boolean =>
  a?.term === b?.term && isSameCommand(a?.command, b?.command);

/** The length of two logs' common prefix, which is also the first index at which they differ. */
export function countSharedEntries(log: readonly LogEntry[], other: readonly LogEntry[]): number {
  const index = log.findIndex((entry, at) => !isSameEntry(entry, other[at]));
  return index < 0 ? log.length : index;
}

export const findJobId = ({ command }: LogEntry): number | undefined =>
  Number(/^job (\d+)$/.exec(String(command))?.[1]) || undefined;

export const formatEntry = (entry: LogEntry): string => (findJobId(entry) ? String(entry.command) : 'a no-op');

/** Whether a voter with this state must refuse the candidate (Raft paper, section 5.4.1). */
export function hasNewerLog(voter: Saved, candidate: Saved): boolean {
  const voterTerm = voter.log.at(-1)!.term;
  const candidateTerm = candidate.log.at(-1)!.term;
  return voterTerm === candidateTerm ? voter.log.length > candidate.log.length : voterTerm > candidateTerm;
}

/** One of them leads, and all are in its term. */
export function agreeOnLeader(states: readonly RaftState[]): boolean {
  const leaders = states.filter(({ role }) => role === 'leader');
  return leaders.length === 1 && states.every(({ currentTerm }) => currentTerm === leaders[0]!.currentTerm);
}
