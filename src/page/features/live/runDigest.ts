import type { Session } from '#runs/playback/session.ts';

/**
 * While paused, exposes the event count and the history hash as `data-run` on the root element. Two pages at the same
 * point of the same run have the same value. Returns an unsubscribe function.
 */
export function exposeRunDigest(session: Session): () => void {
  const { dataset } = document.documentElement;
  const write = () => {
    const { playing, pendingSeekMicros, frame } = session.getState();
    if (playing || pendingSeekMicros !== undefined) delete dataset.run;
    else dataset.run = `${frame.eventCount} ${session.history().atEvent(frame.eventCount).hash()}`;
  };
  write();
  return session.subscribe((state, previous) => {
    if (
      state.frame !== previous.frame ||
      state.playing !== previous.playing ||
      state.pendingSeekMicros !== previous.pendingSeekMicros
    )
      write();
  });
}
