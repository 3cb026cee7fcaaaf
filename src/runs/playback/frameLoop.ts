import { createWorkFlag } from '#common/utils/pendingWork.ts';
import { getErrorMessage } from '#common/utils/values.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { isFrameDue } from './frameLimiter.ts';
import type { SessionActions } from './types.ts';

type MotionState = { readonly playing: boolean; readonly pendingSeekMicros: Micros | undefined };

/** What a frame loop drives: a session, or two on one clock (`comparison.ts`). */
export type Playable = {
  getState(): MotionState & Pick<SessionActions, 'advance' | 'pause'> & { readonly isPlayground?: boolean };
  setState(change: { readonly notice: string } & Partial<MotionState>): void;
  subscribe(listener: (state: MotionState, before: MotionState) => void): () => void;
};

/** The browser APIs that the frame loop uses, injectable for tests. */
export type FrameHost = {
  requestFrame(callback: (atMs: number) => void): number;
  cancelFrame(id: number): void;
  /** Calls back in a new task, even while the page is hidden. Returns a cancel function. */
  postTask(callback: () => void): () => void;
  isFrameDue(atMs: number): boolean;
  isHidden(): boolean;
  /** Time of day in milliseconds. Unlike the frame clock, it always keeps running while a phone is locked. */
  wallMs(): number;
  /** Calls `listener` whenever the page is hidden or shown. Returns an unsubscribe function. */
  onVisibility(listener: () => void): () => void;
};

/** A longer gap between frames means that the tab was hidden or the machine suspended. The run does not catch up. */
const MAX_FRAME_GAP_MS = 500;
/** After an absence this long, the run pauses until the user presses Play. A playground goes on where it was. */
const AUTO_PAUSE_AFTER_MS = 10_000;

export const PAUSED_WHILE_AWAY = 'Paused while you were away.';

const STOPPED: MotionState = { playing: false, pendingSeekMicros: undefined };

const isSeeking = (state: MotionState): boolean => state.pendingSeekMicros !== undefined;

const isMoving = (state: MotionState): boolean => state.playing || isSeeking(state);

/**
 * Advances a session at the capped frame rate while it plays, unless the page is hidden. A seek also runs between the
 * frames and in a hidden page, one slice per task.
 */
export function startFrameLoop(session: Playable, host: FrameHost = createBrowserHost()): { destroy(): void } {
  const setSeeking = createWorkFlag('seek');
  let frameId: number | undefined;
  let cancelSlice: (() => void) | undefined;
  let lastMs: number | undefined;
  /** Wall time of the last frame, or of pressing Play. */
  let lastWallMs: number | undefined;

  function onFrame(atMs: number): void {
    frameId = undefined;
    // A paused seek draws nothing, so the cap doesn't apply.
    if (!host.isFrameDue(atMs) && session.getState().playing) return syncFrameLoop();
    const wallMs = host.wallMs();
    const gapMs = lastMs === undefined ? 0 : atMs - lastMs;
    const awayMs = Math.max(gapMs, wallMs - (lastWallMs ?? wallMs));
    lastMs = atMs;
    lastWallMs = wallMs;
    runAndReschedule(() => advanceFrame(gapMs, awayMs));
  }

  function onSlice(): void {
    cancelSlice = undefined;
    runAndReschedule(() => session.getState().advance(0));
  }

  function runAndReschedule(advance: () => void): void {
    try {
      advance();
    } catch (error) {
      // Show the error, or the run would freeze without explanation.
      const message = getErrorMessage(error);
      session.setState({ ...STOPPED, notice: `The run stopped because of a bug in Lockstep: ${message}` });
    }
    syncFrameLoop();
  }

  function advanceFrame(gapMs: number, awayMs: number): void {
    // A seek resumes even after a long gap.
    const { playing, pendingSeekMicros, isPlayground } = session.getState();
    if (pendingSeekMicros !== undefined || !playing) session.getState().advance(Math.min(gapMs, MAX_FRAME_GAP_MS));
    else if (awayMs >= AUTO_PAUSE_AFTER_MS && !isPlayground) {
      session.getState().pause();
      session.setState({ notice: PAUSED_WHILE_AWAY });
    } else if (gapMs > 0 && gapMs <= MAX_FRAME_GAP_MS) session.getState().advance(gapMs);
  }

  function syncSlices(isNeeded: boolean): void {
    setSeeking(isNeeded);
    if (isNeeded) cancelSlice ??= host.postTask(onSlice);
    else {
      cancelSlice?.();
      cancelSlice = undefined;
    }
  }

  function syncFrameLoop(): void {
    syncSlices(isSeeking(session.getState()));
    const isRunning = isMoving(session.getState()) && !host.isHidden();
    if (isRunning && frameId === undefined) frameId = host.requestFrame(onFrame);
    if (!isRunning && frameId !== undefined) {
      host.cancelFrame(frameId);
      frameId = undefined;
    }
    // Time spent paused doesn't count as absence, but time spent hidden does.
    if (session.getState().playing) lastWallMs ??= host.wallMs();
    else {
      lastMs = undefined;
      lastWallMs = undefined;
    }
  }

  const unsubscribeSession = session.subscribe((state, before) => {
    if (isSeeking(state) !== isSeeking(before) || state.playing !== before.playing) syncFrameLoop();
  });
  const unsubscribeVisibility = host.onVisibility(syncFrameLoop);
  syncFrameLoop();

  return {
    destroy() {
      syncSlices(false);
      unsubscribeSession();
      unsubscribeVisibility();
      if (frameId !== undefined) host.cancelFrame(frameId);
      frameId = undefined;
    },
  };
}

function createBrowserHost(): FrameHost {
  return {
    requestFrame: (callback) => requestAnimationFrame(callback),
    cancelFrame: (id) => cancelAnimationFrame(id),
    postTask(callback) {
      // Browsers delay nested timeouts by 4 ms, and those of a hidden page by a second. Messages aren't delayed.
      const { port1, port2 } = new MessageChannel();
      const close = () => {
        port1.onmessage = null;
        port1.close();
      };
      port1.onmessage = () => {
        close();
        callback();
      };
      port2.postMessage(null);
      return close;
    },
    isFrameDue,
    isHidden: () => document.hidden,
    wallMs: () => Date.now(),
    onVisibility(listener) {
      document.addEventListener('visibilitychange', listener);
      return () => document.removeEventListener('visibilitychange', listener);
    },
  };
}
