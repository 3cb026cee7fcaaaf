/**
 * Two independent reference checkers for single-key histories: brute force over all orders, and Wing & Gong's algorithm
 * with Lowe's memoisation, as in Porcupine.
 */
import { type Model, UNKNOWN, type Unknown } from '#engine/simulation/invariants/linearizability/index.ts';
import type { HistoryEvent } from './histories.ts';

type ReferenceOperation<I, O> = {
  readonly input: I;
  readonly output: O | Unknown;
  readonly client: string;
  readonly calledAt: number;
  /** Infinity if the operation never returned. */
  returnedAt: number;
  readonly callIndex: number;
  readonly returnIndex: number;
};

function toOperations<I, O>(events: readonly HistoryEvent<I, O>[]): ReferenceOperation<I, O>[] {
  return events.flatMap((event, place) => {
    if (event.kind !== 'invoked') return [];
    const end = events.findIndex((other) => other.kind === 'returned' && other.id === event.id);
    const returned = events[end];
    const isReturned = returned?.kind === 'returned';
    const piece: ReferenceOperation<I, O> = {
      input: event.input,
      output: isReturned ? returned.output : UNKNOWN,
      client: event.client,
      calledAt: event.atMicros,
      returnedAt: isReturned ? returned.atMicros : Number.POSITIVE_INFINITY,
      callIndex: place,
      returnIndex: isReturned ? end : Number.POSITIVE_INFINITY,
    };
    return [piece];
  });
}

/** Whether `a` ended before `b` began. Within an instant, only a client's own operations are ordered. */
function precedes<I, O>(a: ReferenceOperation<I, O>, b: ReferenceOperation<I, O>): boolean {
  if (a.returnedAt === b.calledAt) return a.client === b.client && a.returnIndex < b.callIndex;
  return a.returnedAt < b.calledAt;
}

/** Tries every order of every choice of what took effect. */
export function isLinearizableByAllOrders<S, I, O>(
  model: Model<S, I, O>,
  events: readonly HistoryEvent<I, O>[],
): boolean {
  const visit = (state: S, left: readonly ReferenceOperation<I, O>[]): boolean =>
    left.every((one) => one.output === UNKNOWN) ||
    left.some((one) => {
      if (left.some((other) => other !== one && precedes(other, one))) return false;
      const { ok, state: next } = model.step(state, one.input, one.output);
      return (
        ok &&
        visit(
          next,
          left.filter((other) => other !== one),
        )
      );
    });
  return visit(model.initial, toOperations(events));
}

/** Wing & Gong's algorithm over a doubly linked list. It has no step limit, so use it only on easy histories. */
export function isLinearizableByWingGong<S, I, O>(
  model: Model<S, I, O>,
  events: readonly HistoryEvent<I, O>[],
): boolean {
  const operations = toOperations(events);
  type Entry = { readonly piece: number; readonly isCall: boolean; before: Entry; next: Entry | undefined };
  const order = operations.flatMap((piece, i) => [
    { piece: i, isCall: true, atMicros: piece.calledAt, place: piece.callIndex },
    { piece: i, isCall: false, atMicros: piece.returnedAt, place: piece.returnIndex },
  ]);
  order.sort((a, b) =>
    a.atMicros === b.atMicros
      ? Number(b.isCall) - Number(a.isCall) || (a.place < b.place ? -1 : 1)
      : a.atMicros < b.atMicros
        ? -1
        : 1,
  );
  const head = { piece: -1, isCall: false, next: undefined } as unknown as Entry;
  const returnOf: Entry[] = [];
  let last = head;
  for (const { piece, isCall } of order) {
    const entry: Entry = { piece, isCall, before: last, next: undefined };
    last.next = entry;
    last = entry;
    if (!isCall) returnOf[piece] = entry;
  }
  const unlink = (entry: Entry) => {
    entry.before.next = entry.next;
    if (entry.next !== undefined) entry.next.before = entry.before;
  };
  const relink = (entry: Entry) => {
    entry.before.next = entry;
    if (entry.next !== undefined) entry.next.before = entry;
  };
  const done = new Set<number>();
  const seen = new Set<string>();
  const stack: { readonly entry: Entry; readonly state: S }[] = [];
  let state = model.initial;
  let entry = head.next;
  while (entry !== undefined) {
    const piece = operations[entry.piece]!;
    if (entry.isCall) {
      const isBlocked = operations.some((other, i) => !done.has(i) && other !== piece && precedes(other, piece));
      const step = model.step(state, piece.input, piece.output);
      const key = `${[...done, entry.piece].sort((a, b) => a - b)}/${model.stateKey(step.state)}`;
      if (!isBlocked && step.ok && !seen.has(key)) {
        seen.add(key);
        stack.push({ entry, state });
        state = step.state;
        done.add(entry.piece);
        unlink(entry);
        unlink(returnOf[entry.piece]!);
        entry = head.next;
      } else entry = entry.next;
    } else {
      // Only operations that never return are left, and they need not take effect.
      if (piece.returnedAt === Number.POSITIVE_INFINITY) return true;
      const top = stack.pop();
      if (top === undefined) return false;
      state = top.state;
      done.delete(top.entry.piece);
      relink(returnOf[top.entry.piece]!);
      relink(top.entry);
      entry = top.entry.next;
    }
  }
  return true;
}
