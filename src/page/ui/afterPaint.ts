import { useLayoutEffect, useState } from 'react';
import { beginWork } from '#common/utils/pendingWork.ts';

/** Calls `run` after the next paint, or immediately if the page isn't visible. Returns a cancel function. */
export function afterPaint(run: () => void): () => void {
  if (document.hidden || document.body.clientHeight === 0) {
    run();
    return () => {};
  }
  const endWork = beginWork('paint');
  let timer: ReturnType<typeof setTimeout> | undefined;
  const frame = requestAnimationFrame(() => {
    // The browser paints after animation frame callbacks and before timers.
    timer = setTimeout(() => {
      endWork();
      run();
    });
  });
  return () => {
    endWork();
    cancelAnimationFrame(frame);
    clearTimeout(timer);
  };
}

/** False until the component's first paint. Lets a click get immediate feedback before expensive content renders. */
export function useAfterPaint(): boolean {
  const [isPainted, setPainted] = useState(false);
  useLayoutEffect(() => afterPaint(() => setPainted(true)), []);
  return isPainted;
}
