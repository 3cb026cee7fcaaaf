/**
 * A configuration is a node of the search: the object's state, and which calls have been linearized. This module also
 * has sets of configurations, pruned by subsumption.
 */
import type { ChunkedVector } from '../../kernel/chunkedVector.ts';
import type { PersistentMap } from '../../kernel/persistentMap.ts';
import type { Micros } from '../../kernel/types.ts';
import { type Invocation, type Model, UNKNOWN } from './model.ts';

/** An operation on one key, numbered in call order. */
export type Call<I> = {
  readonly index: number;
  readonly invocation: Invocation<I>;
  /** Equal for equal inputs. */
  readonly inputKey: string;
  /** The same client's calls that returned before this one began, within the same microsecond. */
  readonly after: readonly number[];
};

export type Return<I, O> = {
  readonly call: Call<I>;
  readonly output: O;
  readonly atMicros: Micros;
  readonly entryId: number;
  /** The calls with a lower index came before this return or at the same instant. */
  readonly callsBefore: number;
};

/** The calls and returns of one key. They keep their indexes after the oldest are dropped. */
export type KeyEvents<S, I, O> = {
  readonly model: Model<S, I, O>;
  readonly calls: ChunkedVector<Call<I>>;
  readonly returns: ChunkedVector<Return<I, O>>;
  /** Outputs by call index. Those from before the last checkpoint may be missing. */
  readonly outputs: PersistentMap<number, O>;
  /** The calls that will never return. */
  readonly abandoned: PersistentMap<number, true>;
};

/** A call whose output was not yet known, with a state in which it was evaluated and the key of its output there. */
type Prediction<S, I> = { readonly call: Call<I>; readonly state: S; readonly answerKey: string };

export type SearchConfiguration<S, I> = {
  readonly state: S;
  /** Calls that have been invoked but not linearized, in call order. */
  readonly waiting: readonly Call<I>[];
  /** Calls that have been linearized but have not returned yet. */
  readonly predicted: readonly Prediction<S, I>[];
  /** The outputs that waiting calls could have had as read-only operations. */
  readonly seen: readonly Prediction<S, I>[];
  /** The number of calls added so far. */
  readonly callsSeen: number;
};

/** The remaining model steps. This is a search's only mutable state, and it never escapes the search. */
export type StepBudget = { stepsLeft: number };

/** Scanning this many predictions costs as much as one model step, and counts as one. */
const PREDICTIONS_PER_STEP = 16;

/** Adds the calls with an index below `callsBefore` to the configuration. */
export function addCallsUpTo<S, I, O>(
  config: SearchConfiguration<S, I>,
  events: KeyEvents<S, I, O>,
  callsBefore: number,
  budget: StepBudget,
): SearchConfiguration<S, I> {
  if (config.callsSeen >= callsBefore) return config;
  const waiting = [...config.waiting, ...events.calls.slice(config.callsSeen, callsBefore)];
  return linearizeReads({ ...config, waiting, callsSeen: callsBefore }, events, budget);
}

/**
 * Evaluates all waiting calls against the current state. A read-only call that has observed its actual output is
 * linearized immediately, since waiting longer gains nothing.
 */
export function linearizeReads<S, I, O>(
  config: SearchConfiguration<S, I>,
  events: KeyEvents<S, I, O>,
  budget: StepBudget,
): SearchConfiguration<S, I> {
  const { model, outputs, abandoned } = events;
  if (model.answer === undefined) return config;
  const waiting: Call<I>[] = [];
  const seen = [...config.seen];
  for (const call of config.waiting) {
    const { index, after } = call;
    const { input } = call.invocation;
    const isHeldBack = after.some((item) => !abandoned.has(item) && containsCall(waiting, item));
    const isKnown = outputs.has(index);
    if (isHeldBack || (abandoned.has(index) && !isKnown)) {
      waiting.push(call);
      continue;
    }
    budget.stepsLeft -= 1 + Math.floor(seen.length / PREDICTIONS_PER_STEP);
    const answer = model.answer(config.state, input);
    if (isKnown) {
      const output = outputs.get(index) as O;
      const hasSeen =
        (answer.isReadOnly && model.step(config.state, input, output).ok) ||
        seen.some((item) => item.call.index === index && model.step(item.state, input, output).ok);
      if (!hasSeen) waiting.push(call);
      continue;
    }
    waiting.push(call);
    if (!answer.isReadOnly) continue;
    if (seen.some((item) => item.call.index === index && item.answerKey === answer.key)) continue;
    seen.push({ call, state: config.state, answerKey: answer.key });
  }
  if (waiting.length === config.waiting.length) return { ...config, waiting, seen };
  return { ...config, waiting, seen: seen.filter((item) => containsCall(waiting, item.call.index)) };
}

