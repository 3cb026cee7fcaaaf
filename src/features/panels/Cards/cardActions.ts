import type { Session } from '../../../playback/session.ts';
import type { SessionState } from '../../../playback/types.ts';
import type { CardSubject } from '../../../simulation/scenarios/cardSubject.ts';
import { useCardStore } from '../../../state/cardStore.ts';
import { closeWhy } from '../whyStore.ts';

let unsubscribe: (() => void) | undefined;
/** Whether a card has paused the run, and the user hasn't moved it since. */
let resumesOnClose = false;

/** A job's card follows the run. The others are about one moment, so they pause it, and close when it plays. */
export function openCard(session: Session, subject: CardSubject): void {
  unsubscribe?.();
  closeWhy();
  const { playing, side, pause, select, selectSide } = session.getState();
  const isAboutMoment = subject.kind !== 'job';
  if (isAboutMoment && playing && !session.isRemoteControlled()) {
    pause();
    resumesOnClose = true;
  }
  if (subject.kind === 'step') resumesOnClose = false;
  selectSide(side);
  if (subject.kind === 'job') select({ kind: 'item', id: subject.id });
  useCardStore.setState({ card: { ...subject, session } });

  function isOutdated(state: SessionState, before: SessionState): boolean {
    if (state.opened !== before.opened || state.selectedSide !== side) return true;
    if (isAboutMoment && state.playing && !before.playing) return true;
    if (state.selection === before.selection) return false;
    // In the picture, a selected process opens its own pane. The other views select a process to show it.
    return subject.kind === 'job' || (state.selection?.kind === 'address' && state.stageView === 'picture');
  }
  // If another listener opens the card, the store's own previous state is from before that.
  let before = session.getState();
  unsubscribe = session.subscribe((state) => {
    if (isOutdated(state, before)) discardCard();
    // An action moves the playhead too, by a microsecond.
    else if (state.viewMicros !== before.viewMicros && state.scenario === before.scenario) resumesOnClose = false;
    before = state;
  });
}

/** Closes the card, and leaves playback as it is. */
export function discardCard(): void {
  unsubscribe?.();
  resumesOnClose = false;
  useCardStore.setState({ card: undefined, task: undefined });
}

/** A job stays marked in the picture, so that the user can go back to the controls and break something for it. */
export function closeCard(): void {
  const paused = resumesOnClose ? useCardStore.getState().card?.session : undefined;
  discardCard();
  paused?.getState().play();
}
