import type { NextRetry } from '#engine/simulation/log-evidence/nextRetry.ts';
import type { Attributes, RawSpan } from './spanFormats.ts';

/*
 * Interprets spans by OpenTelemetry's messaging conventions, whose old attribute names are still in use, and by the
 * attributes of two libraries:
 * - BullMQ (taskforcesh/bullmq, `telemetry-attributes.ts` and `worker.ts`) reports a failure as a "job failed" event.
 * - Celery (opentelemetry-instrumentation-celery) gives a retried attempt `celery.retry.reason`, but no error status.
 */

export { isTrace } from './spanFormats.ts';

export type Span = {
  /** Its one-based position in the file. */
  readonly number: number;
  readonly kind: 'send' | 'process';
  readonly library: 'bullmq' | 'celery' | undefined;
  readonly id: string;
  readonly parentId: string;
  readonly linkIds: readonly string[];
  /** Empty if the broker gave none. */
  readonly messageId: string;
  /** The message's destination. */
  readonly queue: string;
  readonly jobType: string | undefined;
  readonly startMs: number;
  readonly endMs: number;
  readonly worker: string;
  readonly isFailed: boolean;
  readonly nextRetry: NextRetry | undefined;
  /** Also set if the span recorded an exception without failing. */
  readonly error: string | undefined;
};

const OPERATION = ['messaging.operation.type', 'messaging.operation', 'messaging.operation.name'];
const MESSAGE_ID = [
  'messaging.message.id',
  'messaging.message_id',
  'messaging.masstransit.message_id',
  'bullmq.job.id',
  'messaging.bullmq.job.id',
];
const JOB_TYPE = ['celery.task_name', 'bullmq.job.name', 'messaging.bullmq.job.name', 'messaging.sidekiq.job_class'];
const DESTINATION = [
  'messaging.destination.name',
  'messaging.destination',
  'bullmq.queue.name',
  'message_bus.destination',
];
const ROUTING_KEY = ['messaging.rabbitmq.destination.routing_key', 'messaging.rabbitmq.routing_key'];
const CLIENT = ['messaging.client.id', 'bullmq.worker.name', 'bullmq.worker.id'];
const PROCESS = [
  'service.instance.id',
  'k8s.pod.name',
  'host.name',
  'hostname',
  'process.pid',
  'host.ip',
  'service.name',
];
const FAILURE_REASON = ['bullmq.job.failed.reason', 'bullmq.job.failed_reason', 'celery.retry.reason'];
/** OpenTelemetry's name, then OpenTracing's. */
const EXCEPTION_MESSAGE = ['exception.message', 'message', 'error.object'];
const EXCEPTION_TYPE = ['exception.type', 'error.kind'];

/** By the operation or, without one, by the span's kind. */
const KINDS = new Map<string, Span['kind']>([
  ['send', 'send'],
  ['publish', 'send'],
  ['create', 'send'],
  ['producer', 'send'],
  ['process', 'process'],
  ['deliver', 'process'],
  ['consume', 'process'],
  ['consumer', 'process'],
]);

function firstAttribute(attributes: Attributes | undefined, names: readonly string[]): string {
  for (const name of names) {
    const value = attributes?.get(name);
    if (value) return value;
  }
  return '';
}

const hasNamespace = ({ attributes }: RawSpan, namespace: RegExp): boolean =>
  [...attributes.keys()].some((key) => namespace.test(key));

export const hasMessagingAttributes = (span: RawSpan): boolean =>
  hasNamespace(span, /^(?:messaging|message_bus|bullmq|celery)\./);

export const hasOperation = ({ attributes }: RawSpan): boolean => firstAttribute(attributes, OPERATION) !== '';

function getLibrary(span: RawSpan): Span['library'] {
  if (hasNamespace(span, /^(?:messaging\.)?bullmq\./)) return 'bullmq';
  return hasNamespace(span, /^celery\./) ? 'celery' : undefined;
}

function parseNextRetry({ attributes }: RawSpan): NextRetry | undefined {
  const state = attributes.get('celery.state');
  if (state === 'RETRY' || attributes.has('celery.retry.reason')) return 'announced';
  return state === 'FAILURE' ? 'ruledOut' : undefined;
}

function parseOutcome(span: RawSpan): Pick<Span, 'isFailed' | 'error'> {
  const { attributes, events, isError, statusMessage } = span;
  const jobFailed = events.find(({ name }) => name === 'job failed');
  const exception = events.findLast(({ name }) => name === 'exception' || name === 'error')?.attributes;
  const reason = firstAttribute(jobFailed?.attributes, FAILURE_REASON) || firstAttribute(attributes, FAILURE_REASON);
  const isFailed =
    isError ||
    jobFailed !== undefined ||
    attributes.has('celery.retry.reason') ||
    /^(?:RETRY|FAILURE)$/.test(attributes.get('celery.state') ?? '') ||
    Boolean(attributes.get('error.type')) ||
    exception?.get('exception.escaped') === 'true' ||
    (exception !== undefined && getLibrary(span) === 'bullmq' && !events.some(({ name }) => name === 'job completed'));
  // Celery's status message is a whole traceback, so prefer the exception's.
  const error =
    reason ||
    firstAttribute(exception, EXCEPTION_MESSAGE) ||
    (isFailed && (statusMessage || firstAttribute(attributes, ['error.message', 'error.type']))) ||
    firstAttribute(exception, EXCEPTION_TYPE);
  return { isFailed, error: error || undefined };
}

/** Undefined if the span neither sends nor processes a message. */
export function toMessageSpan(span: RawSpan, number: number): Span | undefined {
  const { attributes, resource, id, parentId, linkIds, startMs, endMs } = span;
  const kind = KINDS.get(firstAttribute(attributes, OPERATION) || span.kind);
  if (kind === undefined) return undefined;
  return {
    number,
    kind,
    library: getLibrary(span),
    id: id || `span ${number}`,
    parentId,
    linkIds,
    messageId: firstAttribute(attributes, MESSAGE_ID),
    queue: [firstAttribute(attributes, DESTINATION), firstAttribute(attributes, ROUTING_KEY)]
      .filter((name) => name !== '')
      .join('/'),
    jobType: firstAttribute(attributes, JOB_TYPE) || undefined,
    startMs,
    endMs,
    worker: firstAttribute(attributes, CLIENT) || firstAttribute(resource, PROCESS),
    ...parseOutcome(span),
    nextRetry: parseNextRetry(span),
  };
}
