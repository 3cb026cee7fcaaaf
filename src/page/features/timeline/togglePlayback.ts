import type { Session } from '#runs/playback/session.ts';

/** 100 ms of simulated time, regardless of the playback speed. */
export const SMALL_STEP_MICROS = 100_000;

/** Toggles playback. At the end of the run it restarts; during a seek it plays once that has arrived. */
export function togglePlayback(session: Session): void {
  const { playing, pendingSeekMicros, viewMicros, untilMicros, isPlayground, pause, play, restart } =
    session.getState();
  if (playing) return pause();
  if ((pendingSeekMicros ?? viewMicros) >= untilMicros && !isPlayground) restart();
  play();
}
