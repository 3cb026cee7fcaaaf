/**
 * A history of operations that grows as a run plays, and whether it is linearizable (Herlihy & Wing, 1990). Histories
 * are immutable and share structure; each key is checked by itself.
 */
import { invariant } from '../../kernel/invariant.ts';
import { emptyMap, type PersistentMap } from '../../kernel/persistentMap.ts';
import type { Micros } from '../../kernel/types.ts';
import type { Call, Return } from './configuration.ts';
import { type Counterexample, explainViolation } from './explanation.ts';
import { createKeyCheck, type KeyCheck, recordAbandoned, recordCall, recordReturns } from './keyCheck.ts';
import { createOpenOperation, type Invocation, type Model, type Operation } from './model.ts';

export type OperationHistoryOptions = {
  /**
   * Model steps per return, for the depth-first and again for the breadth-first search. Beyond that the verdict is
   * `unknown`.
   */
  readonly stepLimit: number;
};

const DEFAULT_OPTIONS: OperationHistoryOptions = { stepLimit: 20_000 };

export type HistoryVerdict<I, O> =
  | { readonly kind: 'kept' }
  | ({ readonly kind: 'broken' } & Counterexample<I, O>)
  | { readonly kind: 'unknown'; readonly because: string };

type KeyHistory<S, I, O> = {
  /** The check without the returns of the latest instant. */
  readonly settled: KeyCheck<S, I, O>;
  /** The returns of the latest instant. A call that arrives later in the same microsecond is ordered before them. */
  readonly unsettled: readonly Omit<Return<I, O>, 'callsBefore'>[];
  /** The check including `unsettled`. */
  readonly current: KeyCheck<S, I, O>;
  readonly verdict: HistoryVerdict<I, O>;
};

export type OperationHistory<S, I, O> = {
  readonly model: Model<S, I, O>;
  readonly options: OperationHistoryOptions;
  readonly atMicros: Micros;
  readonly open: PersistentMap<string, { readonly key: string; readonly call: Call<I> }>;
  readonly keys: PersistentMap<string, KeyHistory<S, I, O>>;
  /** The keys whose verdict is not `kept`, ordered by when their verdict last changed. */
  readonly failingKeys: readonly string[];
};

export function startHistory<S, I, O>(
  model: Model<S, I, O>,
  options: Partial<OperationHistoryOptions> = {},
): OperationHistory<S, I, O> {
  return {
    model,
    options: { ...DEFAULT_OPTIONS, ...options },
    atMicros: 0,
    open: emptyMap(),
    keys: emptyMap(),
    failingKeys: [],
  };
}

/** Records a call. Times must not decrease. Within a microsecond, calls are ordered before returns. */
export function invoke<S, I, O>(
  history: OperationHistory<S, I, O>,
  invocation: Invocation<I>,
): OperationHistory<S, I, O> {
  const { id, client, atMicros } = invocation;
  invariant(atMicros >= history.atMicros, `operation ${id} begins in the past`);
  invariant(!history.open.has(id), `operation ${id} is already open`);
  const key = getKey(history, invocation);
  const before = settledBefore(history, key, atMicros);
  const own = before.unsettled.filter((item) => item.call.invocation.client === client);
  const after = own.map((item) => item.call.index);
  const inputKey = JSON.stringify(invocation.input);
  const call: Call<I> = { index: before.settled.events.calls.endIndex, invocation, inputKey, after };
  const settled = recordCall(before.settled, call);
  const current = recordReturns(settled, before.unsettled, history.options.stepLimit);
  const open = history.open.set(id, { key, call });
  return withKey({ ...history, atMicros, open }, key, { settled, unsettled: before.unsettled, current });
}

/** Records the return of an open operation. */
export function complete<S, I, O>(
  history: OperationHistory<S, I, O>,
  id: string,
  output: O,
  atMicros: Micros,
  entryId: number,
): OperationHistory<S, I, O> {
  invariant(atMicros >= history.atMicros, `the answer to operation ${id} comes in the past`);
  const { key, call } = openCall(history, id);
  const before = settledBefore(history, key, atMicros);
  const returned = { call, output, atMicros, entryId };
  const unsettled = [...before.unsettled, returned];
  const current = recordReturns(before.current, [returned], history.options.stepLimit);
  const open = history.open.delete(id);
  return withKey({ ...history, atMicros, open }, key, { settled: before.settled, unsettled, current });
}

