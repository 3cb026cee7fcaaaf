import { type RefCallback, useCallback, useState } from 'react';
import { flushSync } from 'react-dom';

/**
 * Tries out content in the side panel. While the element with `ref` is rendered, `fits` turns false before the panel
 * would be painted with a scrollbar. It then stays false, so that the content can't flip back and forth.
 */
export function useFitsPanel(): { readonly fits: boolean; readonly ref: RefCallback<HTMLElement> } {
  const [fits, setFits] = useState(true);
  const ref = useCallback((element: HTMLElement | null) => {
    if (element === null) return;
    const panel = element.closest('[data-panel-content]');
    // A hidden panel can't be measured.
    if (!panel || panel.scrollHeight === 0) return setFits(false);
    const measure = () => {
      if (panel.scrollHeight > panel.clientHeight) flushSync(() => setFits(false));
    };
    // The panel's buttons take their room in the render that follows this one.
    queueMicrotask(measure);
    const sizes = new ResizeObserver(measure);
    for (const observed of [panel, ...panel.children]) sizes.observe(observed);
    return () => sizes.disconnect();
  }, []);
  return { fits, ref };
}
