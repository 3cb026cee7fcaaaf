import { type MouseEvent, useEffect, useRef } from 'react';

/** A control changes its meaning with the screen, so a press that comes sooner was meant for the screen before. */
const DOUBLE_TAP_MS = 400;

/**
 * Returns a capturing click handler that swallows the second half of a double tap. `subscribe` reports each change of
 * the controls' meaning, and must be stable.
 */
export function useDoubleTapGuard(subscribe: (onChange: () => void) => () => void): (event: MouseEvent) => void {
  const changedAtMs = useRef(Number.NEGATIVE_INFINITY);
  const lastTarget = useRef<string>(undefined);
  useEffect(
    () =>
      subscribe(() => {
        changedAtMs.current = performance.now();
      }),
    [subscribe],
  );
  return (event) => {
    const target = (event.target as Element).closest<HTMLElement>('[data-target]')?.dataset.target;
    const isKeyboard = event.detail === 0;
    const isAnotherTarget = target !== undefined && lastTarget.current !== undefined && target !== lastTarget.current;
    // A busy phone handles a press late, so what counts is when it was made.
    const isTooSoon = event.timeStamp - changedAtMs.current < DOUBLE_TAP_MS;
    if (isTooSoon && !isKeyboard && !isAnotherTarget) {
      event.preventDefault();
      event.stopPropagation();
    } else lastTarget.current = target;
  };
}
