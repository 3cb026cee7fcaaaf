/** So long the page can wait for its turn. */
const TURN_MS = 40;

const pause = (): Promise<void> => new Promise((done) => setTimeout(done));

/** Work that takes seconds: now and then the page gets its turn, to draw and to hear presses. */
export function createTurns() {
  let sinceMs = performance.now();
  return {
    async take(): Promise<void> {
      if (performance.now() - sinceMs < TURN_MS) return;
      await pause();
      sinceMs = performance.now();
    },
  };
}
