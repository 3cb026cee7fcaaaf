import { NewVersionError } from './newVersion.ts';

const INITIAL_DELAY_MS = 1_000;
const MAX_DELAY_MS = 10_000;

/**
 * Retries `load` with exponential backoff until it succeeds. Gives up if a new version has been deployed. Returns a
 * cancel function.
 */
export function retryWithBackoff<T>(load: () => Promise<T>, onLoaded: (loaded: T) => void): () => void {
  let isStopped = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const attempt = (waitMs: number) =>
    load().then(
      (loaded) => isStopped || onLoaded(loaded),
      (error) => {
        if (isStopped || error instanceof NewVersionError) return;
        timer = setTimeout(attempt, waitMs, Math.min(MAX_DELAY_MS, 2 * waitMs));
      },
    );
  attempt(INITIAL_DELAY_MS);
  return () => {
    isStopped = true;
    clearTimeout(timer);
  };
}
