const HEDGE_INTERVAL_MS = 1_000;
/** Attempts end early, because browsers allow only six connections per host. */
const ATTEMPT_TIMEOUT_MS = 2_000;
/** One attempt at a time waits for this many intervals instead, so that a very slow network gets through too. */
const PATIENT_INTERVALS = 15;
/** The browser's idle connections may all be dead, and each would swallow an attempt. One burst uses them up. */
const BURST_SIZE = 5;

/**
 * Sends an idempotent request, and repeats it every second until one attempt gets a response or fails. A request that
 * was sent while the network was down may hang long after it is back. `signal` also aborts the response's body.
 */
export function sendHedged(send: (signal: AbortSignal) => Promise<Response>, signal: AbortSignal): Promise<Response> {
  return new Promise((resolve, reject) => {
    const timeouts = new Map<AbortController, ReturnType<typeof setTimeout>>();

    function cancel(attempt: AbortController): void {
      clearTimeout(timeouts.get(attempt));
      timeouts.delete(attempt);
      attempt.abort();
    }

    function stop(): void {
      clearInterval(interval);
      for (const attempt of timeouts.keys()) cancel(attempt);
    }

    function fail(error: unknown): void {
      stop();
      reject(error);
    }

    function start(timeoutMs: number): void {
      const attempt = new AbortController();
      timeouts.set(attempt, setTimeout(cancel, timeoutMs, attempt));
      send(attempt.signal).then(
        (response) => {
          if (attempt.signal.aborted) return;
          clearTimeout(timeouts.get(attempt));
          timeouts.delete(attempt);
          signal.addEventListener('abort', () => attempt.abort());
          stop();
          resolve(response);
        },
        (error) => attempt.signal.aborted || fail(error),
      );
    }

    let round = 0;
    function startRound(): void {
      const timeoutMs = round % PATIENT_INTERVALS === 0 ? PATIENT_INTERVALS * HEDGE_INTERVAL_MS : ATTEMPT_TIMEOUT_MS;
      const count = round === 1 ? BURST_SIZE : 1;
      for (let index = 0; index < count; index++) start(timeoutMs);
      round += 1;
    }

    const interval = setInterval(startRound, HEDGE_INTERVAL_MS);
    signal.addEventListener('abort', () => fail(signal.reason));
    startRound();
  });
}
