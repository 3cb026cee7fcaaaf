import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { LinkView } from '#engine/simulation/scenarios/linkFormat.ts';
import { findLinkedSubject } from '#engine/simulation/scenarios/migrations/linkedSubject.ts';
import { afterSeek, type Session } from '#runs/playback/session.ts';
import { getShownView } from '../../state/offeredViews.ts';
import { openCard } from '../session/cards/openCard.ts';
import { getSelectedSession } from '../session/sides.ts';

/** Opens the card that a link names, at its step, once the run has been as far as the sender's. The run must be at the link's time already. */
export function showLinkedCard(first: Session, view: LinkView, onShown?: () => void): void {
  const session = getSelectedSession(first);
  const afterSeeks = (action: () => void) => afterSeek(first, () => afterSeek(session, action));
  function show(): void {
    const state = session.getState();
    const subject = findLinkedSubject(view, state, getShownView(state) === 'picture');
    if (subject !== undefined) {
      if (view.event !== undefined) session.rewindToEvent(view.event);
      openCard(session, subject);
    }
    onShown?.();
  }
  afterSeeks(() => {
    const { viewMicros, frontierMicros, openCount, seek } = first.getState();
    const ranMicros = msToMicros(view.ranMs ?? 0);
    if (ranMicros <= frontierMicros) return show();
    seek(ranMicros);
    afterSeeks(() => {
      // The user may have gone elsewhere during a long seek.
      if (first.getState().openCount !== openCount || first.getState().viewMicros !== ranMicros) return;
      seek(viewMicros);
      first.setState({ rewoundLink: openCount });
      afterSeeks(show);
    });
  });
}
