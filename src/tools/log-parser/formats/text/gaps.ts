import type { ParsedAttempt } from '../parsedAttempt.ts';

/* Fills in what a log's lines leave out. */

/** If no attempt has both of its times, there is no usual duration. Each then takes all the time it can have had. */
export function fillStartsWithoutDurations(
  attempts: readonly ParsedAttempt[],
  warnings: string[],
): readonly ParsedAttempt[] {
  const ended = attempts.filter(({ endedMs }) => endedMs !== undefined);
  if (ended.length === 0 || ended.some(({ startedMs }) => startedMs !== undefined)) return attempts;
  warnings.push(
    'The log says when attempts end, but not how long they take. We start each when its job was last seen.',
  );
  const freeMs = new Map<string | undefined, number>();
  return attempts.map((attempt) => {
    const { worker, endedMs, notBeforeMs = endedMs } = attempt;
    if (endedMs === undefined || notBeforeMs === undefined) return attempt;
    const startedMs = Math.max(notBeforeMs, freeMs.get(worker) ?? notBeforeMs);
    if (worker !== undefined) freeMs.set(worker, endedMs);
    return { ...attempt, startedMs, isTimeAssumed: true };
  });
}

const MAX_CANDIDATES = 100;

/**
 * A supervisor that kills a job doesn't say which of its processes ran it. Gives such a failure to a process that was
 * idle meanwhile, so that it adds no worker. `attempts` are in order of their first line.
 */
export function fillMissingWorkers(attempts: readonly ParsedAttempt[]): readonly ParsedAttempt[] {
  const filled = [...attempts];
  for (const [index, attempt] of attempts.entries()) {
    const { worker, startedMs, endedMs, end } = attempt;
    if (worker !== undefined || end !== 'failed' || startedMs === undefined || endedMs === undefined) continue;
    const near = filled.slice(Math.max(0, index - MAX_CANDIDATES), index + MAX_CANDIDATES);
    const busy = new Set(
      near
        .filter(
          (other) => (other.startedMs ?? other.endedMs ?? endedMs) < endedMs && (other.endedMs ?? endedMs) > startedMs,
        )
        .map((other) => other.worker),
    );
    const idle = near.find((other) => other.worker !== undefined && !busy.has(other.worker));
    filled[index] = { ...attempt, worker: idle?.worker };
  }
  return filled;
}
