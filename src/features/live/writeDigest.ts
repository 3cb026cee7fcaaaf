import type { Session } from '../../playback/session.ts';

/**
 * Writes into the page which run stands here: after how many events, and the digest of all that has happened until then. Two pages that
 * show the same moment of the same run have the same words.
 */
export function writeDigest(session: Session): () => void {
  const { dataset } = document.documentElement;
  const write = () => {
    const { playing, goingMicros, frame } = session.getState();
    if (playing || goingMicros !== undefined) delete dataset.run;
    else dataset.run = `${frame.eventCount} ${session.history().atEvent(frame.eventCount).hash()}`;
  };
  write();
  return session.subscribe((state, before) => {
    if (state.frame !== before.frame || state.playing !== before.playing || state.goingMicros !== before.goingMicros)
      write();
  });
}
