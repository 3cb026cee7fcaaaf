import type { GroundTruth } from '../groundTruth.ts';
import type { EntryWithState } from './eventByEvent.ts';

/**
 * Called after each event with its new trace entries. Returns whether the invariant is violated now (the caller latches
 * that), or undefined if the oracle can no longer tell, in which case either verdict is accepted.
 */
export type InvariantOracle = (truth: GroundTruth, news: readonly EntryWithState[]) => boolean | undefined;

/**
 * Oracle factories, by invariant id. An oracle uses only `GroundTruth`, and shares no code with the checker that it
 * tests.
 */
export type InvariantOracles = { readonly [promise: string]: () => InvariantOracle };
