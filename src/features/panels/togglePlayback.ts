import type { Session } from '../../playback/session.ts';

/** 100 ms of simulated time, regardless of the playback speed. */
export const SMALL_STEP_MICROS = 100_000;

/** Toggles playback. At the end of the run it restarts; during a seek it plays from the position reached so far. */
export function togglePlayback(session: Session): void {
  const { playing, pendingSeekMicros, viewMicros, untilMicros, isPlayground, pause, play, restart } =
    session.getState();
  if (playing) return pause();
  if (pendingSeekMicros !== undefined) pause();
  else if (viewMicros >= untilMicros && !isPlayground) restart();
  play();
}
