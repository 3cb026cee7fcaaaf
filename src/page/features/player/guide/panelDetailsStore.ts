import { create } from 'zustand';

type PanelDetailsState = {
  /** The panel's content has details, so the panel shows the *More* button. */
  readonly isOffered: boolean;
  readonly isOpen: boolean;
  /** The element in the panel's cover that they are rendered into. */
  readonly slot: HTMLElement | null;
};

export const usePanelDetails = create<PanelDetailsState>(() => ({ isOffered: false, isOpen: false, slot: null }));
