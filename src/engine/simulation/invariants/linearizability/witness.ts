/**
 * Finds one linearization by depth-first search, memoising dead ends (Wing & Gong 1993; Lowe 2017; Horn & Kroening
 * 2015; the same family as Porcupine). The stack is an immutable list, so the search can resume after each new return.
 * Dead ends stay dead, because further returns only add constraints.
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

type Frame<S, I> = {
  readonly below: Frame<S, I> | undefined;
  readonly stage: number;
  /** The configuration before the choice. */
  readonly at: SearchConfiguration<S, I>;
  readonly chosen: Call<I>;
  /** The index of the choice among this configuration's options. */
  readonly choice: number;
};

/** A linearization of the first `stage` returns. */
export type Witness<S, I> = {
  readonly baseIndex: number;
  readonly frames: Frame<S, I> | undefined;
  readonly stage: number;
  readonly at: SearchConfiguration<S, I>;
};

/** An empty witness that starts from `base[baseIndex]`. */
export function createWitness<S, I>(
  base: readonly SearchConfiguration<S, I>[],
  baseIndex: number,
  stage: number,
): Witness<S, I> {
  return { baseIndex, frames: undefined, stage, at: base[baseIndex]! };
}

/** Extends a witness over all returns. `none`: no linearization exists. `outOfSteps`: the budget ran out. */
export function extendWitness<S, I, O>(
  events: KeyEvents<S, I, O>,
  base: readonly SearchConfiguration<S, I>[],
  baseStage: number,
  from: Witness<S, I>,
  budget: StepBudget,
): Witness<S, I> | 'none' | 'outOfSteps' {
  // A call is optional until it returns.
  const deadEnds = new ConfigurationSet(events.model, (call: Call<I>) => !events.outputs.has(call.index));
  let { baseIndex, frames, stage, at } = from;
  let choice = 0;
  while (stage < events.returns.endIndex) {
    if (budget.stepsLeft < 0) return 'outOfSteps';
    const returned = events.returns.get(stage)!;
    let isStuck = false;
    let culprit: Call<I> | undefined;
    if (choice === 0) {
      // A read whose output has become known may match a state that it observed earlier.
      at = linearizeReads(addCallsUpTo(at, events, returned.callsBefore, budget), events, budget);
      const result = checkReturn(at, returned, events, budget);
      if (result === 'contradicted') {
        isStuck = true;
        culprit = returned.call;
      } else if (result !== 'waits') {
        at = result;
        stage += 1;
        continue;
      } else if (deadEnds.size > 0 && deadEnds.covers(at)) isStuck = true;
    }
    if (!isStuck) {
      // Try the returning call first (choice 0), then the others in call order.
      let next: SearchConfiguration<S, I> | undefined;
      let chosen: Call<I> = returned.call;
      for (; choice <= at.waiting.length; choice += 1) {
        chosen = choice === 0 ? returned.call : at.waiting[choice - 1]!;
        if (choice > 0 && chosen.index === returned.call.index) continue;
        next = linearizeCall(at, chosen, events, budget);
        if (next !== undefined) break;
      }
      if (next !== undefined) {
        frames = { below: frames, stage, at, chosen, choice };
        at = next;
        choice = 0;
        continue;
      }
      deadEnds.add(at);
    }
    // Backtrack to the last choice or, if a call was contradicted, backjump to where it was linearized.
    if (culprit !== undefined)
      while (frames !== undefined && frames.chosen.index !== culprit.index) frames = frames.below;
    if (frames !== undefined) {
      ({ stage, at } = frames);
      choice = frames.choice + 1;
      frames = frames.below;
    } else {
      baseIndex += 1;
      if (baseIndex >= base.length) return 'none';
      at = base[baseIndex]!;
      stage = baseStage;
      choice = 0;
    }
  }
  return { baseIndex, frames, stage, at };
}
