import type { EntryKind, EntryOf, Micros, WorldTypes } from '../simulation/kernel/types.ts';
import type { CaptionContext } from './captionContext.ts';
import type { WhySubject } from './why.ts';

/** From `High` on, *Auto* slows the run down for a sentence. Rules use the first three; the others are assigned. */
export const Priority = { Normal: 1, High: 2, Key: 3, Violation: 4, Action: 5 } as const;
export type Priority = (typeof Priority)[keyof typeof Priority];

export type CaptionSentence = {
  readonly text: string;
  /** Whether every clause of `text` is still true. Omitted if nothing later can contradict it. */
  readonly holds?: () => boolean;
  /** Shown instead of `text` if that holds too briefly to be read, so it must stay true forever. */
  readonly past?: string;
  /** It is the run's result, which must stay on screen. So `past` is shown whenever `text` would end early. */
  readonly isResult?: true;
  /** What the *Why?* button beside it asks about. */
  readonly about?: WhySubject;
  /** It only bridges the time until an action's result, so it gets no slowdown and any sentence may replace it. */
  readonly isProvisional?: true;
};

/** Turns trace entries into a sentence. Both functions run after all events of the entries' instant. */
export type CaptionRule<W extends WorldTypes = WorldTypes, Kind extends EntryKind<W> = EntryKind<W>> = {
  readonly id: string;
  readonly on: readonly Kind[];
  /** Returns undefined to ignore the entry. */
  priority(entry: EntryOf<W, Kind>, run: CaptionContext<W>): Priority | undefined;
  /** `batch` holds the instant's entries that have a priority, and `entry` is the most important of them. */
  format(
    entry: EntryOf<W, Kind>,
    run: CaptionContext<W>,
    batch: readonly EntryOf<W, Kind>[],
  ): CaptionSentence | undefined;
  /** How many of its captions a run may show, not counting actions and violations. */
  readonly maxCount?: number;
  /** Whether an entry only shows the system at its normal work. An endless run tells it only in answer to an action. */
  isRoutine?(entry: EntryOf<W, Kind>, run: CaptionContext<W>): boolean;
  /** It describes a lasting state, so an entry from before the scenario opens is captioned at the opening. */
  readonly isPersistent?: true;
};

/** Returns a function that defines a world's rules, and infers their entry types from `on`. */
export const createRuleBuilder =
  <W extends WorldTypes>() =>
  <Kind extends EntryKind<W>>(rule: CaptionRule<W, Kind>) =>
    rule as unknown as CaptionRule;

/** Returns a predicate that is true while `read` returns the same value as now. Arrays are compared by their items. */
export function unchanged(read: () => string | number | boolean | undefined | readonly unknown[]): () => boolean {
  const initial = String(read());
  return () => String(read()) === initial;
}

/** Whether a count is a power of two, and at least `min`. Captions report a growing count only at these values. */
export const isMilestone = (count: number, min = 1): boolean => count >= min && (count & (count - 1)) === 0;

/** A sentence that could be shown, with the span of simulated time in which it is true. */
export type CaptionCandidate = Omit<CaptionSentence, 'holds'> & {
  readonly ruleId: string;
  readonly priority: Priority;
  readonly atMs: number;
  /** Exclusive. */
  readonly trueUntilMs: number;
  readonly maxCount?: number | undefined;
  readonly violationMicros?: Micros;
  /** In a comparison, the label of the only side that it is about. */
  readonly side?: string;
};

/** The longest wall-clock time that a caption is shown, and so the time for which a candidate is checked. */
export const MAX_DISPLAY_MS = 7_000;
