import type { Session } from '#runs/playback/session.ts';

/* The notice that says why a button did nothing. It's about the present, so it goes as soon as it's no longer true. */

let refusal: string | undefined;

export const getRefusal = (): string | undefined => refusal;

export function showRefusal(session: Session, reason: string | undefined): void {
  refusal = reason;
  session.setState({ notice: reason });
}

export function endRefusal(session: Session, reason: string | undefined): void {
  if (reason !== undefined && session.getState().notice === reason) session.setState({ notice: undefined });
}
