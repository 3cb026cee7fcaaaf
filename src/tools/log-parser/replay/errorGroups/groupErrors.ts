import {
  type ErrorGroup,
  MAX_ERROR_LENGTH,
  MAX_NAMED_ERRORS,
  type RetryEvidence,
} from '#engine/simulation/log-evidence/errorGroup.ts';
import { isShutdownError } from '../../values/errorMessages.ts';
import { groupBy, groupByTemplate } from '../../values/messageTemplates.ts';
import { endsInFailure } from '../history/failedJobs.ts';
import type { RecordedAttempt, RecordedJob } from '../history/log.ts';
import type { StartedJobs } from '../history/startedJobs.ts';
import { classifyError, countOutcomes, type FailedJob, isDone, type Successes } from './classifyErrors.ts';

type JobDetails = Pick<StartedJobs, 'jobTypes' | 'unlinkedJobs'>;

/** The failures whose messages differ only in ids or numbers. */
type SameError = { readonly message: string | undefined; readonly failed: FailedJob[] };
type ClassifiedError = { readonly group: ErrorGroup; readonly failed: readonly FailedJob[] };

/** A shutdown is a finding of its own, and an assumed failure is no evidence. */
const isLoggedFailure = ({ end, isAssumed, error }: RecordedAttempt): boolean =>
  (end === 'failed' || end === 'failedInOutage') && !isAssumed && !isShutdownError(error);

function collectFailures(jobs: readonly RecordedJob[], { jobTypes, unlinkedJobs }: JobDetails): readonly SameError[] {
  const failures = jobs.flatMap((job, index) =>
    job.attempts.filter(isLoggedFailure).map((attempt) => ({ attempt, index })),
  );
  return groupByTemplate(
    failures,
    ({ attempt }) => attempt.error ?? '',
    ({ index }) => index,
  ).map(({ message, items }) => ({
    message: message || undefined,
    failed: Array.from(
      groupBy(items, ({ index }) => index),
      ([index, own]) => ({
        job: jobs[index]!,
        kind: jobTypes[index],
        isUnlinked: unlinkedJobs.has(index),
        failures: own.map(({ attempt }) => attempt).sort((a, b) => a.startMs - b.startMs),
      }),
    ),
  }));
}

function collectSuccesses(jobs: readonly RecordedJob[], { jobTypes }: JobDetails): Successes {
  const startsByKind = new Map<string | undefined, number[]>();
  let hiddenRecoveryCount = 0;
  jobs.forEach((job, index) => {
    if (!isDone(job)) return;
    const starts = startsByKind.get(jobTypes[index]) ?? [];
    starts.push(job.attempts.at(-1)!.startMs);
    startsByKind.set(jobTypes[index], starts);
    if (job.unseen !== undefined) hiddenRecoveryCount++;
  });
  for (const starts of startsByKind.values()) starts.sort((a, b) => a - b);
  return { startsByKind, hiddenRecoveryCount };
}

function classify({ message, failed }: SameError, successes: Successes): ClassifiedError {
  const counts = countOutcomes(failed, successes);
  const text = message === undefined ? { errorCount: 0 } : { errorCount: 1, error: message.slice(0, MAX_ERROR_LENGTH) };
  return { group: { evidence: classifyError(failed, counts), ...counts, ...text }, failed };
}

/** One group for several errors of the same class. A job that had more than one of them counts once. */
function pool(errors: readonly ClassifiedError[], successes: Successes): ErrorGroup {
  const { group } = errors[0]!;
  if (errors.length === 1) return group;
  const byJob = new Map<RecordedJob, FailedJob>();
  for (const entry of errors.flatMap(({ failed }) => failed)) {
    const failures = [...(byJob.get(entry.job)?.failures ?? []), ...entry.failures];
    byJob.set(entry.job, { ...entry, failures: failures.sort((a, b) => a.startMs - b.startMs) });
  }
  return { evidence: group.evidence, ...countOutcomes([...byJob.values()], successes), errorCount: errors.length };
}

const countUnrecovered = ({ jobCount, recoveredCount }: ErrorGroup): number => jobCount - recoveredCount;

type GroupedErrors = {
  /** Those that left the most jobs undone come first. */
  readonly groups: readonly ErrorGroup[];
  /** For each job that failed and didn't succeed later, the class of its last error. */
  readonly evidenceByJob: ReadonlyMap<RecordedJob, RetryEvidence>;
};

export function groupErrors(jobs: readonly RecordedJob[], details: JobDetails): GroupedErrors {
  const evidenceByJob = new Map<RecordedJob, RetryEvidence>();
  for (const job of jobs) if (endsInFailure(job)) evidenceByJob.set(job, 'unknown');
  const sameErrors = collectFailures(jobs, details);
  if (sameErrors.length === 0) return { groups: [], evidenceByJob };

  const successes = collectSuccesses(jobs, details);
  const errors = sameErrors
    .map((same) => classify(same, successes))
    .sort(({ group: a }, { group: b }) => countUnrecovered(b) - countUnrecovered(a) || b.attemptCount - a.attemptCount);
  for (const { group, failed } of errors)
    for (const { job, failures } of failed)
      if (!isDone(job) && failures.at(-1) === job.attempts.findLast(isLoggedFailure))
        evidenceByJob.set(job, group.evidence);

  const named = errors.slice(0, MAX_NAMED_ERRORS).map(({ group }) => group);
  const rare = errors.slice(MAX_NAMED_ERRORS);
  const pooled = [...new Set(rare.map(({ group }) => group.evidence))].map((evidence) =>
    pool(
      rare.filter(({ group }) => group.evidence === evidence),
      successes,
    ),
  );
  return { groups: [...named, ...pooled], evidenceByJob };
}
