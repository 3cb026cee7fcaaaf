import type { Micros } from '../simulation/kernel/types.ts';
import type { WhySubject } from './why.ts';

/** A sentence, and the span of simulated time in which it is on screen. */
export type Caption = {
  readonly text: string;
  readonly atMs: number;
  /** Exclusive: from this time on, the sentence may be false. */
  readonly untilMs: number;
  /** The id of the rule that produced it, or `watch` for the scenario's hint. */
  readonly ruleId: string;
  /** It answers an action, or reports a key moment. */
  readonly isKey?: true;
  /** The time of the invariant violation that it reports. */
  readonly violationMicros?: Micros;
  /** What the *Why?* button beside it asks about. */
  readonly about?: WhySubject;
};

/** A span of simulated time that plays at `factor` (in (0, 1]) times the playback speed. */
export type Slowdown = { readonly fromMs: number; readonly toMs: number; readonly factor: number };

export type NarrationOptions = {
  /** Simulated time per wall-clock time, before any slowdown. */
  readonly speed: number;
  /** Whether playback slows down for key moments. */
  readonly isAuto: boolean;
};

/** Both lists are sorted and disjoint. `slowdowns` is empty unless `isAuto` is set. */
export type Narration = { readonly captions: readonly Caption[]; readonly slowdowns: readonly Slowdown[] };
