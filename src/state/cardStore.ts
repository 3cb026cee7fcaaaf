import { create } from 'zustand';
import type { Session } from '../playback/session.ts';
import { microsToMs } from '../simulation/kernel/time.ts';
import type { CardSubject } from '../simulation/scenarios/cardSubject.ts';
import type { LinkView } from '../simulation/scenarios/linkFormat.ts';

type CardState = {
  /** The page's one open card. A comparison has a session for each side. */
  readonly card?: (CardSubject & { readonly session: Session }) | undefined;
  /** Without a side panel, the card floats over the picture. */
  readonly hasPanel?: boolean;
};

export const useCardStore = create<CardState>(() => ({}));

/** The link keys that reopen the card. They include the moment while the run is paused, because the card depends on it. */
export function getCardKeys(): Pick<LinkView, 'card' | 'event' | 'viewMs'> {
  const { card } = useCardStore.getState();
  if (card === undefined) return {};
  const { session, ...subject } = card;
  const { playing, viewMicros } = session.getState();
  if (playing) return { card: subject };
  return { card: subject, viewMs: microsToMs(viewMicros), event: session.getViewEventCount() };
}
