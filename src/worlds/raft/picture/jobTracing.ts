import type { Span } from '#engine/scene/jobTrace.ts';
import type { JobTracer, JobTracing } from '#engine/scene/jobTracer.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { attemptSpan, requestSpan, traceDrop } from '../../common/picture/jobSpans.ts';
import { type ReplicatedQueueTotals, replicatedQueueTotals } from '../model/metrics/totals.ts';
import type { Operation } from '../model/protocol/operations.ts';
import type { RaftTraceEntry, ReplicatedQueue } from '../model/types.ts';

export const jobTracing: JobTracing<ReplicatedQueue> = {
  createReader,
  /** The replicated queue decides these, even if no worker hears of it. */
  findEnding(job, fold) {
    const { timesDone, queue, lost } = fold<ReplicatedQueueTotals>(replicatedQueueTotals.id).stats.jobs;
    if (timesDone.has(job)) return { kind: 'done' };
    if (queue.deadLetters.toArray().some(({ jobId }) => jobId === job)) return { kind: 'deadLettered' };
    return [...lost.values()].includes(job) ? { kind: 'lost' } : undefined;
  },
};

const UNKNOWN_OUTCOMES = {
  noAnswer: 'no answer',
  leadershipLost: 'leader replaced',
  sessionExpired: 'session expired',
};

type OpenRequest = { readonly number: number; readonly op: Operation['op']; readonly span: Span };

const getRequestTrack = (sender: Address) => `request of ${sender}`;

const describeSubmissionWait = (previous: Span | undefined) =>
  previous ? 'Waits for a leader’s reply' : 'Waits to reach a leader';

function createReader(job: number, tracer: JobTracer, { workers }: ReplicatedQueue['params']) {
  const requests = new Map<Address, OpenRequest>();
  /** A worker's report names the job by the index of its entry. */
  const positions = new Set<number>();
  let submission: Span | undefined;
  /** The entry at which the job last reached a server. An append names no job, but has that as its cause. */
  let arrivalId: number | undefined;
  let attempts = 0;

  const isSubmission = (operation: Operation) => operation.op === 'submit' && operation.jobId === job;

  function read(entry: RaftTraceEntry): void {
    if (entry.kind === 'operationInvoked') beginRequest(entry);
    else if (submission === undefined) return;
    const { data, address } = entry;
    const request = requests.get(address);
    if (request && 'number' in data && data.number === request.number) readRequestFact(entry, request);
    else if ('jobId' in data && data.jobId === job) readWorkFact(entry);
    else readServerEntry(entry);
  }

  function beginRequest({ address, data: { operation, number } }: RaftTraceEntry<'operationInvoked'>): void {
    const isReport = 'position' in operation && positions.has(operation.position);
    if (!isReport && !isSubmission(operation)) return;
    const label = `${isReport ? 'Report' : 'Request'} from ${address}`;
    const span = tracer.begin(getRequestTrack(address), {
      ...requestSpan(label),
      heldBy: address,
      ending: 'resumed',
      describeWait: isReport ? undefined : describeSubmissionWait,
    });
    requests.set(address, { number, op: operation.op, span });
    if (!isReport) submission = span;
  }

  function readRequestFact({ kind, data, address }: RaftTraceEntry, { op, span }: OpenRequest): void {
    if (kind === 'operationRetried') tracer.addInstant(`Sent again, to ${data.to}`, 'delayed', { parent: span });
    if (kind !== 'operationReturned' && kind !== 'operationUnknown') return;
    const track = getRequestTrack(address);
    requests.delete(address);
    if (kind === 'operationUnknown') {
      tracer.end(track, UNKNOWN_OUTCOMES[data.because], 'suspect');
      if (op === 'submit')
        tracer.addInstant('The client doesn’t know the outcome', 'suspect', { ending: 'unconfirmed' });
    } else if (data.result === undefined) {
      tracer.end(track, 'refused', 'failed');
      if (op === 'submit') tracer.addInstant('No leader took the request', 'failed', { ending: 'rejected' });
    } else if ('isAccepted' in data.result && !data.result.isAccepted) tracer.end(track, 'receipt expired', 'suspect');
    else {
      tracer.end(track, 'confirmed');
      tracer.setIdle('In the queue');
      const isRepeat = tracer.spans.some(({ ending }) => ending === 'done');
      if (op === 'complete' && isRepeat) tracer.addInstant('Done again', 'duplicate', { ending: 'done' });
      else if (op === 'complete') tracer.addInstant('Done', 'working', { ending: 'done' });
      else if (workers === 0) tracer.addInstant('In the queue', 'working', { ending: 'accepted' });
    }
  }

  function readWorkFact({ kind, data, address }: RaftTraceEntry): void {
    if (kind === 'workSucceeded') tracer.end(address, 'done');
    if (kind === 'workFailed') tracer.end(address, 'failed', 'failed');
    if (kind !== 'workStarted') return;
    attempts++;
    positions.add(data.position);
    tracer.begin(address, { ...attemptSpan(attempts, address), ending: 'resumed' });
  }

  function readServerEntry(entry: RaftTraceEntry): void {
    const { kind, data, address, id, causeId } = entry;
    switch (kind) {
      case 'messageDelivered':
        if (data.message.kind === 'request' && isSubmission(data.message.operation)) arrivalId = id;
        break;
      case 'messageDropped': {
        const { message } = data;
        if (message.kind === 'request' && isSubmission(message.operation)) traceDrop(tracer, entry);
        if (message.kind === 'reply' && message.number === requests.get(address)?.number) traceDrop(tracer, entry);
        break;
      }
      case 'entryAppended': {
        if (causeId !== arrivalId) break;
        const { index, term } = data;
        const replication = requestSpan(`${address} replicates entry ${index}`);
        tracer.begin(`entry ${index} ${term}`, {
          ...replication,
          heldBy: address,
          parent: submission,
          logEntry: { index, term },
        });
        break;
      }
      case 'committed':
        tracer.endAll(
          ({ logEntry }) => logEntry?.term === data.term && logEntry.index <= data.to,
          'committed',
          'working',
        );
        break;
      case 'steppedDown':
        tracer.endAll(({ heldBy }) => heldBy === address, 'stepped down', 'suspect');
        break;
    }
  }

  return { read };
}
