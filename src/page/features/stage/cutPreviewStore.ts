import { create } from 'zustand';
import type { Address } from '#engine/simulation/kernel/types.ts';

const NONE: readonly Address[] = [];

/** The nodes that would be cut off if the user released the partition slider now. The stage highlights them. */
export const useCutPreviewStore = create<{ readonly addresses: readonly Address[] }>(() => ({ addresses: NONE }));

export const useCutPreview = (): readonly Address[] => useCutPreviewStore((state) => state.addresses);

/** Without an argument, clears the preview. */
export function setCutPreview(addresses: readonly Address[] = NONE): void {
  useCutPreviewStore.setState({ addresses });
}
