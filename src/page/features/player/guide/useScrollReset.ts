import { type RefObject, useLayoutEffect, useRef } from 'react';
import { usePositionStore } from '../../../state/positionStore.ts';
import { usePanelStore } from '../../lessons/panelStore.ts';
import { useRunKey } from './useRunKey.ts';

/** Scrolls an element back to its top for each new step, run, phase and layout, so that no text starts in its middle. */
export function useScrollReset(): RefObject<HTMLDivElement | null> {
  const element = useRef<HTMLDivElement>(null);
  const place = usePositionStore(({ shown }) => shown && `${shown.step} ${shown.phase}`);
  const runKey = useRunKey();
  // A hidden element ignores `scrollTop`, and returns to its old position when it is shown again.
  const layout = usePanelStore((state) => state.layout);
  // An exercise stays where it is while its checks open runs beside it.
  const textKey = layout === 'full' ? undefined : runKey;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new run or layout replaces the element's text.
  useLayoutEffect(() => {
    if (place !== undefined && element.current) element.current.scrollTop = 0;
  }, [place, textKey, layout]);
  return element;
}
