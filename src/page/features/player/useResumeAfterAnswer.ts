import { useEffect } from 'react';
import type { Session } from '#runs/playback/session.ts';
import { sendToPanel, useSidePanel } from '../../state/sidePanel/sidePanel.ts';
import { useRunAnalysisQuery } from '../session/analysis/useRunAnalysisQuery.ts';

/**
 * In a playground, a run that *Why?* has paused goes on when the answer closes, and any fault sweep that has replaced it.
 * This waits for a render, because the click that closed the answer may go on to open another run.
 */
export function useResumeAfterAnswer(session: Session): void {
  const hasAnalysis = useRunAnalysisQuery() !== undefined;
  const waitingRun = useSidePanel(({ why, pausedRun }) => (why || hasAnalysis ? undefined : pausedRun));
  useEffect(() => {
    if (waitingRun === undefined) return;
    const { opened, playing, isPausedByUser, play } = session.getState();
    sendToPanel({ type: 'answers.finish' });
    if (!playing && !isPausedByUser && waitingRun === opened) play();
  }, [session, waitingRun]);
}
