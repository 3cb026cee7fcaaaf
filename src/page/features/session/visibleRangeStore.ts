import { create } from 'zustand';
import type { TimeWindow } from '#engine/scene/spaceTime/timeWindow.ts';

/** The time range that the Messages view shows. The timeline draws a frame around it, and moves it with `show`. */
export type VisibleRange = { readonly window: TimeWindow; readonly show: (window: TimeWindow) => void };

export const useVisibleRangeStore = create<{ readonly range: VisibleRange | undefined }>(() => ({ range: undefined }));

export const getVisibleRange = (): VisibleRange | undefined => useVisibleRangeStore.getState().range;

export function setVisibleRange(range: VisibleRange | undefined): void {
  useVisibleRangeStore.setState({ range });
}

/** Does not re-render when the range moves, which it may do in every frame. */
export const useHasVisibleRange = (): boolean => useVisibleRangeStore((state) => state.range !== undefined);
