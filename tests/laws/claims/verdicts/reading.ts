import type { Truth } from '../truth.ts';
import type { Noted } from './eventByEvent.ts';

/**
 * Called after each event with its new trace entries. Returns whether the invariant is violated now (the caller latches
 * that), or undefined if the oracle can no longer tell, in which case either verdict is accepted.
 */
export type Look = (truth: Truth, news: readonly Noted[]) => boolean | undefined;

/**
 * Oracle factories, by invariant id. An oracle uses only `GroundTruth`, and shares no code with the checker that it
 * tests.
 */
export type Promises = { readonly [promise: string]: () => Look };
