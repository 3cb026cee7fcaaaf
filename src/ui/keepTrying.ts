import { NewVersion } from './newVersion.ts';

const FIRST_WAIT_MS = 1_000;
const LONGEST_WAIT_MS = 10_000;

/**
 * Loads something in the background, and tries again until the network is back. It gives up if the host has a new version of the page.
 * Returns a function that stops it.
 */
export function keepTrying<T>(load: () => Promise<T>, onHere: (loaded: T) => void): () => void {
  let isStopped = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const attempt = (waitMs: number) =>
    load().then(
      (loaded) => isStopped || onHere(loaded),
      (error) => {
        if (isStopped || error instanceof NewVersion) return;
        timer = setTimeout(attempt, waitMs, Math.min(LONGEST_WAIT_MS, 2 * waitMs));
      },
    );
  attempt(FIRST_WAIT_MS);
  return () => {
    isStopped = true;
    clearTimeout(timer);
  };
}
