import { afterSeek, type Session } from '../../../playback/session.ts';
import type { Command, Micros } from '../../../simulation/kernel/types.ts';

/** Performs commands as one action, and plays. It seeks first, because a link in an answer may have rewound the run. */
export function performAt(session: Session, atMicros: Micros, commands: readonly Command[]): void {
  session.getState().seek(atMicros);
  afterSeek(session, () => {
    session.getState().performAll(commands);
    session.getState().play();
  });
}
