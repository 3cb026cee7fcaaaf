import { createWorkFlag } from '#common/utils/pendingWork.ts';

/*
 * Decides when the session is written to the browser's history. Safari throws after 100 history updates in 10 s, and
 * its older versions after 100 in 30 s (`perStateObjectTimeSpanLimit` in WebKit's `History.cpp`). A token bucket
 * allows at most 70 in 30 s, which leaves the rest for navigation.
 */

const BUCKET_SIZE = 20;
const REFILL_MS = 600;
/** Playback and drags leave this many tokens, so that the clicks after them don't wait. */
const RESERVED_TOKENS = 15;
const BATCH_DELAY_MS = 400;

const INPUT_EVENTS = ['pointermove', 'pointerup', 'pointercancel', 'keydown', 'keyup'] as const;

const isDragOrKeyRepeat = (event: PointerEvent | KeyboardEvent): boolean =>
  'repeat' in event ? event.repeat : event.type === 'pointermove' && event.buttons > 0;

type WriteScheduler = {
  /** Requests a write that is batched with the following changes. */
  readonly writeLater: () => void;
  /** Requests a write at once. During a drag or key repeat it is batched, until the release at the latest. */
  readonly writeNow: () => void;
  /** Every write must call this. Cancels the pending requests, and returns whether the history may be updated. */
  readonly beginWrite: () => boolean;
  readonly stop: () => void;
};

export function createWriteScheduler(write: () => void): WriteScheduler {
  const setPending = createWorkFlag('save');
  let timer: ReturnType<typeof setTimeout> | undefined;
  /** When the bucket will be full again. */
  let fullAtMs = 0;
  let isInputHeld = false;
  let isWaitingForRelease = false;

  const getWaitMs = (tokens: number) => Math.ceil(fullAtMs - (BUCKET_SIZE - tokens) * REFILL_MS - performance.now());

  function writeLater(): void {
    setPending(true);
    timer ??= setTimeout(write, Math.max(BATCH_DELAY_MS, getWaitMs(RESERVED_TOKENS + 1)));
  }

  function writeNow(): void {
    isWaitingForRelease = isInputHeld;
    if (isInputHeld) return writeLater();
    setPending(true);
    clearTimeout(timer);
    const waitMs = getWaitMs(1);
    if (waitMs > 0) timer = setTimeout(write, waitMs);
    else write();
  }

  function beginWrite(): boolean {
    setPending(false);
    clearTimeout(timer);
    timer = undefined;
    isWaitingForRelease = false;
    if (getWaitMs(1) > 0) return false;
    fullAtMs = Math.max(fullAtMs, performance.now()) + REFILL_MS;
    return true;
  }

  function onInput(event: PointerEvent | KeyboardEvent): void {
    isInputHeld = isDragOrKeyRepeat(event);
    if (isWaitingForRelease && !isInputHeld) writeNow();
  }

  function stop(): void {
    setPending(false);
    clearTimeout(timer);
    for (const type of INPUT_EVENTS) window.removeEventListener(type, onInput, true);
  }

  for (const type of INPUT_EVENTS) window.addEventListener(type, onInput, true);
  return { writeLater, writeNow, beginWrite, stop };
}
