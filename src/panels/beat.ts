import type { Session } from '../playback/session.ts';
import type { SessionState } from '../playback/types.ts';
import { afterPaint } from '../ui/afterPaint.ts';

/** While the run plays, values that only follow the time are redrawn at this interval, in milliseconds of wall time. */
export const BEAT_MS = 100;

/**
 * A slow machine has longer beats, so that React takes at most this share of its time; the browser takes more than as
 * much again to lay out and paint.
 */
const BEAT_SHARE = 1 / 24;
const BEAT_LONGEST_MS = 400;

/** What somebody did, or what ended: shown at once, or with the next picture (`stageFirst`). All else follows the time. */
const ACTIONS = [
  ...(['world', 'opened', 'scenario', 'marks', 'untilMicros', 'playing', 'speed'] as const),
  ...(['ghost', 'runA', 'selection', 'stageView', 'notice', 'edited'] as const),
] as const satisfies readonly (keyof SessionState)[];

/** Whether it follows the time: the run plays, or the view goes somewhere. */
export const isMoving = ({ playing, goingMicros }: SessionState): boolean => playing || goingMicros !== undefined;

let isStageFirst = false;

/**
 * For a press whose answer is on the stage: the panels hear of it one picture later. Not for a field or a slider, which React would
 * set back to its old value until then, nor for opening another run.
 */
export function stageFirst(press: () => void): void {
  isStageFirst = true;
  try {
    press();
  } finally {
    isStageFirst = false;
  }
}

type Subscribe = (listener: () => void) => () => void;

const beats = new WeakMap<Session, Subscribe>();

/** Tells of a session's changes: of actions without waiting for a beat, of time that passes while playing ten times a second. */
export function beatOf(session: Session): Subscribe {
  const known = beats.get(session);
  if (known !== undefined) return known;
  const listeners = new Set<() => void>();
  let timer: ReturnType<typeof setTimeout> | undefined;
  let stop: (() => void) | undefined;
  let stopWaiting: (() => void) | undefined;
  let beatMs = BEAT_MS;
  const forget = () => {
    clearTimeout(timer);
    timer = undefined;
    stopWaiting?.();
    stopWaiting = undefined;
  };
  const tell = () => {
    forget();
    for (const listener of listeners) listener();
  };
  const beat = () => {
    const startMs = performance.now();
    tell();
    // React draws in a microtask that is waiting already; this one comes after it.
    queueMicrotask(() => {
      const tookMs = performance.now() - startMs;
      beatMs = Math.min(BEAT_LONGEST_MS, Math.max(BEAT_MS, tookMs / BEAT_SHARE));
    });
  };
  const subscribe: Subscribe = (listener) => {
    listeners.add(listener);
    stop ??= session.subscribe((state, before) => {
      const isAction = !isMoving(state) || isMoving(state) !== isMoving(before);
      if (!isAction && ACTIONS.every((key) => state[key] === before[key])) timer ??= setTimeout(beat, beatMs);
      else if (isStageFirst) {
        forget();
        stopWaiting = afterPaint(tell);
      } else tell();
    });
    return () => {
      listeners.delete(listener);
      if (listeners.size > 0) return;
      forget();
      stop?.();
      stop = undefined;
    };
  };
  beats.set(session, subscribe);
  return subscribe;
}
