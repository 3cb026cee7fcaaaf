import type { Span } from '#engine/scene/jobTrace.ts';
import type { JobTracer, JobTracing } from '#engine/scene/jobTracer.ts';
import type { Address, TraceEntry } from '#engine/simulation/kernel/types.ts';
import {
  attemptSpan,
  requestSpan,
  toLostEnding,
  traceDrop,
  traceSharedFact,
  waitSpan,
} from '../../common/picture/jobSpans.ts';
import { type DistributionTotals, distributionTotals } from '../model/metrics/totals.ts';
import { getCarriedJobs } from '../model/protocol/messages.ts';
import type { Distribution, Entry } from '../model/types.ts';

export const jobTracing: JobTracing<Distribution> = {
  createReader,
  findEnding: (job, fold) => toLostEnding(fold<DistributionTotals>(distributionTotals.id).tracker.lost.get(job)),
};

const CLIENT_TRACK = 'client';
const CLIENT_FAILURES = {
  clientGaveUp: { outcome: 'timed out', ending: 'timedOut' },
  clientRefused: { outcome: 'rejected', ending: 'rejected' },
  clientAnswered: { outcome: 'failed', ending: 'failed' },
} as const;

/** A retry cancels nothing, and a learner's load balancer may send one request to several workers. */
const getTrack = (holder: Address, attempt = 1) => `request ${attempt} at ${holder}`;

function createReader(job: number, tracer: JobTracer) {
  const requests = new Map<number, Span>();
  const droppedAttempts = new Set<number>();

  function read(entry: TraceEntry<Distribution>): void {
    const { kind, data, address } = entry;
    if (kind === 'messageDropped') readDrop(entry);
    else if (kind === 'messageDelivered' && 'job' in data.message && data.message.job.id === job)
      beginWait(`Waits at ${address}`, address, data.message.job.attempt);
    else if (kind === 'crashed' && address === 'clients') tracer.end(CLIENT_TRACK, 'its client crashed', 'failed');
    else if ('itemId' in data && data.itemId === job) readFact(entry, ('attempt' in data && data.attempt) || 1);
  }

  function beginWait(label: string, heldBy: Address, attempt = 1): void {
    tracer.begin(getTrack(heldBy, attempt), { ...waitSpan(label), heldBy, parent: requests.get(attempt) });
  }

  function readDrop(entry: Entry<'messageDropped'>): void {
    const { message, from } = entry.data;
    if ('itemId' in message && message.itemId === job) traceDrop(tracer, entry);
    for (const { id, attempt } of getCarriedJobs(message)) {
      if (id !== job) continue;
      droppedAttempts.add(attempt ?? 1);
      const holder = message.kind === 'take' ? from : entry.address;
      if (!tracer.end(getTrack(holder, attempt), 'never arrived', 'failed')) traceDrop(tracer, entry);
    }
  }

  function readFact(entry: TraceEntry<Distribution>, attempt: number): void {
    const { kind, data, address } = entry;
    const track = getTrack(address, attempt);
    const workTrack = `work on ${track}`;
    const parent = requests.get(attempt);
    switch (kind) {
      case 'itemCreated':
      case 'jobRetried': {
        const describeWait = (previous: Span | undefined) =>
          previous || droppedAttempts.has(attempt) ? 'The client waits for a reply' : 'Sent by the client';
        requests.set(attempt, tracer.begin(CLIENT_TRACK, { ...requestSpan(`Request ${attempt}`), describeWait }));
        if (kind === 'itemCreated') tracer.setIdle('No process has it, and its client has crashed');
        break;
      }
      case 'retryPlanned':
        tracer.end(CLIENT_TRACK, CLIENT_FAILURES[data.after].outcome, 'failed');
        tracer.begin(CLIENT_TRACK, { ...waitSpan('Backoff'), tone: 'delayed' });
        break;
      case 'clientAnswered':
      case 'clientRefused':
      case 'clientGaveUp': {
        if (data.isDone) {
          tracer.end(CLIENT_TRACK, 'answered');
          break;
        }
        const { outcome, ending } = CLIENT_FAILURES[kind];
        tracer.end(CLIENT_TRACK, outcome, 'failed');
        const reason = data.isOverBudget ? ': the retry budget is used up' : '';
        tracer.addInstant(`The client stops trying${reason}`, 'failed', { ending });
        break;
      }
      case 'jobRefused':
        tracer.end(track);
        tracer.addInstant(`Rejected by ${address}`, 'failed', { parent });
        break;
      case 'podPending':
        beginWait('Pending', address, attempt);
        break;
      case 'jobDispatched':
        tracer.end(track);
        tracer.begin(getTrack(data.to, attempt), { ...waitSpan(`Sent to ${data.to}`), dependsOn: data.to, parent });
        break;
      case 'jobStolen':
        tracer.end(getTrack(data.from, attempt), `stolen by ${address}`);
        beginWait(`Waits at ${address}`, address, attempt);
        break;
      case 'workStarted':
        tracer.end(track);
        tracer.begin(workTrack, { ...attemptSpan(attempt, address), parent });
        break;
      case 'workFinished':
        tracer.end(workTrack, 'done');
        tracer.setIdle('Result sent to the album');
        break;
      case 'workFailed':
        tracer.end(workTrack, 'failed', 'failed');
        break;
      case 'connectionFailed':
        tracer.end(getTrack(data.worker, attempt));
        tracer.addInstant(`Connection to ${data.worker} failed`, 'failed', { parent });
        break;
      default:
        traceSharedFact(tracer, entry);
    }
  }

  return { read };
}
