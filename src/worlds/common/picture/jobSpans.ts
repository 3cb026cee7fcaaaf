import { capitalize } from '#common/utils/text.ts';
import type { Loss, Span, SpanDescription, TrackedEnding } from '#engine/scene/jobTrace.ts';
import type { JobTracer } from '#engine/scene/jobTracer.ts';
import type { Address, KernelEntry, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { RESULT_STORE } from '../model/addresses.ts';

export const waitSpan = (label: string): SpanDescription => ({ kind: 'wait', label, tone: 'waiting' });

export const requestSpan = (label: string): SpanDescription => ({ kind: 'request', label, tone: 'active' });

export const attemptSpan = (number: number, worker: Address): SpanDescription => ({
  kind: 'attempt',
  label: `Attempt ${number} on ${worker}`,
  tone: 'working',
  heldBy: worker,
});

const SAVE_SPAN: SpanDescription = {
  kind: 'phase',
  label: `Save to ${RESULT_STORE}`,
  tone: 'active',
  dependsOn: RESULT_STORE,
};

export const PROCESSING_SPAN: SpanDescription = { kind: 'phase', label: 'Processing', tone: 'working' };

const getPhaseTrack = (worker: Address): string => `phase on ${worker}`;

/** The attempt's track is the worker's address. */
export function beginAttempt(tracer: JobTracer, number: number, worker: Address, parent?: Span): void {
  tracer.begin(worker, { ...attemptSpan(number, worker), parent });
  beginPhase(tracer, worker, PROCESSING_SPAN);
}

export function beginPhase(tracer: JobTracer, worker: Address, phase: SpanDescription): void {
  const parent = tracer.findOpen(worker);
  if (parent) tracer.begin(getPhaseTrack(worker), { ...phase, parent });
}

const isSaving = (tracer: JobTracer, worker: Address) =>
  tracer.findOpen(getPhaseTrack(worker))?.dependsOn === RESULT_STORE;

/** A retransmission continues the same save. */
export function beginSave(tracer: JobTracer, worker: Address): void {
  if (!isSaving(tracer, worker)) beginPhase(tracer, worker, SAVE_SPAN);
}

/** For a world whose workers don't report the album's reply: the attempt ends when the album has the result. */
export function endSavedAttempt(tracer: JobTracer, { address, data }: TraceEntry): void {
  const worker = String(data.by);
  if (address === RESULT_STORE && isSaving(tracer, worker)) tracer.end(worker, 'done');
}

/** Adds what the producer or the album says about the tracer's job. */
export function traceSharedFact(tracer: JobTracer, { kind, data }: TraceEntry): void {
  if (kind === 'submissionFailed') {
    // If only the replies were lost, the job is under way.
    const hasArrived = tracer.spans[0]?.end !== undefined;
    tracer.addInstant(`The upload gave up: ${data.reason}`, 'failed', hasArrived ? {} : { ending: 'failed' });
    return;
  }
  if (kind === 'effectApplied' && data.times === 1) tracer.addInstant('Saved', 'working', { ending: 'done' });
  else if (kind === 'effectApplied') tracer.addInstant(`Saved again by ${data.by}`, 'duplicate', { ending: 'done' });
  else if (kind === 'duplicateRecognised') tracer.addInstant(`Duplicate from ${data.by} ignored`, 'waiting');
  else if (kind === 'resultIgnored') tracer.addInstant(`Result from ${data.by} ignored`, 'failed');
}

export function traceDrop(tracer: JobTracer, { address, data }: KernelEntry<'messageDropped'>): void {
  tracer.annotate(`“${capitalize(data.message.kind)}” message to ${address} lost`, 'failed', data.from, address);
}

export const toLostEnding = (loss: Loss | undefined): TrackedEnding | undefined => loss && { kind: 'lost', loss };
