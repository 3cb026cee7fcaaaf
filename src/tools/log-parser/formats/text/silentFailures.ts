import type { ParsedAttempt } from '../parsedAttempt.ts';
import type { TimedEvent } from './types.ts';

type Candidate = ParsedAttempt & { readonly start: TimedEvent | undefined };

/**
 * Finds the attempts that have no end because their system doesn't log a failure that it will retry. If a source runs
 * one job at a time, its next start shows that. Otherwise the attempt must have outlasted all that did end.
 */
export function findSilentFailures<Attempt extends Candidate>(
  attempts: readonly Attempt[],
): readonly { readonly attempt: Attempt; readonly endedMs: number }[] {
  const byWorker = new Map<string | undefined, Attempt[]>();
  for (const attempt of attempts) {
    if (!attempt.start?.event.mayFailSilently) continue;
    const own = byWorker.get(attempt.worker) ?? [];
    own.push(attempt);
    byWorker.set(attempt.worker, own);
  }
  return [...byWorker.values()].flatMap((own) => {
    if (own.every(({ end }) => end === undefined)) return [];
    const isConcurrent = own.some(
      ({ endedMs = Number.NEGATIVE_INFINITY }, index) => endedMs > (own[index + 1]?.startedMs ?? endedMs),
    );
    const longestMs = own.reduce((max, { startedMs = 0, endedMs = 0 }) => Math.max(max, endedMs - startedMs), 0);
    const lastStartMs = own.at(-1)?.startedMs ?? 0;
    return own.slice(0, -1).flatMap((attempt, index) => {
      const { end, startedMs = 0 } = attempt;
      if (end !== undefined || (isConcurrent && lastStartMs - startedMs <= longestMs)) return [];
      const nextStartMs = isConcurrent ? lastStartMs : (own[index + 1]?.startedMs ?? lastStartMs);
      return [{ attempt, endedMs: Math.min(nextStartMs, startedMs + longestMs) }];
    });
  });
}
