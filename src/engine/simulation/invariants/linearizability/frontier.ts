/**
 * Breadth-first search for all configurations that are possible after each return, using just-in-time linearization
 * (Lowe, "Testing for linearizability", 2017). A call is linearized only when some return needs it, and the returning
 * call is always linearized last.
 */
import {
  addCallsUpTo,
  type Call,
  ConfigurationSet,
  checkReturn,
  type KeyEvents,
  linearizeCall,
  linearizeReads,
  type SearchConfiguration,
  type StepBudget,
} from './configuration.ts';

/** Advances the frontier over one return. Returns undefined if it exceeds `limit` or the budget runs out. */
function afterReturn<S, I, O>(
  events: KeyEvents<S, I, O>,
  before: readonly SearchConfiguration<S, I>[],
  stage: number,
  limit: number,
  budget: StepBudget,
): readonly SearchConfiguration<S, I>[] | undefined {
  const returned = events.returns.get(stage)!;
  const isFree = (call: Call<I>) => events.abandoned.has(call.index);
  const after = new ConfigurationSet(events.model, isFree);
  const visited = new ConfigurationSet(events.model, isFree);
  // FIFO order: configurations with fewer linearized calls come first, and cover those with more.
  const queue: SearchConfiguration<S, I>[] = [];
  for (const earlier of before) {
    // A read whose output has become known may match a state that it observed earlier.
    const config = linearizeReads(addCallsUpTo(earlier, events, returned.callsBefore, budget), events, budget);
    const result = checkReturn(config, returned, events, budget);
    if (result === 'waits') {
      if (visited.add(config)) queue.push(config);
    } else if (result !== 'contradicted') after.add(result);
  }
  for (let i = 0; i < queue.length; i += 1) {
    const config = queue[i]!;
    for (const call of config.waiting) {
      const next = linearizeCall(config, call, events, budget);
      if (next === undefined) continue;
      if (next.waiting.every((other) => other.index !== returned.call.index)) after.add(next);
      else if (visited.add(next)) queue.push(next);
      if (budget.stepsLeft < 0 || after.size > limit || visited.size > limit) return undefined;
    }
  }
  return after.toArray();
}

/**
 * Advances the frontier `base` over all returns from index `stage` on. The result is empty if the history is not
 * linearizable, and undefined if the frontier exceeded `limit` or the budget ran out.
 */
export function advanceFrontier<S, I, O>(
  events: KeyEvents<S, I, O>,
  base: readonly SearchConfiguration<S, I>[],
  stage: number,
  limit: number,
  budget: StepBudget,
): readonly SearchConfiguration<S, I>[] | undefined {
  let frontier: readonly SearchConfiguration<S, I>[] | undefined = base;
  for (let i = stage; i < events.returns.endIndex; i += 1) {
    frontier = afterReturn(events, frontier, i, limit, budget);
    if (frontier === undefined || frontier.length === 0) return frontier;
  }
  return frontier.map((config) => addCallsUpTo(config, events, events.calls.endIndex, budget));
}
