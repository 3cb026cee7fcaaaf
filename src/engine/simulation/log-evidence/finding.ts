import type { Json } from '../kernel/types.ts';
import { isJsonObject } from '../scenarios/json.ts';

/* What a log itself shows. A scenario stores these as `start.findings`. Every text field but `kind` quotes the file. */

type Common = {
  readonly jobCount: number;
  /** An example's number in the run. Left out if it is outside the part that plays. */
  readonly exampleJob?: number;
  readonly exampleId?: string;
  /** The log's system has no such setting. A link keeps only a finding's numbers. */
  readonly lacksVisibilityTimeout?: 1;
};

/** `startedTwice`: a job started again while it was running or after it was done, but wasn't completed twice. */
export type RepeatFinding = Common & {
  readonly kind: 'completedTwice' | 'startedTwice';
  /** The jobs that started again in the middle of a run. */
  readonly overlapCount: number;
  /** The range of times from the start of such a run to the next start. */
  readonly minRestartMs?: number;
  readonly maxRestartMs?: number;
  /** The most times that one job was completed, if more than twice. */
  readonly maxDoneCount?: number;
};

export type ClassFinding = Common & {
  readonly kind: 'classNeverSucceeds';
  readonly attemptCount: number;
  /** The jobs of other classes that were done. */
  readonly otherDoneCount: number;
  /** The attempts whose error says that the message's lock had expired. */
  readonly expiredLockCount?: number;
  readonly jobClass?: string;
  /** Set if all attempts have this error. */
  readonly error?: string;
};

export type ShutdownFinding = Common & {
  readonly kind: 'interruptedByShutdown';
  /** How long the worker waited for its jobs. */
  readonly graceMs?: number;
  /** The longest time that one of these jobs took when it did finish. */
  readonly neededMs?: number;
  /** The jobs that stopped by themselves, and will continue from there. */
  readonly resumableCount?: number;
};

/** A worker logged connection errors, and ran no job meanwhile. `jobCount` is the attempts that it ended afterwards. */
export type QueueFinding = Common & {
  readonly kind: 'queueUnreachable';
  readonly durationMs: number;
  readonly lineCount: number;
  /** The lines that are known to be about the queue. The others may be about another server. */
  readonly queueLineCount: number;
  readonly error?: string;
};

export type LogFinding = RepeatFinding | ClassFinding | ShutdownFinding | QueueFinding;

export const isRepeatFinding = (finding: LogFinding): finding is RepeatFinding =>
  finding.kind === 'completedTwice' || finding.kind === 'startedTwice';

export const withoutVisibilityTimeout = (finding: LogFinding): LogFinding =>
  suggestsVisibilityTimeout(finding) ? { ...finding, lacksVisibilityTimeout: 1 } : finding;

export const suggestsVisibilityTimeout = (finding: LogFinding): boolean =>
  !finding.lacksVisibilityTimeout &&
  (isRepeatFinding(finding) ? finding.overlapCount > 0 : 'expiredLockCount' in finding);

export const QUOTING_FIELDS: readonly string[] = ['exampleId', 'jobClass', 'error'];

const REQUIRED_FIELDS: { readonly [kind in LogFinding['kind']]: readonly string[] } = {
  completedTwice: ['overlapCount'],
  startedTwice: ['overlapCount'],
  classNeverSucceeds: ['attemptCount', 'otherDoneCount'],
  interruptedByShutdown: [],
  queueUnreachable: ['durationMs', 'lineCount', 'queueLineCount'],
};

export function isLogFinding(value: Json): boolean {
  if (!isJsonObject(value)) return false;
  const { kind, ...fields } = value;
  const required = Object.entries(REQUIRED_FIELDS).find(([known]) => known === kind)?.[1];
  if (required === undefined || ['jobCount', ...required].some((name) => fields[name] === undefined)) return false;
  return Object.entries(fields).every(([name, field]) =>
    QUOTING_FIELDS.includes(name) ? typeof field === 'string' : Number.isSafeInteger(field) && Number(field) >= 0,
  );
}

/** The scenario must be valid. */
export const getLogFindings = ({ start }: { readonly start?: Json | undefined }): readonly LogFinding[] =>
  (start as { readonly findings?: readonly LogFinding[] } | undefined)?.findings ?? [];
