import type { Loss, SpanDescription, TrackedEnding } from '../../../scene/jobTrace.ts';
import type { JobTracer } from '../../../scene/jobTracer.ts';
import type { Address, KernelEntry, TraceEntry } from '../../../simulation/kernel/types.ts';
import { capitalize } from '../../../utils/text.ts';
import { RESULT_STORE } from '../model/addresses.ts';

export const waitSpan = (label: string): SpanDescription => ({ kind: 'wait', label, tone: 'waiting' });

export const requestSpan = (label: string): SpanDescription => ({ kind: 'request', label, tone: 'active' });

export const attemptSpan = (number: number, worker: Address): SpanDescription => ({
  kind: 'attempt',
  label: `Attempt ${number} on ${worker}`,
  tone: 'working',
  heldBy: worker,
});

export const SAVE_SPAN: SpanDescription = {
  kind: 'phase',
  label: `Save to ${RESULT_STORE}`,
  tone: 'active',
  dependsOn: RESULT_STORE,
};

export const getSaveTrack = (worker: Address): string => `save by ${worker}`;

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
  else return;
  tracer.end(getSaveTrack(String(data.by)));
}

export function traceDrop(tracer: JobTracer, { address, data }: KernelEntry<'messageDropped'>): void {
  tracer.annotate(`“${capitalize(data.message.kind)}” message to ${address} lost`, 'failed');
}

export const toLostEnding = (loss: Loss | undefined): TrackedEnding | undefined => loss && { kind: 'lost', loss };
