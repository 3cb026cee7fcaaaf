import type { Command, Micros } from '#engine/simulation/kernel/types.ts';
import { afterSeek, type Session } from '#runs/playback/session.ts';

/** Performs commands as one action, and plays. It seeks first, because a link in an answer may have rewound the run. */
export function performAt(session: Session, atMicros: Micros, commands: readonly Command[]): void {
  session.getState().seek(atMicros);
  afterSeek(session, () => {
    session.getState().performAll(commands);
    session.getState().play();
  });
}
