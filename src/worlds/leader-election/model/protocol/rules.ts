import { booleanRuleHook } from '#engine/simulation/machines/ruleHook.ts';

/*
 * The decisions that a learner's rule can take over in this world. A `…Question` type holds the arguments of the
 * learner's function, by name and in order. Times are in milliseconds.
 */

// ————— mayStillAct(now, lease): whether a leader continues or steps down —————

export type Lease = {
  /** When you sent the last renewal that was answered, by your clock. */
  readonly askedAt: number;
  /** When the answer came, by your clock. */
  readonly answeredAt: number;
  /** How long a lease lasts. */
  readonly length: number;
  /** When the lease ends, by the lock service's clock. */
  readonly endsAt: number;
};

/** `now` is the time on your clock. */
export type MayStillActQuestion = { readonly now: number; readonly lease: Lease };

export const MAY_STILL_ACT = booleanRuleHook('mayStillAct');

// ————— accept(write, seen): whether storage accepts a write —————

export type Write = {
  /** The fencing token. It rises with every new leader. */
  readonly token: number;
  /** The writer's address, such as `coordinator-1`. */
  readonly writer: string;
  /** When the write was sent, by the writer's clock. */
  readonly sentAt: number;
};

/** What storage remembers of the writes that it accepted. */
export type Seen = {
  /** The highest accepted token; 0 before the first write. */
  readonly highestToken: number;
  /** The coordinator whose write was accepted last; empty before the first write. */
  readonly lastWriter: string;
  /** When that write was sent, by that coordinator's clock; 0 before the first write. */
  readonly lastSentAt: number;
};

export type AcceptQuestion = { readonly write: Write; readonly seen: Seen };

export const ACCEPT = booleanRuleHook('accept');