/** Binary search in calls sorted by index. Hundreds of calls may be open at once. */
function containsCall<I>(calls: readonly Call<I>[], index: number): boolean {
  let from = 0;
  let to = calls.length;
  while (from < to) {
    const middle = (from + to) >> 1;
    if (calls[middle]!.index < index) from = middle + 1;
    else to = middle;
  }
  return calls[from]?.index === index;
}

/** Whether some waiting call's known output is unreachable from this state. */
function isDeadEnd<S, I, O>(
  { state, waiting }: SearchConfiguration<S, I>,
  { model, outputs }: KeyEvents<S, I, O>,
): boolean {
  if (model.canStillAnswer === undefined) return false;
  return waiting.some(
    ({ index, invocation }) =>
      outputs.has(index) && !model.canStillAnswer!(state, invocation.input, outputs.get(index) as O),
  );
}

/** Linearizes a waiting call that changes the state. Returns undefined if that is impossible or useless. */
export function linearizeCall<S, I, O>(
  config: SearchConfiguration<S, I>,
  call: Call<I>,
  events: KeyEvents<S, I, O>,
  budget: StepBudget,
): SearchConfiguration<S, I> | undefined {
  if (mustWait(config, call, events)) return undefined;
  budget.stepsLeft -= 1;
  const { model } = events;
  const { input } = call.invocation;
  const answer = model.answer?.(config.state, input);
  // Read-only calls are handled by `linearizeReads`.
  if (answer?.isReadOnly) return undefined;
  const isKnown = events.outputs.has(call.index);
  const output = isKnown ? (events.outputs.get(call.index) as O) : UNKNOWN;
  const { ok, state } = model.step(config.state, input, output);
  if (!ok) return undefined;
  const isAbandoned = !isKnown && events.abandoned.has(call.index);
  // Symmetry reduction: abandoned calls with the same input are interchangeable, so only the oldest is tried.
  if (isAbandoned && hasOlderEquivalent(config, call, events)) return undefined;
  // An abandoned call need never take effect, so try it only if it changes the state.
  if (isAbandoned && model.stateKey(state) === model.stateKey(config.state)) return undefined;
  if (isAbandoned && !config.waiting.some((other) => other !== call && mayObserve(other, state, events)))
    return undefined;
  const answerKey = answer?.key ?? model.stateKey(config.state);
  const next = {
    state,
    waiting: config.waiting.filter((other) => other !== call),
    predicted:
      isKnown || isAbandoned ? config.predicted : [...config.predicted, { call, state: config.state, answerKey }],
    seen: config.seen.filter((item) => item.call !== call),
    callsSeen: config.callsSeen,
  };
  const after = linearizeReads(next, events, budget);
  return isDeadEnd(after, events) ? undefined : after;
}

/** An abandoned call can always be put off until just before a call that observes its effect. */
function mayObserve<S, I, O>({ index, invocation: { input } }: Call<I>, state: S, events: KeyEvents<S, I, O>): boolean {
  const { model, outputs, abandoned } = events;
  if (model.isBlindWrite?.(input)) return false;
  if (!model.isRead?.(input)) return true;
  return outputs.has(index) ? model.step(state, input, outputs.get(index) as O).ok : !abandoned.has(index);
}

