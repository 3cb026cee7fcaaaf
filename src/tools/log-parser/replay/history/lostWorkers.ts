import { formatCounted } from '#common/format/format.ts';
import type { Groups } from '../../collections/groups.ts';
import { median } from '../../collections/median.ts';
import type { LostWorker } from './log.ts';
import { listDurations, type StartedAttempt } from './startedAttempt.ts';
import type { Lane } from './workers.ts';

/** Beyond this, assume that the log omits end times, not that workers crashed. */
const MAX_INFERRED_CRASHES = 100;

const isLost = ({ endMs, fate }: StartedAttempt): boolean => endMs === undefined && fate === undefined;

/**
 * Infers crashes: an attempt without an end was lost with its worker, unless it is still running. `jobs` holds each
 * job's attempts. If there are too many, those that were retried fail after the median duration, and the others are
 * omitted.
 */
export function markLostAttempts(jobs: Groups<StartedAttempt>, threads: readonly Lane[], warnings: string[]): void {
  if (!jobs.items.some(isLost)) return;
  const durations = listDurations(jobs.items);
  const medianMs = median(durations);
  const nextOnThreadMs = new Map<StartedAttempt, number | undefined>();
  for (const { attempts } of threads)
    for (const [index, attempt] of attempts.entries())
      if (attempt.endMs === undefined) nextOnThreadMs.set(attempt, attempts[index + 1]?.startMs);
  const lost = jobs.items.flatMap((attempt, index) => {
    if (!isLost(attempt)) return [];
    const next = attempt === jobs.getLast(attempt.job) ? undefined : jobs.items[index + 1];
    // If nothing ever ends, an attempt hangs until just before its job is delivered again.
    const workMs = durations.length > 0 ? medianMs : Math.max(1, (next?.startMs ?? 0) - attempt.startMs - 2);
    const limits = [nextOnThreadMs.get(attempt), next?.startMs, attempt.replacedMs].flatMap((ms) => ms ?? []);
    return [{ attempt, next, crashMs: Math.max(attempt.startMs, Math.min(attempt.startMs + workMs, ...limits)) }];
  });
  for (const { attempt, crashMs } of lost) {
    attempt.fate = 'lost';
    attempt.crashMs = crashMs;
  }
  if (lost.length <= MAX_INFERRED_CRASHES) return;
  let retriedCount = 0;
  for (const { attempt, next, crashMs } of lost)
    if (next === undefined) attempt.fate = 'omitted';
    else {
      attempt.endMs = Math.min(crashMs, next.startMs);
      attempt.end = 'failed';
      attempt.loggedEnd = 'none';
      retriedCount++;
    }
  if (retriedCount > 0)
    warnings.push(`${formatCounted(retriedCount, 'attempt has', 'attempts have')} no end. We take the usual time.`);
}

/** The crash of each lost attempt's worker, in order of time. `workers` are in order of their numbers. A crash comes after its attempt's start, because the previous attempt may end at that instant. */
export function listLostWorkers(workers: readonly Lane[]): readonly LostWorker[] {
  return workers
    .flatMap(({ attempts }, index) =>
      attempts.flatMap(({ fate, startMs, endMs, crashMs = startMs }, position) =>
        fate === 'lost' && endMs === undefined
          ? [{ worker: index + 1, atMs: Math.max(startMs + 1, crashMs), restartMs: attempts[position + 1]?.startMs }]
          : [],
      ),
    )
    .sort((a, b) => a.atMs - b.atMs);
}
