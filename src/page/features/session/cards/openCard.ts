import type { CardSubject } from '#engine/simulation/scenarios/cardSubject.ts';
import type { Session } from '#runs/playback/session.ts';
import type { Selection, SessionState } from '#runs/playback/types.ts';
import { discardCard, sendToPanel } from '../../../state/sidePanel/sidePanel.ts';

/** What the picture marks while the card is open. */
function findSelection(subject: CardSubject): Selection | undefined {
  if (subject.kind === 'job') return { kind: 'item', id: subject.id };
  return subject.kind === 'process' ? { kind: 'address', id: subject.address } : undefined;
}

/** A job's or process's card follows the run. The others are about one moment, so they pause it, and close when it plays. */
export function openCard(session: Session, subject: CardSubject): void {
  const { playing, side, autoPause, select, selectSide } = session.getState();
  const selection = findSelection(subject);
  const stopsRun = selection === undefined && playing && !session.isRemoteControlled();
  sendToPanel({
    type: 'card.open',
    card: { ...subject, session },
    // After a step, the run stays paused.
    pausesRun: stopsRun && subject.kind !== 'step',
    effect() {
      if (stopsRun) autoPause();
      selectSide(side);
      if (selection !== undefined) select(selection);
      const unsubscribe = followRun(session, subject);
      return () => {
        unsubscribe();
        clearSelection(session, subject);
      };
    },
  });
}

/** Discards the card once it no longer fits the run. */
function followRun(session: Session, subject: CardSubject): () => void {
  const selection = findSelection(subject);
  function isOutdated(state: SessionState, before: SessionState): boolean {
    if (state.opened !== before.opened || state.selectedSide !== state.side) return true;
    return selection === undefined ? state.playing && !before.playing : state.selection?.id !== selection.id;
  }
  // If another listener opens the card, the store's own previous state is from before that.
  let before = session.getState();
  return session.subscribe(() => {
    const state = session.getState();
    const selected = state.selection;
    // *State machine* selects processes too, and the card beside it shows the same one.
    if (subject.kind === 'process' && selected?.kind === 'address' && selected.id !== subject.address)
      openCard(session, { kind: 'process', address: selected.id });
    else if (isOutdated(state, before)) discardCard();
    // An action moves the playhead too, by a microsecond.
    else if (state.viewMicros !== before.viewMicros && state.scenario === before.scenario)
      sendToPanel({ type: 'playhead.move' });
    before = state;
  });
}

/** Removes a card's mark from the picture. *State machine* goes on showing the selected process. */
function clearSelection(session: Session, subject: CardSubject): void {
  const { selection, stageView, select } = session.getState();
  const isKept = subject.kind === 'process' && stageView === 'states';
  if (!isKept && selection !== undefined && selection.id === findSelection(subject)?.id) select(undefined);
}