/** Whether an older abandoned call with the same input is still waiting. */
function hasOlderEquivalent<S, I, O>(
  config: SearchConfiguration<S, I>,
  call: Call<I>,
  { abandoned }: KeyEvents<S, I, O>,
): boolean {
  for (const other of config.waiting) {
    if (other.index >= call.index) return false;
    if (other.inputKey === call.inputKey && abandoned.has(other.index)) return true;
  }
  return false;
}

/** Whether an earlier call of the same client must be linearized first. */
function mustWait<S, I, O>(
  config: SearchConfiguration<S, I>,
  { after }: Call<I>,
  { abandoned }: KeyEvents<S, I, O>,
): boolean {
  return after.some((item) => !abandoned.has(item) && config.waiting.some((other) => other.index === item));
}

/**
 * Checks a return against a configuration. Returns `waits` if the call is not linearized yet, `contradicted` if it was
 * linearized with a different output, and otherwise the configuration to continue from.
 */
export function checkReturn<S, I, O>(
  config: SearchConfiguration<S, I>,
  { call, output }: Return<I, O>,
  events: KeyEvents<S, I, O>,
  budget: StepBudget,
): 'waits' | 'contradicted' | SearchConfiguration<S, I> {
  if (config.waiting.some((other) => other.index === call.index)) return 'waits';
  const predicted = config.predicted.find((other) => other.call.index === call.index);
  if (predicted === undefined) return config;
  budget.stepsLeft -= 1;
  if (!events.model.step(predicted.state, call.invocation.input, output).ok) return 'contradicted';
  return { ...config, predicted: config.predicted.filter((other) => other !== predicted) };
}

/**
 * A set of configurations, pruned by subsumption. They are grouped by state, required waiting calls and pending
 * outputs. Within a group, one covers another if it has at least the same optional calls waiting and the same observed
 * outputs: every continuation of the other is then also one of its own.
 */
export class ConfigurationSet<S, I, O> {
  private readonly byKey = new Map<string, SearchConfiguration<S, I>[]>();
  size = 0;

  /** An optional call need not take effect, and will not return. */
  constructor(
    private readonly model: Model<S, I, O>,
    private readonly isOptional: (call: Call<I>) => boolean,
  ) {}

  private groupKey(config: SearchConfiguration<S, I>): string {
    let key = `${config.callsSeen}`;
    for (const call of config.waiting) if (!this.isOptional(call)) key += ` ${call.index}`;
    // Sort by call index, so that the linearization order doesn't affect the key.
    const predicted = config.predicted
      .filter(({ call }) => !this.isOptional(call))
      .sort((a, b) => a.call.index - b.call.index);
    for (const { call, answerKey } of predicted) key += `|${call.index} ${answerKey}`;
    return `${key}/${this.model.stateKey(config.state)}`;
  }

  /** Whether the set contains this configuration or one that covers it. */
  covers(config: SearchConfiguration<S, I>): boolean {
    return this.byKey.get(this.groupKey(config))?.some((other) => this.subsumes(other, config)) ?? false;
  }

  /** Adds a configuration and removes those that it covers. Returns false if it was already covered. */
  add(config: SearchConfiguration<S, I>): boolean {
    const key = this.groupKey(config);
    const others = this.byKey.get(key);
    if (others === undefined) {
      this.byKey.set(key, [config]);
      this.size += 1;
      return true;
    }
    if (others.some((other) => this.subsumes(other, config))) return false;
    const kept = others.filter((other) => !this.subsumes(config, other));
    this.size += kept.length + 1 - others.length;
    kept.push(config);
    this.byKey.set(key, kept);
    return true;
  }

  toArray(): SearchConfiguration<S, I>[] {
    return [...this.byKey.values()].flat();
  }

  private subsumes(a: SearchConfiguration<S, I>, b: SearchConfiguration<S, I>): boolean {
    let i = 0;
    for (const call of b.waiting) {
      if (!this.isOptional(call)) continue;
      while (i < a.waiting.length && a.waiting[i]!.index < call.index) i += 1;
      if (a.waiting[i]?.index !== call.index) return false;
    }
    return b.seen.every(
      (item) =>
        this.isOptional(item.call) ||
        a.seen.some((other) => other.call.index === item.call.index && other.answerKey === item.answerKey),
    );
  }
}
