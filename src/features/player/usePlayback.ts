import { useEffect } from 'react';
import { getComparison } from '../../playback/comparison.ts';
import { createPlayer } from '../../playback/player.ts';
import type { Session } from '../../playback/session.ts';
import { useLiveSession } from '../../state/liveSession.ts';
import { useResumeAfterAnswer } from './useResumeAfterAnswer.ts';

/** Advances the run with the browser's frames. A live session does that itself. */
export function usePlayback(session: Session): void {
  const live = useLiveSession();
  useEffect(() => {
    if (live) return live.attach(session);
    const player = createPlayer(getComparison(session).playable);
    return () => player.destroy();
  }, [session, live]);
  useResumeAfterAnswer(session);
}
