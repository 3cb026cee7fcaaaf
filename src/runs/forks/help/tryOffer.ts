import { afterSeek, type Session } from '../../playback/session.ts';
import type { Trial } from './trials.ts';

/** Makes a trial's moves at the tried microsecond, as one undo step, and plays. */
export function tryOffer(session: Session, { moves, from }: Trial): void {
  session.getState().seek(from.atMicros);
  afterSeek(session, () => {
    // The user may have gone elsewhere during a long seek.
    if (session.getState().viewMicros !== from.atMicros) return;
    session.getState().performAll(
      moves.flatMap(({ commands }) => commands),
      { isTried: true },
    );
    session.getState().play();
  });
}
