import { afterSeek, type Session } from '../../playback/session.ts';
import type { SessionState } from '../../playback/types.ts';
import { msToMicros } from '../../simulation/kernel/time.ts';
import type { Address } from '../../simulation/kernel/types.ts';
import type { CardSubject } from '../../simulation/scenarios/cardSubject.ts';
import type { LinkView } from '../../simulation/scenarios/linkFormat.ts';
import { getShownView } from '../../state/offeredViews.ts';
import { CARD_PANEL_ID, PLAYGROUND_PANEL_ID } from '../../state/panelIds.ts';
import { openCard } from '../session/cards/openCard.ts';
import { getSelectedSession } from '../session/sides.ts';

/** Opens the card that a link names, at its step, once the run has been as far as the sender's. The run must be at the link's time already. */
export function showLinkedCard(first: Session, view: LinkView, onShown?: () => void): void {
  const session = getSelectedSession(first);
  const afterSeeks = (action: () => void) => afterSeek(first, () => afterSeek(session, action));
  function show(): void {
    const subject = findLinkedSubject(session.getState(), view);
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

/** Links up to 1.9.0 name a process with `sel`, and those up to 1.8.0 a job too. */
function findLinkedSubject(state: SessionState, { card, selection, panel }: LinkView): CardSubject | undefined {
  // The event log had the selected process above it.
  const asksForCard = panel === CARD_PANEL_ID || (panel === 'log' && selection?.kind === 'address');
  // A card would cover any other panel, such as the charts.
  if (!asksForCard && panel !== undefined && panel !== PLAYGROUND_PANEL_ID) return card;
  if (selection?.kind === 'item') return card ?? { kind: 'job', id: selection.id };
  // The other views show the selected process themselves.
  if (!asksForCard && getShownView(state) !== 'picture') return card;
  const address = selection?.id ?? (asksForCard ? findMainProcess(state) : undefined);
  if (address === undefined || state.frame.view.process(address) === undefined) return card;
  // A process's card steps too, so it stands for both.
  return card === undefined || card.kind === 'step' ? { kind: 'process', address } : card;
}

function findMainProcess({ world, frame: { view } }: SessionState): Address | undefined {
  const main = world.processes.find(({ isMain }) => isMain);
  return view.addresses().find((address) => view.process(address)!.kind === main?.kind) ?? view.addresses()[0];
}
