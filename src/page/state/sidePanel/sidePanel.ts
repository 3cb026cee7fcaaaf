import { createActor, type SnapshotFrom } from 'xstate';
import { create } from 'zustand';
import { shallow } from 'zustand/shallow';
import {
  type OpenDetails,
  type SheetTab,
  type SidePanelContext,
  type SidePanelEvent,
  sidePanelMachine,
} from './sidePanel.machine.ts';
import type { WhyQuery } from './whyQuery.ts';

type SidePanelState = SidePanelContext & { readonly isSheetOpen: boolean };

const toState = ({ context, value }: SnapshotFrom<typeof sidePanelMachine>): SidePanelState => ({
  ...context,
  isSheetOpen: value.sheet === 'open',
});

const actor = createActor(sidePanelMachine).start();

/** A view of the machine. Change it only with events. */
export const useSidePanel = create(() => toState(actor.getSnapshot()));

// Most events change nothing, and one of them comes with every frame.
actor.subscribe((snapshot) =>
  useSidePanel.setState((state) => (shallow(state, toState(snapshot)) ? state : toState(snapshot))),
);
actor.on('resume', ({ session }) => {
  const { isPausedByUser, play } = session.getState();
  if (!isPausedByUser) play();
});

export const sendToPanel = (event: SidePanelEvent): void => actor.send(event);

export const useWhyQuery = (): WhyQuery | undefined => useSidePanel((panel) => panel.why);

export const useOpenDetails = (): OpenDetails | undefined => useSidePanel((panel) => panel.details);

export const closeWhy = (): void => sendToPanel({ type: 'why.close' });

/** Closes the card, and plays on if only a card has paused the run. */
export const closeCard = (): void => sendToPanel({ type: 'card.close' });

/** Closes the card, and leaves playback as it is. */
export const discardCard = (): void => sendToPanel({ type: 'card.discard' });

export const openDetails = (details: OpenDetails): void => sendToPanel({ type: 'details.open', details });

/** Closes *Details*, and an answer above it. */
export const closeDetails = (): void => sendToPanel({ type: 'details.close' });

/** Closes only *Details*, which on a phone uncovers the stage. */
export const discardDetails = (): void => sendToPanel({ type: 'details.discard' });

export const closeRunAnalysis = (): void => sendToPanel({ type: 'analysis.close' });

/** Opens the sheet with all of a playground's controls, on a phone. */
export const openSheet = (tab?: SheetTab): void => sendToPanel({ type: 'sheet.open', tab });
