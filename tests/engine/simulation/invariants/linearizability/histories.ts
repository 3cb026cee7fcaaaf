/** Helpers to generate histories from a sequential object, and to feed them to the checker. */
import {
  abandon,
  complete,
  invoke,
  type Model,
  type OperationHistory,
  startHistory,
} from '#engine/simulation/invariants/linearizability/index.ts';

export type HistoryEvent<I, O> =
  | {
      readonly kind: 'invoked';
      readonly id: string;
      readonly client: string;
      readonly input: I;
      readonly atMicros: number;
    }
  | { readonly kind: 'returned'; readonly id: string; readonly output: O; readonly atMicros: number }
  | { readonly kind: 'abandoned'; readonly id: string; readonly atMicros: number };

/** A sequential implementation of an object. */
export type Program<S, I, O> = {
  readonly initial: S;
  readonly apply: (state: S, input: I) => readonly [O, S];
};

/** Applies one event to a history. */
export function applyEvent<S, I, O>(
  history: OperationHistory<S, I, O>,
  event: HistoryEvent<I, O>,
  entryId: number,
): OperationHistory<S, I, O> {
  const { id, atMicros } = event;
  if (event.kind === 'invoked') {
    return invoke(history, { id, client: event.client, input: event.input, atMicros, entryId });
  }
  return event.kind === 'returned' ? complete(history, id, event.output, atMicros, entryId) : abandon(history, id);
}

export function buildHistory<S, I, O>(
  model: Model<S, I, O>,
  events: readonly HistoryEvent<I, O>[],
  options: { readonly stepLimit?: number } = {},
): OperationHistory<S, I, O> {
  return events.reduce((history, event, i) => applyEvent(history, event, i + 1), startHistory(model, options));
}

/** A seeded generator of integers in [0, count) (mulberry32). */
export function createRandomInt(seed: number): (count: number) => number {
  let a = seed | 0;
  return (count) => {
    a = (a + 0x6d2b79f5) | 0;
    let t = Math.imul(a ^ (a >>> 15), a | 1);
    t = (t + Math.imul(t ^ (t >>> 7), t | 61)) ^ t;
    return Math.floor((((t ^ (t >>> 14)) >>> 0) / 4294967296) * count);
  };
}

export type Workload<I> = {
  readonly operations: number;
  readonly clients: number;
  readonly input: (draw: (count: number) => number, client: string, number: number) => I;
  /** The percentage of operations that the client abandons. */
  readonly abandonedPercent?: number;
  /** The longest time between a client's answer and its next call; 0 makes it call at once. */
  readonly thinkMaxMicros?: number;
};

/**
 * Simulates clients that each run one operation at a time. An operation takes effect at one instant between its call
 * and return or, if abandoned, later or never. The history is therefore linearizable.
 */
export function generateHistory<S, I, O>(
  program: Program<S, I, O>,
  keyOf: (input: I) => string,
  workload: Workload<I>,
  draw: (count: number) => number,
): HistoryEvent<I, O>[] {
  const events: HistoryEvent<I, O>[] = [];
  const states = new Map<string, S>();
  type ScheduledAction = { readonly atMicros: number; readonly seq: number; readonly act: () => void };
  const queue: ScheduledAction[] = [];
  let seq = 0;
  let begun = 0;
  const at = (atMicros: number, act: () => void) => {
    queue.push({ atMicros, seq: seq++, act });
  };
  const call = (client: string, atMicros: number) => {
    if (begun >= workload.operations) return;
    const id = `${begun++}`;
    const input = workload.input(draw, client, begun);
    events.push({ kind: 'invoked', id, client, input, atMicros });
    const effectAt = atMicros + draw(5);
    const next = (from: number) => at(from + draw((workload.thinkMaxMicros ?? 4) + 1), () => call(client, nowMicros));
    if (draw(100) < (workload.abandonedPercent ?? 0)) {
      const gaveUpAt = atMicros + draw(6);
      if (draw(3) > 0) at(effectAt + draw(30), () => void effect(input));
      at(gaveUpAt, () => {
        events.push({ kind: 'abandoned', id, atMicros: gaveUpAt });
        next(gaveUpAt);
      });
      return;
    }
    const returnAt = effectAt + draw(5);
    at(effectAt, () => {
      const output = effect(input);
      at(returnAt, () => {
        events.push({ kind: 'returned', id, output, atMicros: returnAt });
        next(returnAt);
      });
    });
  };
  const effect = (input: I): O => {
    const key = keyOf(input);
    const [output, state] = program.apply(states.get(key) ?? program.initial, input);
    states.set(key, state);
    return output;
  };
  let nowMicros = 0;
  for (let i = 0; i < workload.clients; i += 1) at(draw(4), () => call(`client ${i}`, nowMicros));
  while (queue.length > 0) {
    let first = 0;
    for (let i = 1; i < queue.length; i += 1) {
      const [a, b] = [queue[i]!, queue[first]!];
      if (a.atMicros < b.atMicros || (a.atMicros === b.atMicros && a.seq < b.seq)) first = i;
    }
    const [due] = queue.splice(first, 1);
    nowMicros = due!.atMicros;
    due!.act();
  }
  return events;
}
