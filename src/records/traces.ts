import { show } from '../scenarios/sentences.ts';
import type { FoundAttempt } from './foundAttempt.ts';
import { type Span, spansOf } from './spans.ts';
import { Unreadable } from './unreadable.ts';

/** The name that most of them have. */
function mostCommon(names: readonly string[]): string {
  const counts = new Map<string, number>();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  return [...counts].reduce((most, one) => (one[1] > most[1] ? one : most))[0];
}

/**
 * Where each job began. A worker that sends a message to the queue from which it has just got one puts the job back: that attempt has failed, and
 * the next one is at the same job.
 */
function originsOf(sends: readonly Span[], works: readonly Span[]) {
  const byId = new Map(sends.flatMap((one) => [[one.id, one] as const, [one.messageId || one.id, one] as const]));
  const workById = new Map(works.map((one) => [one.id, one]));
  const sendOf = ({ messageId, linkIds, parentId }: Span): Span | undefined =>
    [messageId, ...linkIds, parentId].map((id) => byId.get(id)).find((one) => one !== undefined);
  const putBack = new Set<Span>();
  const origins = new Map<Span, Span>();
  for (const send of sends.toSorted((a, b) => a.startMs - b.startMs)) {
    const work = workById.get(send.parentId);
    const before = work?.queue === send.queue ? sendOf(work) : undefined;
    // What was sent before has its origin already. More than one message from the same attempt are new jobs.
    const isPutBack = before !== undefined && origins.has(before) && !putBack.has(work!);
    if (isPutBack) putBack.add(work!);
    origins.set(send, isPutBack ? origins.get(before)! : send);
  }
  return { putBack, originOf: (work: Span) => origins.get(sendOf(work) ?? work), origins };
}

/** A "send" is the arrival of a job, and each "process" an attempt. */
export function attemptsOfTraces(values: readonly unknown[], odd: string[]): readonly FoundAttempt[] {
  const spans = spansOf(values);
  const works = spans.filter(({ kind }) => kind === 'process');
  if (works.length === 0)
    throw new Unreadable(
      'file',
      'No span in this file says that a message was processed: expected spans with messaging.operation.type "process".',
    );
  const queues = works.map((one) => one.queue);
  const queue = mostCommon(queues);
  const others = new Set(queues).size - 1;
  if (others > 0) odd.push(`We read the queue ${show(queue)}, and leave out ${others} with fewer messages.`);
  odd.push('If only some messages were traced, the real queue was longer.');

  const isHere = (one: Span) => one.queue === queue;
  const { putBack, originOf, origins } = originsOf(
    spans.filter(({ kind }) => kind === 'send'),
    works,
  );
  const tried = new Set<Span>();
  const attempts = works.filter(isHere).map((work): FoundAttempt => {
    const origin = originOf(work);
    if (origin) tried.add(origin);
    return {
      job: origin?.id ?? (work.messageId || work.linkIds[0] || work.parentId || work.id),
      arrivedMs: origin?.endMs,
      startedMs: work.startMs,
      endedMs: work.endMs,
      worker: work.worker || undefined,
      end: work.isFailed || putBack.has(work) ? 'failed' : 'done',
    };
  });
  const waiting = [...new Set(origins.values())].filter((origin) => isHere(origin) && !tried.has(origin));
  return [...attempts, ...waiting.map(({ id, endMs }) => ({ job: id, arrivedMs: endMs }))];
}
