import type { Json } from '../kernel/types.ts';
import { isJsonObject } from '../scenarios/json.ts';

/* A log's failures, grouped by error. A scenario stores the groups as `start.errorGroups`. */

/** Each class of evidence, with its symbol in the record's column `evidence`. The first class that fits is chosen. */
export const EVIDENCE_SYMBOLS = { retriesHelp: 'h', burstPassed: 'b', retriesFail: 'f', unknown: '?' } as const;

/** What a log shows about retrying after an error. */
export type RetryEvidence = keyof typeof EVIDENCE_SYMBOLS;

export type ErrorCounts = {
  /** The failed attempts. */
  readonly attemptCount: number;
  readonly jobCount: number;
  /** The jobs that had another attempt after this error. */
  readonly retriedCount: number;
  /** The jobs that succeeded in the end. */
  readonly recoveredCount: number;
  /** The jobs whose retry is still to come, or to end. */
  readonly pendingCount: number;
  /** The jobs whose retry the format would show as a new job. */
  readonly unlinkedCount: number;
  /** The jobs of a class that never succeeds. */
  readonly failingClassCount: number;
  /** The jobs that failed only in a burst that a success followed, and the length of the longest such burst. */
  readonly burstJobCount: number;
  readonly burstMs: number;
  /** The jobs of the same kinds that succeeded after the first failure, and those of them before the last failure. */
  readonly doneLaterCount: number;
  readonly doneMeanwhileCount: number;
  /** The jobs of the whole log that succeeded after attempts that the file lacks. */
  readonly hiddenRecoveryCount: number;
};

export type ErrorGroup = ErrorCounts & {
  readonly evidence: RetryEvidence;
  /** 0 for failures without a message, and more than 1 for the rare errors of one class together. */
  readonly errorCount: number;
  /** Quotes the file, with `*` where ids or numbers differ. Links have it only on request. */
  readonly error?: string;
};

/** The errors that get a group of their own. The others get one for each class. */
export const MAX_NAMED_ERRORS = 5;
export const MAX_ERROR_GROUPS = MAX_NAMED_ERRORS + Object.keys(EVIDENCE_SYMBOLS).length;
export const MAX_ERROR_LENGTH = 200;

const JOB_COUNTS: readonly (keyof ErrorGroup)[] = [
  'retriedCount',
  'recoveredCount',
  'pendingCount',
  'unlinkedCount',
  'failingClassCount',
  'burstJobCount',
];
const COUNTS: readonly (keyof ErrorGroup)[] = [
  ...JOB_COUNTS,
  'attemptCount',
  'jobCount',
  'burstMs',
  'doneLaterCount',
  'doneMeanwhileCount',
  'hiddenRecoveryCount',
  'errorCount',
];

export function isErrorGroup(value: Json): boolean {
  if (!isJsonObject(value)) return false;
  const { evidence, error = '', ...counts } = value;
  return (
    Object.keys(EVIDENCE_SYMBOLS).some((known) => known === evidence) &&
    typeof error === 'string' &&
    error.length <= MAX_ERROR_LENGTH &&
    Object.keys(counts).length === COUNTS.length &&
    COUNTS.every((name) => Number.isSafeInteger(counts[name]) && Number(counts[name]) >= 0) &&
    JOB_COUNTS.every((name) => Number(counts[name]) <= Number(counts.jobCount))
  );
}

type WithStart = { readonly start?: Json | undefined };
type Start = { readonly errorGroups?: readonly ErrorGroup[]; readonly record?: { readonly evidence?: string } };

/** The scenario must be valid. Empty if it names no errors. */
export const getErrorGroups = ({ start }: WithStart): readonly ErrorGroup[] =>
  (start as Start | undefined)?.errorGroups ?? [];

export const parseEvidence = (symbol: string | undefined): RetryEvidence | undefined =>
  (Object.keys(EVIDENCE_SYMBOLS) as RetryEvidence[]).find((evidence) => EVIDENCE_SYMBOLS[evidence] === symbol);

/** The class of a job's last error. Undefined unless the job failed, and didn't succeed later in the log. */
export const findJobEvidence = ({ start }: WithStart, jobId: number): RetryEvidence | undefined =>
  parseEvidence((start as Start | undefined)?.record?.evidence?.[jobId - 1]);

/** Whether a job with this evidence can succeed in a simulation only by assumption. */
export const isRetryUnproven = (evidence: RetryEvidence | undefined): boolean =>
  evidence !== undefined && evidence !== 'retriesHelp';
