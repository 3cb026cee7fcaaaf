import { sumBy } from '#common/utils/math.ts';
import type { LogFinding } from '#engine/simulation/log-evidence/finding.ts';
import type { Omission } from '../formats/omission.ts';

/* What a whole log shows. It is plain JSON, which `--json` prints, so its field names are released. */

/** Every job that the log names has exactly one. `failed`: its last attempt failed, and the log announces no retry. */
export const FATES = ['done', 'doneAfterRetry', 'waitingForRetry', 'failed', 'kept', 'discarded', 'noEnd'] as const;
export type Fate = (typeof FATES)[number];
export type FateCounts = { readonly [fate in Fate]: number };

/** Clock times, with a date and a zone if the file has them. */
export type Period = { readonly from: string; readonly to: string };

export type JobCounts = { readonly jobCount: number; readonly fates: FateCounts };

export type ClassRow = JobCounts & {
  /** Null for the jobs whose class the log doesn't name. */
  readonly name: string | null;
  /** The median of the successful attempts, or else of all. Null if no attempt has both its times. */
  readonly typicalMs: number | null;
  readonly longestMs: number | null;
};

/** Something measured about a group of errors. `longestSuccessMs` is that of the same classes. */
export type Remark =
  | { readonly kind: 'returned' }
  | { readonly kind: 'lateAttempts'; readonly minAttemptNumber: number }
  | { readonly kind: 'sameDuration'; readonly durationMs: number; readonly longestSuccessMs: number | null }
  | { readonly kind: 'neverSucceeded'; readonly classes: readonly (string | null)[] }
  | { readonly kind: 'window'; readonly durationMs: number }
  | { readonly kind: 'doneLater'; readonly jobCount: number }
  | { readonly kind: 'overdue'; readonly shortestMs: number; readonly longestSuccessMs: number | null };

export type ReportedError = JobCounts & {
  /** `failure`: failed attempts. `line`: errors that ended no attempt. `noEnd`: attempts whose end is overdue. */
  readonly kind: 'failure' | 'line' | 'noEnd';
  /** With `*` for ids and other varying parts. Null if the log has no text for it. */
  readonly message: string | null;
  readonly count: number;
  /** The most frequent of its messages as logged, if `message` has a `*`. */
  readonly example: { readonly message: string; readonly count: number } | null;
  /** Other messages that only these jobs logged. */
  readonly companions: readonly { readonly message: string; readonly count: number }[];
  readonly firstLine: number | null;
  readonly period: Period | null;
  /** Those with the most jobs come first. */
  readonly classes: readonly (string | null)[];
  /** The fates of the jobs whose last attempt had this error. */
  readonly lastFates: FateCounts;
  /** The jobs that had another attempt after this error, and those of them that succeeded. */
  readonly retriedCount: number;
  readonly recoveredCount: number;
  /** The jobs that failed without any logged start. */
  readonly unstartedCount: number;
  readonly remark: Remark | null;
  /** The Troubleshoot page of the failure, if a fixed phrase or the remark identifies it. */
  readonly pageId: string | null;
};

export type Caveat =
  | Omission
  | { readonly kind: 'noJobLines' | 'noIds' | 'onlyFailures' | 'noOutcomes' }
  | { readonly kind: 'unlinkedRetries' | 'unknownRetries' | 'warnings'; readonly count: number };

export type LogReport = JobCounts & {
  /** What the file was read as, such as "Celery". Null if no line is a job's start or end. */
  readonly format: string | null;
  readonly period: Period | null;
  /** From arrival to first start. Null if the log has no arrival times. */
  readonly waits: { readonly typicalMs: number; readonly longestMs: number; readonly waitingCount: number } | null;
  /** Those with the most undone jobs come first. */
  readonly classes: readonly ClassRow[];
  /** The most frequent come first. */
  readonly errors: readonly ReportedError[];
  readonly findings: readonly LogFinding[];
  /** What was left out may hide a failure, so the counts can't show that all went well. `caveats` says what. */
  readonly isIncomplete: boolean;
  /** The most important come first. */
  readonly caveats: readonly Caveat[];
};

export function countFates(jobs: readonly { readonly fate: Fate }[]): FateCounts {
  const counts = Object.fromEntries(FATES.map((fate) => [fate, 0])) as Record<Fate, number>;
  for (const { fate } of jobs) counts[fate]++;
  return counts;
}

export function sumCounts(rows: readonly JobCounts[]): JobCounts {
  const sum = (getCount: (row: JobCounts) => number) => rows.reduce((total, row) => total + getCount(row), 0);
  const fates = Object.fromEntries(FATES.map((fate) => [fate, sum((row) => row.fates[fate])])) as FateCounts;
  return { jobCount: sum(({ jobCount }) => jobCount), fates };
}

export const countDone = ({ fates }: JobCounts): number => fates.done + fates.doneAfterRetry;

/** A failure is such a job's last word. One that waits for a retry or has no end may still get done. */
export const isUndone = (fate: Fate): boolean => fate === 'failed' || fate === 'kept' || fate === 'discarded';

export const countUndone = ({ fates }: JobCounts): number => sumBy(FATES.filter(isUndone), (fate) => fates[fate]);
