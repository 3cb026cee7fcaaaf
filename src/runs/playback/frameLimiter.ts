/* The page's frame rate cap. All animation loops share it, so that they skip the same frames. */

const FRAME_MS = 1_000 / 60;
/** An untouched phone saves its battery. */
const IDLE_FRAME_MS = 1_000 / 30;
const IDLE_AFTER_MS = 10_000;
/** Timestamps jitter, so a frame may be this early. It is half a frame at 120 Hz. */
const TOLERANCE_MS = 4;
/** The limit for the screen's shorter side. A larger touch screen may be the one that a room watches. */
const MAX_PHONE_SIDE_PX = 500;

/** The frame after one of these is always drawn. */
const DISCRETE_EVENTS = ['pointerdown', 'pointerup', 'pointercancel', 'click', 'keydown'];
/** These can fire in every frame. A scrolling finger fires only `touchmove`. */
const CONTINUOUS_EVENTS = ['pointermove', 'touchmove', 'wheel', 'input'];

type FrameLimiter = (atMs: number) => boolean;

export function createFrameLimiter(page: EventTarget, isPhone: boolean, now: () => number): FrameLimiter {
  let inputMs = now();
  let isPointerDown = false;
  let drawnMs: number | undefined;
  /** When the last drawn frame was due. Counting from `drawnMs` instead would give 45 frames a second at 90 Hz. */
  let scheduledMs = 0;

  function onInput(event: Event): void {
    inputMs = now();
    if ('buttons' in event) isPointerDown = event.buttons !== 0;
    if (DISCRETE_EVENTS.includes(event.type)) drawnMs = undefined;
  }
  for (const type of [...DISCRETE_EVENTS, ...CONTINUOUS_EVENTS])
    page.addEventListener(type, onInput, { capture: true, passive: true });

  return (atMs) => {
    if (atMs === drawnMs) return true;
    const isIdle = isPhone && !isPointerDown && now() - inputMs >= IDLE_AFTER_MS;
    const intervalMs = isIdle ? IDLE_FRAME_MS : FRAME_MS;
    const lateMs = atMs - scheduledMs - intervalMs;
    // The schedule starts again after an action, a stall, or a clock that went back.
    if (drawnMs === undefined || lateMs >= intervalMs || atMs < drawnMs) scheduledMs = atMs;
    else if (lateMs >= -TOLERANCE_MS) scheduledMs += intervalMs;
    else return false;
    drawnMs = atMs;
    return true;
  };
}

/** It asks the screen, because a narrow window or an embed has a small viewport on any device. */
const isPhoneScreen = (): boolean =>
  typeof matchMedia === 'function' &&
  matchMedia('(pointer: coarse)').matches &&
  Math.min(screen.width, screen.height) <= MAX_PHONE_SIDE_PX;

let pageLimiter: FrameLimiter | undefined;

/** Whether to draw in the animation frame with this timestamp. If not, a loop only requests the next one. */
export function isFrameDue(atMs: number): boolean {
  pageLimiter ??= createFrameLimiter(document, isPhoneScreen(), () => performance.now());
  return pageLimiter(atMs);
}
