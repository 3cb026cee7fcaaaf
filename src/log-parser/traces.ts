import { describeValue } from '../simulation/scenarios/validation.ts';
import { LogParseError } from './logParseError.ts';
import type { ParsedAttempt } from './parsedAttempt.ts';
import { parseSpans, type Span } from './spans.ts';

function mostCommon(names: readonly string[]): string {
  const counts = new Map<string, number>();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  return [...counts].reduce((best, entry) => (entry[1] > best[1] ? entry : best))[0];
}

/**
 * Traces each message back to its job's first send. A worker that sends to the queue it is consuming from requeues the
 * job: that attempt has failed, and the next belongs to the same job.
 */
function traceOrigins(sends: readonly Span[], processSpans: readonly Span[]) {
  const byId = new Map(sends.flatMap((span) => [[span.id, span] as const, [span.messageId || span.id, span] as const]));
  const processSpanById = new Map(processSpans.map((span) => [span.id, span]));
  const findSend = ({ messageId, linkIds, parentId }: Span): Span | undefined =>
    [messageId, ...linkIds, parentId].map((id) => byId.get(id)).find((span) => span !== undefined);
  const putBack = new Set<Span>();
  const origins = new Map<Span, Span>();
  for (const send of sends.toSorted((a, b) => a.startMs - b.startMs)) {
    const work = processSpanById.get(send.parentId);
    const before = work?.queue === send.queue ? findSend(work) : undefined;
    // Earlier sends already have their origin. Further messages from the same attempt are new jobs.
    const isRequeue = before !== undefined && origins.has(before) && !putBack.has(work!);
    if (isRequeue) putBack.add(work!);
    origins.set(send, isRequeue ? origins.get(before)! : send);
  }
  return { putBack, originOf: (work: Span) => origins.get(findSend(work) ?? work), origins };
}

/** A "send" is the arrival of a job, and each "process" an attempt. */
export function parseTraceAttempts(values: readonly unknown[], warnings: string[]): readonly ParsedAttempt[] {
  const spans = parseSpans(values);
  const processSpans = spans.filter(({ kind }) => kind === 'process');
  if (processSpans.length === 0)
    throw new LogParseError(
      'file',
      'No span in this file says that a message was processed: expected spans with messaging.operation.type "process".',
    );
  const queues = processSpans.map((span) => span.queue);
  const queue = mostCommon(queues);
  const others = new Set(queues).size - 1;
  if (others > 0)
    warnings.push(`We read the queue ${describeValue(queue)}, and leave out ${others} with fewer messages.`);
  warnings.push('If only some messages were traced, the real queue was longer.');

  const isInQueue = (span: Span) => span.queue === queue;
  const { putBack, originOf, origins } = traceOrigins(
    spans.filter(({ kind }) => kind === 'send'),
    processSpans,
  );
  const visited = new Set<Span>();
  const attempts = processSpans.filter(isInQueue).map((work): ParsedAttempt => {
    const origin = originOf(work);
    if (origin) visited.add(origin);
    return {
      job: origin?.id ?? (work.messageId || work.linkIds[0] || work.parentId || work.id),
      arrivedMs: origin?.endMs,
      startedMs: work.startMs,
      endedMs: work.endMs,
      worker: work.worker || undefined,
      end: work.isFailed || putBack.has(work) ? 'failed' : 'done',
    };
  });
  const waiting = [...new Set(origins.values())].filter((origin) => isInQueue(origin) && !visited.has(origin));
  return [...attempts, ...waiting.map(({ id, endMs }) => ({ job: id, arrivedMs: endMs }))];
}
