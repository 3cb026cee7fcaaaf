import type { Session } from '../../playback/session.ts';

/** The small step: 100 ms of the run, whatever the speed. */
export const SMALL_STEP_MICROS = 100_000;

/** Play, pause, and at the end of the run: play it again from the beginning. On the way to somewhere it plays from there. */
export function playOrPause(session: Session): void {
  const { playing, goingMicros, viewMicros, untilMicros, pause, play, restart } = session.getState();
  if (playing) return pause();
  if (goingMicros !== undefined) pause();
  else if (viewMicros >= untilMicros) restart();
  play();
}
