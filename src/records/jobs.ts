import { formatCounted } from '../words/format.ts';
import type { FoundAttempt } from './foundAttempt.ts';
import { checkTimes, unseenIn } from './oddTimes.ts';
import { withStarts } from './starts.ts';

/** A job as the file tells it. */
export type FoundJob = {
  readonly name: string;
  readonly arrivedMs: number;
  /** Those that began, in order. */
  readonly attempts: readonly FoundAttempt[];
  /** How many came before them. */
  readonly unseen: number;
};

const LATER = Number.POSITIVE_INFINITY;

/** The attempts at each job, in order. An id may come back for a new job, after the last one was done. */
function byJob(found: readonly FoundAttempt[]): readonly (readonly FoundAttempt[])[] {
  const jobs: FoundAttempt[][] = [];
  const lastOf = new Map<string, FoundAttempt[]>();
  const momentOf = ({ startedMs, arrivedMs }: FoundAttempt) => startedMs ?? arrivedMs ?? LATER;
  for (const one of found.toSorted((a, b) => momentOf(a) - momentOf(b) || 0)) {
    const same = lastOf.get(one.job);
    const before = same?.at(-1);
    const isNew = before?.end === 'done' && one.arrivedMs !== undefined && one.arrivedMs >= before.endedMs!;
    if (same && !isNew) {
      same.push(one);
      continue;
    }
    const job = [one];
    jobs.push(job);
    lastOf.set(one.job, job);
  }
  return jobs;
}

/** If a job was tried again, the queue took the attempt before as failed, whatever the worker says. */
function withEnds(attempts: readonly FoundAttempt[]): readonly FoundAttempt[] {
  const last = attempts.length - 1;
  return attempts.map((one, place) =>
    one.endedMs === undefined ? one : { ...one, end: place < last ? 'failed' : (one.end ?? 'done') },
  );
}

const firstStartOf = ({ attempts: [first] }: FoundJob): number => first?.startedMs ?? LATER;

/** The jobs in order of arrival, and of their start where they arrived together. */
export function jobsOf(found: readonly FoundAttempt[], odd: string[]): readonly FoundJob[] {
  const timed = found.filter((one) => (one.arrivedMs ?? one.startedMs ?? one.endedMs) !== undefined);
  const left = found.length - timed.length;
  if (left > 0) odd.push(`${formatCounted(left, 'row has', 'rows have')} no time. We leave them out.`);
  const jobs = byJob(withStarts(timed, odd));
  checkTimes(jobs, odd);
  const again = jobs.filter((attempts) => attempts.slice(0, -1).some(({ end }) => end === 'done')).length;
  if (again > 0)
    odd.push(
      `${formatCounted(again, 'job was', 'jobs were')} done, and then done again. We let the first attempt fail.`,
    );
  const unseen = unseenIn(jobs);
  return jobs
    .map((attempts, place) => ({
      name: attempts[0]!.job,
      arrivedMs: attempts.reduce((a, { arrivedMs = a, startedMs = a }) => Math.min(a, arrivedMs, startedMs), LATER),
      attempts: withEnds(attempts.filter(({ startedMs }) => startedMs !== undefined)),
      unseen: unseen[place]!,
    }))
    .sort((a, b) => a.arrivedMs - b.arrivedMs || firstStartOf(a) - firstStartOf(b) || 0);
}