/** Marks an open operation as never returning. It may still take effect at any time, or never. */
export function abandon<S, I, O>(history: OperationHistory<S, I, O>, id: string): OperationHistory<S, I, O> {
  const { key, call } = openCall(history, id);
  const before = history.keys.get(key)!;
  const settled = recordAbandoned(before.settled, call);
  const current = before.unsettled.length === 0 ? settled : recordAbandoned(before.current, call);
  return withKey({ ...history, open: history.open.delete(id) }, key, { settled, unsettled: before.unsettled, current });
}

/** Whether the history so far is linearizable. Open operations may or may not have taken effect. */
export function getHistoryVerdict<S, I, O>(history: OperationHistory<S, I, O>): HistoryVerdict<I, O> {
  const verdicts = history.failingKeys.map((key) => history.keys.get(key)!.verdict);
  return verdicts.find((item) => item.kind === 'broken') ?? verdicts[0] ?? { kind: 'kept' };
}

/** The operations that have neither returned nor been abandoned, in call order. */
export function openOperations<S, I, O>(history: OperationHistory<S, I, O>): readonly Operation<I, O>[] {
  return [...history.open.values()]
    .sort((a, b) => a.call.invocation.entryId - b.call.invocation.entryId)
    .map(({ key, call }) => createOpenOperation(call.invocation, key));
}

function getKey<S, I, O>(history: OperationHistory<S, I, O>, invocation: Invocation<I>): string {
  return invocation.key ?? history.model.partition(invocation.input);
}

function openCall<S, I, O>(history: OperationHistory<S, I, O>, id: string) {
  const found = history.open.get(id);
  invariant(found !== undefined, `operation ${id} is not open`);
  return found;
}

/** The key's history at an instant, with all earlier returns settled. */
function settledBefore<S, I, O>(
  history: OperationHistory<S, I, O>,
  key: string,
  atMicros: Micros,
): Omit<KeyHistory<S, I, O>, 'verdict'> {
  const known = history.keys.get(key);
  if (known === undefined) {
    const check = createKeyCheck(history.model);
    return { settled: check, unsettled: [], current: check };
  }
  const last = known.unsettled[known.unsettled.length - 1];
  if (last === undefined || last.atMicros === atMicros) return known;
  return { ...known, settled: known.current, unsettled: [] };
}

/** Stores a key's history, and updates its verdict and `failingKeys`. */
function withKey<S, I, O>(
  history: OperationHistory<S, I, O>,
  key: string,
  { settled, unsettled, current }: Omit<KeyHistory<S, I, O>, 'verdict'>,
): OperationHistory<S, I, O> {
  const before = history.keys.get(key);
  const verdict = computeVerdict(history, key, current, before);
  const keys = history.keys.set(key, { settled, unsettled, current, verdict });
  if (verdict.kind === (before?.verdict.kind ?? 'kept')) return { ...history, keys };
  const others = history.failingKeys.filter((other) => other !== key);
  return { ...history, keys, failingKeys: verdict.kind === 'kept' ? others : [...others, key] };
}

function computeVerdict<S, I, O>(
  history: OperationHistory<S, I, O>,
  key: string,
  current: KeyCheck<S, I, O>,
  before: KeyHistory<S, I, O> | undefined,
): HistoryVerdict<I, O> {
  switch (current.status.kind) {
    case 'kept':
      return { kind: 'kept' };
    case 'broken':
      // A broken check ignores further returns, so its explanation can be reused.
      if (before?.verdict.kind === 'broken' && before.current.events.returns === current.events.returns) {
        return before.verdict;
      }
      return { kind: 'broken', ...explainViolation(current, key) };
    case 'unknown': {
      const { stepLimit } = history.options;
      const because = `The operations on ${key} overlap in so many ways that ${stepLimit} steps did not decide.`;
      return { kind: 'unknown', because };
    }
  }
}
