import { cacheByRun } from '#engine/failures/cacheByRun.ts';
import { listEntries } from '../../../../../common/programs/levelHelpers.ts';
import type { RaftRun } from '../../../../model/types.ts';
import {
  type Call,
  findLastCall,
  findSender,
  getClusterAt,
  getStateAfter,
  isAppend,
  listCalls,
  listCallsBetween,
} from '../history.ts';
import { countSharedEntries, isSameEntry } from '../state.ts';

/* Leader Append-Only (the Raft paper's Figure 3): a log loses entries only because a leader's request says so. */

/** With `call`, a server removed or replaced its entries from `index` on, of its own accord. */
export type Withdrawal = { readonly kind: 'withdrawn'; readonly call: Call; readonly index: number };

/**
 * A program may queue a request and apply it from a timer or an event loop. So any request counts that the server hasn't
 * answered yet, or that came after the entry, from a leader without it.
 */
function isRequested(run: RaftRun, { server, entryId, eventId, before }: Call, index: number): boolean {
  const findOwnCall = (matches: (call: Call) => boolean) =>
    findLastCall(run, eventId, (call) => call.server === server && matches(call));
  const entry = before.log[index];
  const startId = findOwnCall(({ name }) => name === 'crash')?.entryId ?? 0;
  const addedId = findOwnCall((call) => !isSameEntry(call.before.log[index], entry))?.entryId ?? 0;
  return listEntries(run, 'messageDelivered').some(({ id, address }) => {
    const request = address === server && id > startId && id < entryId ? findSender(run, id) : undefined;
    if (request === undefined || !isAppend(request)) return false;
    if (id > addedId && !isSameEntry(request.before.log[index], entry)) return true;
    return findOwnCall((reply) => reply.request === request && reply.entryId > id) === undefined;
  });
}

/** `edits` are one server's for one message or timer. Only their result counts, because nobody can see the log in between. */
function findWithdrawal(run: RaftRun, edits: readonly Call[]): Withdrawal | undefined {
  const { before, server, eventId, trigger } = edits[0]!;
  const after = getStateAfter(edits.at(-1)!);
  const index = countSharedEntries(before.log, after.log);
  if (index === before.log.length || isAppend(trigger)) return undefined;
  const call = edits.find((edit) => !isSameEntry(getStateAfter(edit).log[index], before.log[index]))!;
  const end = getStateAfter(findLastCall(run, Infinity, (other) => other.eventId === eventId)!);
  const start = getClusterAt(run, eventId)[server]!.state;
  const leadsThroughout = start.role === 'leader' && end.role === 'leader';
  return leadsThroughout || !isRequested(run, call, index) ? { kind: 'withdrawn', call, index } : undefined;
}

/** The withdrawal of which this call is a part. */
export function findWithdrawalWith(run: RaftRun, { name, server, eventId, atMicros }: Call): Withdrawal | undefined {
  if (name !== 'splice') return undefined;
  const isEdit = (call: Call) => call.name === 'splice' && call.server === server && call.eventId === eventId;
  return findWithdrawal(run, listCallsBetween(run, atMicros, atMicros).filter(isEdit));
}

export const listWithdrawals = cacheByRun((run: RaftRun): readonly Withdrawal[] =>
  listCalls(run).flatMap((call) => {
    const withdrawal = findWithdrawalWith(run, call);
    return withdrawal?.call === call ? withdrawal : [];
  }),
);

export const isWithdrawal = (run: RaftRun, edit: Call): boolean => findWithdrawalWith(run, edit) !== undefined;
