import type { Session } from '../playback/session.ts';

/** Answers a press that needed a part of the page which is not here. */
export const sayNotLoaded = (session: Session | undefined): void =>
  session?.setState({
    notice: 'That needs a part of this page that has not arrived yet. Try again in a moment, or reload the page.',
  });
