/** The timing of the projected lesson, shared by the projector and its notes. */
export type LessonClock = {
  readonly lesson: string;
  readonly step: string;
  /** Undefined until the lesson has begun. */
  readonly startedAtMs?: number | undefined;
  /** When the projector came to the step. */
  readonly stepSinceMs?: number | undefined;
};

export const NO_CLOCK: LessonClock = { lesson: '', step: '' };

export const restartClock = (clock: LessonClock, nowMs: number): LessonClock => ({
  ...clock,
  startedAtMs: nowMs,
  stepSinceMs: nowMs,
});

/** Starts the clock if it isn't running. */
export const startClock = (clock: LessonClock, nowMs: number): LessonClock =>
  clock.startedAtMs === undefined ? restartClock(clock, nowMs) : clock;

/** Another lesson resets the clock, and another step starts it. */
export function moveClock(clock: LessonClock, lesson: string, step: string, nowMs: number): LessonClock {
  if (lesson !== clock.lesson) return { lesson, step };
  return step === clock.step ? clock : { ...startClock(clock, nowMs), step, stepSinceMs: nowMs };
}

/** Whole minutes. */
export const getMinutesSince = (sinceMs: number, nowMs: number): number =>
  Math.max(0, Math.floor((nowMs - sinceMs) / 60_000));
