import { microsToMs } from '../simulation/kernel/time.ts';
import type { World } from '../simulation/scenarios/types.ts';
import { continueFrom, openMoment } from './moment.ts';
import type { Clip, Screen } from './screen.ts';
import type { Figure, Instant, Tag, Tour, Verdict } from './tour.ts';

/** The run of a turn with one value of its slider. Like a screen, it's computed before it plays. */
export type Trial = {
  readonly value: number;
  readonly clip: Clip;
  /** The figure at its end. */
  readonly amount: number;
  readonly verdict: Verdict;
  readonly tags: readonly Tag[];
};

/** A figure for a goal with a deadline. */
export const getStopwatch = (sinceMs: number): Figure => ({
  id: 'elapsedMs',
  label: 'Time',
  unit: 'ms',
  read: ({ view }) => microsToMs(view.nowMicros) - sinceMs,
});

export function readFigure({ id, read }: Figure, { metrics }: World, instant: Instant): number {
  // A frame's `fold` is a method, so it must be bound.
  if (read !== undefined) return read({ view: instant.view, fold: (foldId) => instant.fold(foldId) });
  const values = metrics.flatMap((metric) => metric.getValues(instant.fold(metric.id), instant.view.nowMicros));
  return values.find((value) => value.id === id)!.value ?? 0;
}

/** `screen` is that of a turn. */
export function runTrial(tour: Tour, { beat, parts, text }: Screen, value: number): Trial {
  const { turn, until, lingerMs, tags, speed = tour.speed } = tour.beats[beat]!;
  const first = openMoment(turn!.start(value));
  const story = { before: tour.read(first.instant), tapped: [] };
  const end = continueFrom(first, {
    commands: [],
    until: until && ((instant) => until(tour.read(instant), story)),
    lingerMs,
  });
  const now = tour.read(end.instant);
  const amount = readFigure(turn!.figure, end.start.world, end.instant);
  return {
    value,
    clip: { fromMicros: first.micros, end, parts, text, speed, isBackground: true },
    amount,
    verdict: turn!.judge(now, { value, amount }),
    tags: tags?.(now, story) ?? [],
  };
}

/** A turn's screen as it looks when a trial has ended. */
export const showVerdict = (screen: Screen, { clip, verdict, tags }: Trial): Screen => ({
  ...screen,
  moment: clip.end,
  text: verdict.text,
  highlighted: verdict.highlight ?? [],
  tags,
});
