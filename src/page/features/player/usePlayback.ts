import { useEffect } from 'react';
import { getComparison } from '#runs/playback/comparison.ts';
import { startFrameLoop } from '#runs/playback/frameLoop.ts';
import type { Session } from '#runs/playback/session.ts';
import { useLiveSession } from '../../state/liveSession.ts';
import { useResumeAfterAnswer } from './useResumeAfterAnswer.ts';

/** Advances the run with the browser's frames. A live session does that itself. */
export function usePlayback(session: Session): void {
  const live = useLiveSession();
  useEffect(() => {
    if (live) return live.attach(session);
    const frameLoop = startFrameLoop(getComparison(session).playable);
    return () => frameLoop.destroy();
  }, [session, live]);
  useResumeAfterAnswer(session);
}
