import type { QueueSetting } from '../formats/parsedAttempt.ts';
import { hasExpiredLock, isShutdownError } from '../values/errorMessages.ts';
import type { Remark, ReportedError } from './logReport.ts';

/*
 * The failures that a framework's own fixed phrase identifies. Sources: celery/worker/request.py and consumer/consumer.py,
 * billiard/exceptions.py, rq/timeouts.py and rq/utils.py, Laravel's TimeoutExceededException and CallQueuedHandler,
 * Oban's TimeoutError and Worker.from_string, ActiveJob's UnknownJobClassError, Azure Functions' FunctionTimeoutException
 * and AWS Lambda's runtime, and MassTransit's ReceiveEndpointLoggingExtensions.
 */

const TIME_LIMIT =
  /Hard time limit \(|TimeLimitExceeded|JobTimeoutException|TimeoutExceededException|Oban\.TimeoutError|FunctionTimeoutException|Timeout value of .* exceeded by function|^(?:Task|Job) timed out\b|^\S+\\\S+ has timed out\./;
const UNKNOWN_JOB_TYPE =
  /Received unregistered task of type|\bNotRegistered\b|UnknownJobClassError|Invalid attribute name: |Job is incomplete class|\bunknown worker: |^SKIP \w+:\/\//;
/** Ruby says this of any class, so it counts only if it names the job's own. */
const MISSING_CONSTANT = /uninitialized constant ([\w:]*\w)/;

/** A row isn't there, in the words of Active Record, Django, SQLAlchemy, Eloquent and Ecto. */
const MISSING_ROW =
  /RecordNotFound|Couldn't find \S+ with|DoesNotExist|matching query does not exist|NoResultFound|ModelNotFoundException|No query results for model|Ecto\.NoResultsError/;

export const PAGE_IDS = {
  timeLimit: 'work-queue/job-timeout-too-short',
  unknownJobType: 'work-queue/unknown-job-type',
  expiredLock: 'work-queue/visibility-too-short',
  shutdown: 'work-queue/killed-mid-job',
  uncommittedRow: 'shared-state/enqueue-before-commit',
} as const;

/** A fixed time that successes stay far below is a call's timeout, and not a limit that the jobs have outgrown. */
const isNearLimit = (remark: Remark | null): boolean =>
  remark?.kind === 'sameDuration' &&
  remark.longestSuccessMs !== null &&
  remark.longestSuccessMs < remark.durationMs &&
  remark.longestSuccessMs > remark.durationMs / 2;

/** `messages` are the group's own and its companions'. */
export function findPageId(
  messages: readonly string[],
  {
    classes,
    remark,
    retriedCount,
    recoveredCount,
  }: Pick<ReportedError, 'classes' | 'remark' | 'retriedCount' | 'recoveredCount'>,
  missingSettings: readonly QueueSetting[],
) {
  const isUnknownType = (message: string) =>
    UNKNOWN_JOB_TYPE.test(message) || classes.includes(MISSING_CONSTANT.exec(message)?.[1] ?? '');
  if (messages.some(isUnknownType)) return PAGE_IDS.unknownJobType;
  const hasLocks = !missingSettings.includes('visibilityTimeout');
  if (hasLocks && messages.some((error) => hasExpiredLock({ error }))) return PAGE_IDS.expiredLock;
  // A row that never appears may have been deleted instead.
  if (MISSING_ROW.test(messages[0]!) && recoveredCount > retriedCount / 2) return PAGE_IDS.uncommittedRow;
  if (messages.some(isShutdownError)) return PAGE_IDS.shutdown;
  if (missingSettings.includes('timeLimit')) return null;
  return messages.some((message) => TIME_LIMIT.test(message)) || isNearLimit(remark) ? PAGE_IDS.timeLimit : null;
}
