import type { Thing } from '../../../narration/why.ts';

/** A sentence for the stage. */
export type Line = {
  readonly id: string | number;
  readonly text: string;
  /** Whom it is about, where the picture alone would say it. */
  readonly meant?: readonly string[];
  /** The page stands still at a later moment, at which it may be so no more. */
  readonly isEarlier?: boolean;
  /** What came of the run: it goes before what the commentator says. */
  readonly isNews?: true;
  /** What to ask about it. */
  readonly about?: Thing;
};

export type Captions = {
  readonly shown: Line | undefined;
  /** When it came, by the wall clock. */
  readonly sinceMs: number;
  readonly waiting: readonly Line[];
};

export const SILENCE: Captions = { shown: undefined, sinceMs: 0, waiting: [] };

const HELD_MS = 5_000;

/** Whether the sentence that stands there still has its time. */
export const isHeld = ({ shown, sinceMs }: Captions, nowMs: number): boolean =>
  shown !== undefined && nowMs - sinceMs < HELD_MS;

/** Which sentence stands on the stage, after these came. It changes no sooner than the one before could be read. */
export function nextCaption(captions: Captions, coming: readonly Line[], nowMs: number): Captions {
  const waiting = [...captions.waiting, ...coming];
  if (isHeld(captions, nowMs) || waiting.length === 0) return { ...captions, waiting };
  return { shown: waiting[0], sinceMs: nowMs, waiting: waiting.slice(1) };
}
