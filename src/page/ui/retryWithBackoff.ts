import { NewVersionError } from './newVersion.ts';

const INITIAL_DELAY_MS = 1_000;
const MAX_DELAY_MS = 10_000;

/**
 * Retries `load` with exponential backoff until it succeeds. Gives up if a new version has been deployed. Returns a
 * cancel function.
 */
export function retryWithBackoff<T>(load: () => Promise<T>, onLoaded: (loaded: T) => void): () => void {
  let isCancelled = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const attempt = (retryDelayMs: number) =>
    load().then(
      (loaded) => isCancelled || onLoaded(loaded),
      (error) => {
        if (isCancelled || error instanceof NewVersionError) return;
        timer = setTimeout(attempt, retryDelayMs, Math.min(MAX_DELAY_MS, 2 * retryDelayMs));
      },
    );
  attempt(INITIAL_DELAY_MS);
  return () => {
    isCancelled = true;
    clearTimeout(timer);
  };
}
