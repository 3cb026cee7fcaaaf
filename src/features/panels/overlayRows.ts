import { create } from 'zustand';
import type { Viewport } from '../../scene/scene.ts';

type Rows = Viewport['insets'];

/** The measured heights of the rows that lie over the stage. A notice or a long caption outgrows the usual inset. */
export const useOverlayRows = create<Rows>(() => ({ top: 0, bottom: 0 }));

const createRowRef = (edge: keyof Rows) => (row: HTMLElement | null) => {
  if (row === null || typeof ResizeObserver === 'undefined') return;
  const observer = new ResizeObserver(() => useOverlayRows.setState({ [edge]: row.offsetHeight }));
  observer.observe(row);
  return () => {
    observer.disconnect();
    useOverlayRows.setState({ [edge]: 0 });
  };
};

export const topRowRef = createRowRef('top');
export const bottomRowRef = createRowRef('bottom');
