import { create } from 'zustand';

/** The place in the top bar for a lesson's title. The lesson, which loads later, fills it through a portal. */
export const useTitleSlot = create<HTMLElement | null>(() => null);

export const setTitleSlot = (slot: HTMLElement | null): void => useTitleSlot.setState(slot, true);
