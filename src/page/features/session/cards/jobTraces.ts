import { getTraceAt, type JobTrace } from '#engine/scene/jobTrace.ts';
import { JobTracer } from '#engine/scene/jobTracer.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { History } from '#runs/playback/history.ts';
import type { Session } from '#runs/playback/session.ts';
import { getWorldCards } from './worldCards.ts';

/* These functions need the world's cards to be loaded. */

type CachedTracer = {
  readonly job: number;
  readonly truncations: number;
  readonly tracer: JobTracer;
  lastId: number;
};

/** Each run's latest traced job, so that playing and stepping read only the new entries. */
const cache = new WeakMap<History, CachedTracer>();

/** Traces a job up to the run's frontier. It reads the event log, and replays nothing. */
function getTracer(session: Session, job: number): JobTracer {
  const history = session.history();
  const truncations = history.truncations.length;
  let cached = cache.get(history);
  if (cached?.job !== job || cached.truncations !== truncations) {
    const { world, frame } = session.getState();
    const tracer = new JobTracer(getWorldCards(world.id).jobTracing, job, frame.view.parameters);
    cached = { job, truncations, tracer, lastId: 0 };
    cache.set(history, cached);
  }
  const { entries } = history.eventLog;
  const { tracer, lastId } = cached;
  for (const entry of entries.slice(entries.findLastIndex(({ id }) => id <= lastId) + 1)) tracer.addEntry(entry);
  cached.lastId = entries.at(-1)?.id ?? 0;
  return tracer;
}

/** A job's trace up to the playhead. */
export function readJobTrace(session: Session, job: number): JobTrace {
  const { world, frame, viewMicros } = session.getState();
  const ending = getWorldCards(world.id).jobTracing.findEnding(job, (id) => frame.fold(id));
  return getTraceAt(getTracer(session, job).spans, { id: frame.entryCount, atMicros: viewMicros }, ending);
}

/** Whether an event with these entries changes a job's trace. *Step* stops at those while the job's card is open. */
export function isJobStep(session: Session, job: number, entries: readonly TraceEntry[]): boolean {
  const { entryIds } = getTracer(session, job);
  return entries.some(({ id }) => entryIds.has(id));
}

/** Whether the job has ended by the playhead, and nothing later is known to happen to it. */
export function isJobOver(session: Session, job: number): boolean {
  const { ending, rows } = readJobTrace(session, job);
  const { entryCount } = session.getState().frame;
  const hasLaterEntry = [...getTracer(session, job).entryIds].some((id) => id > entryCount);
  return ending !== undefined && rows.every(({ end }) => end !== undefined) && !hasLaterEntry;
}
