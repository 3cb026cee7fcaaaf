import { create } from 'zustand';

/** The measured height of what lies over the stage's lower edge, such as a notice. */
export const useOverlayHeight = create<number>(() => 0);

export function overlayRef(overlay: HTMLElement | null) {
  if (overlay === null || typeof ResizeObserver === 'undefined') return;
  const observer = new ResizeObserver(() => useOverlayHeight.setState(overlay.offsetHeight));
  observer.observe(overlay);
  return () => {
    observer.disconnect();
    useOverlayHeight.setState(0);
  };
}
