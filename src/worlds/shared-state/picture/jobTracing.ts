import type { Span } from '#engine/scene/jobTrace.ts';
import type { JobTracer, JobTracing } from '#engine/scene/jobTracer.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { BROKER } from '../../common/model/addresses.ts';
import {
  beginAttempt,
  beginSave,
  endSavedAttempt,
  requestSpan,
  toLostEnding,
  traceDrop,
  traceSharedFact,
  waitSpan,
} from '../../common/picture/jobSpans.ts';
import { type SharedStateTotals, sharedStateTotals } from '../model/metrics/totals.ts';
import type { Params } from '../model/parameters.ts';
import { formatCall } from '../model/sql/formatCall.ts';
import type { AnyEntry, Entry, SharedState } from '../model/types.ts';

export const jobTracing: JobTracing<SharedState> = {
  createReader,
  findEnding: (job, fold) => toLostEnding(fold<SharedStateTotals>(sharedStateTotals.id).jobs.forgotten.get(job)),
};

const UPLOAD_TRACK = 'upload';
const IN_TABLE = 'Waits in the table';
const SKIP_REASONS = { claimed: 'already claimed', rowMissing: 'its row is missing', inInbox: 'already in the inbox' };

const getLockTrack = (app: Address) => `lock for ${app}`;

function describeDeliveryWait(worker: Address, previous: Span | undefined): string {
  if (previous === undefined) return `Waits for ${worker} to receive and check it`;
  return previous.isOrphaned ? 'Waits to be delivered again' : 'Waits for the acknowledgement';
}

/** The spans say where the job stands, and the statements about its rows are instants within them. */
function createReader(job: number, tracer: JobTracer, parameters: Params) {
  const deliveries = new Map<Address, Span>();
  let attempts = 0;

  function read(entry: AnyEntry): void {
    const { kind, data, address } = entry;
    // The counter's only jobs are its emails. The ids in its statements are idempotency keys.
    if (parameters.task === 'count' && (address === 'database' || kind === 'jobSkipped')) return;
    // A statement that has waited for this job's row may end up with another.
    if (kind === 'statementExecuted') tracer.end(getLockTrack(data.by));
    if (kind === 'sessionClosed') tracer.end(getLockTrack(data.app));
    if ('itemId' in data && data.itemId === job) readFact(entry);
    else if (kind === 'messageDropped' && 'itemId' in data.message && data.message.itemId === job)
      traceDrop(tracer, entry);
    else if (kind === 'messageSent' && data.message.kind === 'store' && data.message.itemId === job)
      beginSave(tracer, address);
  }

  function readStatement({ by, statement, result }: Entry<'statementExecuted'>['data']): void {
    const call = `${by}: ${formatCall(statement, parameters)[0]}`;
    if (result.status === 'blocked') {
      const label = `${by} waits for ${result.holder}’s lock`;
      tracer.begin(getLockTrack(by), { ...waitSpan(label), tone: 'suspect' });
    } else if (result.status === 'error') tracer.annotate(`${call} → error ${result.code}`, 'failed', by);
    else if (result.row !== undefined) {
      tracer.annotate(call, 'active', by);
      if (statement.kind === 'select' && statement.lock) tracer.setIdle(`Locked by ${by}`, by);
    } else {
      tracer.annotate(`${call} → no row`, 'suspect', by);
      if (statement.kind === 'insert' && statement.table === 'photos') tracer.end(UPLOAD_TRACK, 'already saved');
    }
  }

  function readCommit({ by, table, row }: Entry<'rowCommitted'>['data']): void {
    if (table === 'runs' || row?.status === 'taken') tracer.setIdle(`Claimed by ${by}`, by);
    else if (row?.status === 'new') tracer.setIdle(IN_TABLE);
    else if (table === 'outbox' && row) tracer.setIdle('Waits in the outbox', 'relay');
    else if (table === 'photos' && parameters.task === 'upload') {
      if (!tracer.end(UPLOAD_TRACK, 'committed')) tracer.addInstant('Row committed', 'active');
      tracer.setIdle('Has a row, but isn’t queued');
    }
  }

  function readFact(entry: AnyEntry): void {
    const { kind, data, address } = entry;
    switch (kind) {
      case 'itemCreated':
        tracer.setIdle(parameters.task === 'upload' ? 'Waits for web-app' : 'Sent to database');
        break;
      case 'slotDue':
        if (tracer.spans.length === 0) tracer.setIdle('Its time slot is due');
        break;
      case 'uploadStarted':
        tracer.begin(UPLOAD_TRACK, { ...requestSpan(`Upload on ${address}`), heldBy: address });
        break;
      case 'statementExecuted':
        readStatement(data);
        break;
      case 'rowCommitted':
        readCommit(data);
        break;
      case 'sessionClosed':
        tracer.addInstant(`${data.app}’s transaction rolled back`, 'failed');
        if (parameters.task === 'claim') tracer.setIdle(IN_TABLE);
        break;
      case 'claimExpired':
        tracer.addInstant('Claim expired', 'suspect');
        break;
      case 'replicaRead':
        if (data.outcome !== 'fresh') tracer.annotate('The replica doesn’t have the row yet', 'suspect', data.by);
        break;
      case 'jobQueued':
        tracer.begin(`message ${data.messageId}`, { ...waitSpan('Queued'), dependsOn: BROKER });
        break;
      case 'jobDelivered': {
        const track = `message ${data.messageId}`;
        if (data.deliveries > 1) tracer.end(track, 'not acknowledged', 'suspect');
        const delivery = {
          ...requestSpan(`Delivery ${data.deliveries} to ${data.to}`),
          dependsOn: data.to,
          describeWait: (previous: Span | undefined) => describeDeliveryWait(data.to, previous),
        };
        deliveries.set(data.to, tracer.begin(track, delivery));
        break;
      }
      case 'jobDeleted':
        tracer.end(`message ${data.messageId}`, 'acknowledged');
        break;
      case 'jobSkipped':
        tracer.annotate(`Skipped by ${address}: ${SKIP_REASONS[data.reason]}`, 'suspect', address);
        break;
      case 'workStarted':
        attempts++;
        beginAttempt(tracer, attempts, address, deliveries.get(address));
        break;
      default:
        traceSharedFact(tracer, entry);
        endSavedAttempt(tracer, entry);
    }
  }

  return { read };
}
