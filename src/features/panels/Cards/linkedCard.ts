import { afterSeek, type Session } from '../../../playback/session.ts';
import type { LinkView } from '../../../simulation/scenarios/linkFormat.ts';
import { PLAYGROUND_PANEL_ID } from '../../../state/panelIds.ts';
import { getSelectedSession } from '../sides.ts';
import { openCard } from './cardActions.ts';

/** Opens the card that a link names, at its step. The run must be at the link's time already. */
export function showLinkedCard(first: Session, { card, event, selection, panel }: LinkView): void {
  // Links up to 1.8.0 selected a job instead. With another panel, such as the event log, that panel is about the job.
  const isAboutJob = selection?.kind === 'item' && [undefined, 'inspector', PLAYGROUND_PANEL_ID].includes(panel);
  const subject = card ?? (isAboutJob ? { kind: 'job', id: selection.id } : undefined);
  if (subject === undefined) return;
  const session = getSelectedSession(first);
  afterSeek(session, () => {
    if (event !== undefined) session.rewindToEvent(event);
    openCard(session, subject);
  });
}
