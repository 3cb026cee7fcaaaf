import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { afterSeek, type Session } from './session.ts';

/** Plays a run, and returns to its opening moment whenever it stops. Returns the function that pauses it. */
export function playInLoop(session: Session): () => void {
  const { scenario, play, pause, seek } = session.getState();
  let cancelPlay = afterSeek(session, play);
  const unsubscribe = session.subscribe((state, before) => {
    // The player also pauses a run whose tab was hidden for long.
    const hasStopped = before.playing && !state.playing;
    if (!hasStopped) return;
    seek(msToMicros(scenario.opensAtMs ?? 0));
    cancelPlay = afterSeek(session, play);
  });
  return () => {
    unsubscribe();
    cancelPlay();
    if (session.getState().playing) pause();
  };
}
