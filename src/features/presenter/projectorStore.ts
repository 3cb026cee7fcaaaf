import { create } from 'zustand';
import { type CardPosition, createCardPosition } from './cardPosition.ts';

/** Persisted in `sessionStorage` in exactly this shape: per tab, and restored after a reload. */
type ProjectorState = {
  /** The id by which the notes window finds this tab. */
  readonly tab: string;
  /** The current card of the projected lesson. */
  readonly place: CardPosition;
};

const STORAGE_KEY = 'lockstep.projected';

const createTabId = (): string => Math.random().toString(36).slice(2, 10);

function loadState(): ProjectorState | undefined {
  try {
    return JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? 'null') ?? undefined;
  } catch {
    return undefined;
  }
}

const useProjectorStore = create<ProjectorState>(
  () => loadState() ?? { tab: createTabId(), place: createCardPosition('', 'context') },
);

useProjectorStore.subscribe((state) => {
  try {
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify(state));
  } catch {
    // Without storage, a reload starts the lesson again.
  }
});

export const getTabId = (): string => useProjectorStore.getState().tab;

export function renewTabId(): void {
  useProjectorStore.setState({ tab: createTabId() });
}

export const getCardPosition = (): CardPosition => useProjectorStore.getState().place;

export const useCardPosition = (): CardPosition => useProjectorStore((state) => state.place);

export function setCardPosition(place: CardPosition): void {
  if (place !== getCardPosition()) useProjectorStore.setState({ place });
}

export function subscribeToCardPosition(listener: () => void): () => void {
  return useProjectorStore.subscribe((state, previous) => {
    if (state.place !== previous.place) listener();
  });
}
