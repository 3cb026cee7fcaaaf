/**
 * Finds a minimal set of operations that shows why a history is not linearizable. An operation is removed by forgetting
 * its output, so that it may have taken effect at any time after its call, or never. That only relaxes the history, so
 * a violation that remains doesn't depend on it. (Deleting it would be unsound: without its write, every read is
 * wrong.)
 */
import { createVector } from '../../kernel/chunkedVector.ts';
import { createPersistentMap } from '../../kernel/persistentMap.ts';
import type { Micros } from '../../kernel/types.ts';
import type { KeyEvents, Return, StepBudget } from './configuration.ts';
import { advanceFrontier } from './frontier.ts';
import { type Checkpoint, getLastCheckpoint, type KeyCheck } from './keyCheck.ts';
import { createOpenOperation, type Operation } from './model.ts';

/** Budgets for a whole explanation and for each check in it. If they run out, the explanation may not be minimal. */
const MAX_EXPLANATION_STEPS = 400_000;
const MAX_STEPS_PER_CHECK = 20_000;
const MAX_FRONTIER_SIZE = 1_024;
const MAX_NAMED_STATES = 3;

/** A counterexample to linearizability. */
export type Counterexample<I, O> = {
  /** In call order. */
  readonly window: readonly Operation<I, O>[];
  readonly because: string;
  /** The time of the last return among them. */
  readonly atMicros: Micros;
  readonly entryId: number;
};

/** Explains a key whose history is not linearizable. */
export function explainViolation<S, I, O>(check: KeyCheck<S, I, O>, key: string): Counterexample<I, O> {
  const { events, checkpoints } = check;
  const total: StepBudget = { stepsLeft: MAX_EXPLANATION_STEPS };
  let from = getLastCheckpoint(check);
  let core = findUnsatisfiableCore(events, from, total);
  // Try earlier checkpoints: two conflicting operations explain more than one operation that conflicts with a state.
  for (let i = checkpoints.length - 2; i >= 0 && core.length < 2 && total.stepsLeft >= 0; i -= 1) {
    const longer = findUnsatisfiableCore(events, checkpoints[i]!, total);
    if (longer.length < 2) continue;
    from = checkpoints[i]!;
    core = longer;
  }
  const shown = core[core.length - 1]!;
  const byCall = [...core].sort((a, b) => a.call.index - b.call.index);
  return {
    window: byCall.map((item) => toOperation(item, key)),
    because: `${describeInitialState(events, from, key)}${describeOrder(events, byCall)}.`,
    atMicros: shown.atMicros,
    entryId: shown.entryId,
  };
}

/** An unsatisfiable core: returns that can't all hold from the checkpoint on. It is minimal if the budget suffices. */
function findUnsatisfiableCore<S, I, O>(
  events: KeyEvents<S, I, O>,
  from: Checkpoint<S, I>,
  total: StepBudget,
): readonly Return<I, O>[] {
  let core = events.returns.slice(from.stage);
  // Delta debugging: remove chunks of halving size, oldest first.
  for (let size = Math.max(1, Math.floor(core.length / 2)); size >= 1; size = Math.floor(size / 2)) {
    for (let at = 0; at < core.length;) {
      const rest = core.filter((_, i) => i < at || i >= at + size);
      if (rest.length > 0 && isImpossible(events, from, rest, total)) core = rest;
      else at += size;
    }
  }
  return core;
}

/** Whether these returns are impossible when all others are forgotten. False if the budget ran out. */
function isImpossible<S, I, O>(
  { model, calls, returns, abandoned }: KeyEvents<S, I, O>,
  from: Checkpoint<S, I>,
  core: readonly Return<I, O>[],
  total: StepBudget,
): boolean {
  if (total.stepsLeft < 0) return false;
  const kept = new Set(core.map((item) => item.call.index));
  const forgotten = returns.slice(from.stage).filter((item) => !kept.has(item.call.index));
  const relaxed: KeyEvents<S, I, O> = {
    model,
    calls,
    returns: createVector(core),
    outputs: createPersistentMap(core.map((item) => [item.call.index, item.output])),
    abandoned: createPersistentMap(
      [...abandoned.keys(), ...forgotten.map((item) => item.call.index)].map((index) => [index, true]),
    ),
  };
  const granted = Math.min(MAX_STEPS_PER_CHECK, total.stepsLeft);
  const budget: StepBudget = { stepsLeft: granted };
  const after = advanceFrontier(relaxed, from.configurations, 0, MAX_FRONTIER_SIZE, budget);
  // Charge one extra step, so that checks which take no steps still exhaust the budget.
  total.stepsLeft -= granted - budget.stepsLeft + 1;
  return after !== undefined && after.length === 0;
}

/** "At first, x was 1. Then ", where there are few enough states to name. */
function describeInitialState<S, I, O>({ model }: KeyEvents<S, I, O>, from: Checkpoint<S, I>, key: string): string {
  const clauses = [...new Set(from.configurations.map((at) => model.describeState(at.state, key)))];
  if (clauses.length > MAX_NAMED_STATES) return '';
  return `At first, ${clauses.join(', or ')}. Then `;
}

/** Describes each client's operation and their real-time order. */
function describeOrder<S, I, O>({ model }: KeyEvents<S, I, O>, byCall: readonly Return<I, O>[]): string {
  return byCall
    .map(({ call, output }, i) => {
      const before = byCall[i - 1];
      const isAfter =
        before !== undefined && (call.index >= before.callsBefore || call.after.includes(before.call.index));
      const link = before === undefined ? '' : isAfter ? '; afterwards ' : '; meanwhile ';
      return `${link}${call.invocation.client} ${model.describe(call.invocation.input, output)}`;
    })
    .join('');
}

function toOperation<I, O>({ call, output, atMicros, entryId }: Return<I, O>, key: string): Operation<I, O> {
  return { ...createOpenOperation(call.invocation, key), outcome: { kind: 'returned', output, atMicros, entryId } };
}
