import { formatMs } from '#common/format/duration.ts';
import { formatCount, formatCounted } from '#common/format/format.ts';
import type { ClassFinding, LogFinding, QueueFinding, RepeatFinding, ShutdownFinding } from './finding.ts';

export type FindingText = {
  /** The work queue's failure that it points to. */
  readonly failureId:
    | 'visibility-too-short'
    | 'redelivery'
    | 'poison-message'
    | 'killed-mid-job'
    | 'backoff-too-short'
    | 'broker-outage';
  /** What the log shows, with an example. */
  readonly fact: string;
  readonly cause: string;
  readonly advice: string;
};

const MAX_QUOTED_LENGTH = 200;

/** Control characters could drive a terminal, and an answer reads braces as a link to a time. */
export const quote = (text: string): string =>
  `“${text
    .slice(0, MAX_QUOTED_LENGTH)
    .replace(/[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu, '?')
    .replaceAll('{', '(')
    .replaceAll('}', ')')}”`;

function formatExample({ jobCount, exampleJob, exampleId }: LogFinding): string {
  const id = exampleId && quote(exampleId);
  const job = exampleJob === undefined ? id : `job ${exampleJob}${id ? ` (${id})` : ''}`;
  if (!job) return '';
  return jobCount === 1 ? `: ${job}` : `, for example ${job}`;
}

function describeRepeats(finding: RepeatFinding): FindingText {
  const { kind, jobCount, overlapCount, maxDoneCount, minRestartMs = 0, maxRestartMs = minRestartMs } = finding;
  const times = maxDoneCount === undefined ? 'twice' : `twice or more (up to ${formatCount(maxDoneCount)} times)`;
  const what = kind === 'completedTwice' ? `completed ${times}` : 'started again without having failed';
  const fact = `In your log, ${formatCounted(jobCount, 'job was', 'jobs were')} ${what}${formatExample(finding)}.`;
  const idempotency = 'A log can’t show whether a job is idempotent, so check for duplicate effects.';
  if (finding.lacksVisibilityTimeout || overlapCount < jobCount / 2)
    return {
      failureId: 'redelivery',
      fact,
      cause:
        'The log doesn’t show why. An acknowledgement may have been lost or late, or the job may have been sent twice.',
      advice: `Make the job safe to run twice. ${idempotency}`,
    };
  const [min, max] = [formatMs(minRestartMs), formatMs(maxRestartMs)];
  const all = jobCount === 1 ? 'It' : 'Each';
  const subject = overlapCount === jobCount ? all : `${formatCount(overlapCount)} of them`;
  const timeout = min === max && overlapCount > 1 ? min : `at most ${min}`;
  return {
    failureId: 'visibility-too-short',
    fact,
    cause: `${subject} started again after ${min === max ? min : `${min} to ${max}`}, while still running. The likely cause is a visibility timeout of ${timeout}, which your queue may call a lock duration or retry_after.`,
    advice: `Raise that timeout above your longest job, or renew it while a job runs. ${idempotency}`,
  };
}

function describeClass(finding: ClassFinding): FindingText {
  const { jobClass, jobCount, attemptCount, otherDoneCount, error, expiredLockCount = 0 } = finding;
  const name = jobClass === undefined ? 'one job class' : quote(jobClass);
  const sameError = error === undefined ? '' : `The error was always ${quote(error)}. `;
  const fact = `In your log, ${name} never succeeds. It failed all ${formatCounted(attemptCount, 'attempt')} at ${formatCounted(jobCount, 'job')}${formatExample(finding)}.`;
  if (!finding.lacksVisibilityTimeout && expiredLockCount > attemptCount / 2)
    return {
      failureId: 'visibility-too-short',
      fact,
      cause: `${sameError}${formatCounted(expiredLockCount, 'attempt')} lost the lock on the message, so these jobs probably outlast the visibility timeout or lock duration.`,
      advice:
        'Raise that timeout above your longest job, or renew it while a job runs. Each attempt may have done its work, so check for duplicate effects before you run these jobs again.',
    };
  return {
    failureId: 'poison-message',
    fact,
    cause: `${sameError}${formatCounted(otherDoneCount, 'job')} of other classes finished, so suspect this class’s code, its input, or a service that only it uses.`,
    advice:
      'Nothing in the log shows that retrying would help. Keep the failed jobs, fix the error, and then run them again.',
  };
}

function describeShutdown(finding: ShutdownFinding): FindingText {
  const { jobCount, graceMs, neededMs, resumableCount } = finding;
  const fact = `In your log, a shutdown interrupted ${formatCounted(jobCount, 'job')}${formatExample(finding)}.`;
  if (resumableCount === jobCount)
    return {
      failureId: 'killed-mid-job',
      fact,
      cause: 'When an iterable job stops for a shutdown, Sidekiq logs no end, or “fail” without an error.',
      advice: 'Such a job goes back in the queue, and continues where it stopped.',
    };
  const waited =
    graceMs === undefined ? 'The worker stopped' : `The worker waited ${formatMs(graceMs)}, and then stopped`;
  const needed = neededMs === undefined ? '' : ` A complete run took up to ${formatMs(neededMs)}.`;
  return {
    failureId: 'killed-mid-job',
    fact,
    cause: `${waited} before the work was done.${needed}`,
    advice:
      'Raise the platform’s grace period, and the worker’s shutdown timeout if it has one, above your longest job, or split long jobs into shorter ones. A retry starts from the beginning, so make the job safe to run twice.',
  };
}

function describeQueueErrors({ jobCount, durationMs, lineCount, queueLineCount, error }: QueueFinding): FindingText {
  const server = queueLineCount > 0 ? 'its queue' : 'a server that may be its queue';
  const quoted = error === undefined ? '' : `, such as ${quote(error)}`;
  const later = jobCount > 0 ? 'It ran jobs again afterwards.' : 'It ran no job afterwards either.';
  return {
    failureId: 'broker-outage',
    fact: `In your log, a worker couldn’t reach ${server} for at least ${formatMs(durationMs)}, and ran no job meanwhile. It logged ${formatCounted(lineCount, 'connection error')}${quoted}.`,
    cause: `${later} The log doesn’t show whether the server or the network was down, or how many jobs were waiting.`,
    advice:
      'Check the server’s own log for that time. Check your producers too, because a job that they couldn’t enqueue is in no worker’s log.',
  };
}

export function describeFinding(finding: LogFinding): FindingText {
  if (finding.kind === 'queueUnreachable') return describeQueueErrors(finding);
  if (finding.kind === 'classNeverSucceeds') return describeClass(finding);
  return finding.kind === 'interruptedByShutdown' ? describeShutdown(finding) : describeRepeats(finding);
}
