import { create } from 'zustand';

type Slot = HTMLElement | null;

/** The elements into which a lesson renders its preview: the picture on the stage, and its button in the tool row. */
export const usePreviewSlots = create<{ readonly stage?: Slot; readonly toolRow?: Slot }>(() => ({}));

export const setStageSlot = (stage: Slot): void => usePreviewSlots.setState({ stage });

export const setToolRowSlot = (toolRow: Slot): void => usePreviewSlots.setState({ toolRow });
