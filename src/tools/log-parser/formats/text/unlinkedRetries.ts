import { formatCounted } from '#common/format/format.ts';
import type { ParsedAttempt } from '../parsedAttempt.ts';
import type { LogSystem } from './types.ts';

/** Marks the failures whose retry the log can't link to them. Joining them by their order would be a guess. */
export function markUnlinkedFailures(
  attempts: readonly ParsedAttempt[],
  loggedIds: ReadonlySet<string | undefined>,
  { changingIds }: LogSystem,
): readonly ParsedAttempt[] {
  const keepsId = (job: string) => loggedIds.has(job) && !changingIds?.pattern.test(job);
  return attempts.map((attempt) =>
    attempt.end === 'failed' && !keepsId(attempt.job) ? { ...attempt, isUnlinked: true } : attempt,
  );
}

/** Warns about the marked failures whose retry may be among the later jobs. */
export function findUnlinkedRetryWarning(
  attempts: readonly ParsedAttempt[],
  loggedIds: ReadonlySet<string | undefined>,
  { changingIds }: LogSystem,
): string | undefined {
  const lastAttempts = new Map(attempts.map((attempt) => [attempt.job, attempt]));
  const unlinked = [...lastAttempts.values()].filter(
    (attempt) => attempt.isUnlinked && !attempt.isLastAttempt && attempt !== attempts.at(-1),
  );
  if (unlinked.length === 0) return undefined;
  const hasIds = unlinked.some(({ job }) => loggedIds.has(job));
  const reason = hasIds && changingIds ? changingIds.reason : 'These lines have no job ids';
  const count = formatCounted(unlinked.length, 'job');
  return `${reason}, so a retry may count as a new job. Up to ${count} whose last attempt failed here may really have been retried.`;
}
