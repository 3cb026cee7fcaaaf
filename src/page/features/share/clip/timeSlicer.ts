import { sleep } from '../../../ui/sleep.ts';

/** The longest time to block the main thread. */
const SLICE_MS = 40;

/**
 * Time slicing for long tasks: `take` yields to the event loop once a slice is used up, so that the page can paint and
 * handle input.
 */
export function createTimeSlicer() {
  let sinceMs = performance.now();
  return {
    async take(): Promise<void> {
      if (performance.now() - sinceMs < SLICE_MS) return;
      await sleep(0);
      sinceMs = performance.now();
    },
  };
}
