import { emptySmallMap } from '#engine/simulation/kernel/smallMap.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { type PendingCall, ProgramError } from '#engine/simulation/programs/protocol.ts';
import { update } from '../../../../../common/programs/programCalls.ts';
import type { Leadership } from '../../../../model/protocol/index.ts';
import { isSameEntry, type LogEntry, type RaftState } from '../state.ts';
import { applyCommitted } from './clientRequests.ts';
import { isCount, isEntry, note, type ServerData, type ServerTurn, toDisk } from './serverData.ts';

/* Validates a program's changes to its `state`, and shows them as the built-in server's data and facts. */

const ROLES: readonly unknown[] = ['follower', 'candidate', 'leader'];

/** The picture reads no other field of it. */
const LEADERSHIP = { progress: emptySmallMap() } as Leadership;

/** What the value should have been. Undefined if the change is valid. */
function findExpectedValue({ name, args: [key, value] }: PendingCall, data: ServerData): string | undefined {
  if (name === 'splice') {
    const isInLog = isCount(key) && key > 0 && key <= data.state.log.length;
    return isInLog && Array.isArray(value) && value.every(isEntry) ? undefined : 'an array of { term, command }';
  }
  if (key === 'role') return ROLES.includes(value) ? undefined : '"follower", "candidate" or "leader"';
  if (key === 'votedFor')
    return value === null || data.configuration.voters.includes(value as Address)
      ? undefined
      : 'a server’s name or null';
  const isCounter = key === 'currentTerm' || key === 'commitIndex';
  return isCounter && isCount(value) ? undefined : 'a whole number of at least 0';
}

/** For the calls `set(field, value)` and `splice(index, entries)`, which may come from a link's tape. */
export function checkChange(call: PendingCall, data: ServerData): void {
  const expected = findExpectedValue(call, data);
  if (expected === undefined) return;
  const field = call.name === 'splice' ? 'log' : call.args[0];
  throw new ProgramError(`state.${field} must be ${expected}, not ${JSON.stringify(call.args[1])}.`, call.line);
}

function showRole(turn: ServerTurn, before: RaftState): void {
  const { role, currentTerm: term } = turn.data.state;
  const votes = turn.data.candidacy?.granted.length ?? 1;
  if (before.role === 'leader') note(turn, { kind: 'steppedDown', term: before.currentTerm, because: 'higherTerm' });
  update(turn, { leaderId: undefined, candidacy: undefined, leadership: undefined });
  if (role === 'candidate') {
    note(turn, { kind: 'electionStarted', term, isPreVote: false, isTransfer: false });
    update(turn, { candidacy: { term, granted: [turn.env.address], refused: [], isTransfer: false } });
  } else if (role === 'leader') {
    note(turn, { kind: 'leaderElected', term, votes });
    update(turn, { leadership: LEADERSHIP, lastLedTerm: term });
  }
}

function showDiscardedEntries(turn: ServerTurn, before: RaftState): void {
  const isGone = (entry: LogEntry, index: number) => !isSameEntry(entry, turn.data.state.log[index]);
  const from = before.log.findIndex(isGone);
  if (from > 0) note(turn, { kind: 'entriesDiscarded', from, to: before.log.findLastIndex(isGone) });
}

/** Lets the changes since the program last waited take effect. Returns the server's role. */
export function settle(turn: ServerTurn): string {
  const { state, settled: before } = turn.data;
  if (state === before) return state.role;
  update(turn, { settled: state, disk: toDisk(state, turn.data) });
  if (state.role !== before.role || state.currentTerm !== before.currentTerm) showRole(turn, before);
  if (state.log !== before.log) showDiscardedEntries(turn, before);
  applyCommitted(turn);
  return state.role;
}
