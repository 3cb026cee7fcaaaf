import { useEffect, useMemo, useReducer } from 'react';
import { TraceReplay } from '../../../playback/traceReplay.ts';
import { useSessionStore } from '../useSession.ts';
import { TransitionLog, TransitionRecorder } from './transitionLog.ts';

/** How long one frame may spend on replaying. */
const REPLAY_BUDGET_MS = 8;

/**
 * Replays the run up to its frontier to collect the transitions, a slice per frame, and only while the view is open.
 * `isCurrent` is false until the replay has reached the moment on screen.
 */
export function useTransitionLog(kind: string): { readonly log: TransitionLog; readonly isCurrent: boolean } {
  const session = useSessionStore();
  const replay = useMemo(() => new TraceReplay(session, () => new TransitionRecorder()), [session]);
  const [, rerender] = useReducer((renders: number) => renders + 1, 0);
  const { frame, viewMicros, frontierMicros } = session.getState();
  const isCurrent = replay.replayRange(0, viewMicros, REPLAY_BUDGET_MS);
  const isComplete = isCurrent && replay.replayRange(0, frontierMicros, REPLAY_BUDGET_MS);
  useEffect(() => {
    if (isComplete) return;
    // Renders again only when the replay has reached the moment on screen, or else the frontier.
    const targetMicros = isCurrent ? frontierMicros : viewMicros;
    let request = requestAnimationFrame(function continueReplay() {
      if (replay.replayRange(0, targetMicros, REPLAY_BUDGET_MS)) rerender();
      else request = requestAnimationFrame(continueReplay);
    });
    return () => cancelAnimationFrame(request);
  });
  return { log: new TransitionLog(replay.collectors(), kind, frame.entryCount), isCurrent };
}
