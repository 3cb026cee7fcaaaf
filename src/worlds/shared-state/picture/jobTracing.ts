import type { Span } from '../../../scene/jobTrace.ts';
import type { JobTracer, JobTracing } from '../../../scene/jobTracer.ts';
import type { Address } from '../../../simulation/kernel/types.ts';
import { BROKER } from '../../shared/model/addresses.ts';
import {
  attemptSpan,
  getSaveTrack,
  requestSpan,
  SAVE_SPAN,
  toLostEnding,
  traceDrop,
  traceSharedFact,
  waitSpan,
} from '../../shared/picture/jobSpans.ts';
import { type SharedStateTotals, sharedStateTotals } from '../model/metrics/totals.ts';
import type { Params } from '../model/parameters.ts';
import { formatCall } from '../model/sql/formatCall.ts';
import type { AnyEntry, Entry, SharedState } from '../model/types.ts';

export const jobTracing: JobTracing<SharedState> = {
  createReader,
  findEnding: (job, fold) => toLostEnding(fold<SharedStateTotals>(sharedStateTotals.id).jobs.forgotten.get(job)),
};

const UPLOAD_TRACK = 'upload';
const SKIP_REASONS = { claimed: 'already claimed', rowMissing: 'its row is missing', inInbox: 'already in the inbox' };

const getLockTrack = (app: Address) => `lock for ${app}`;

/** The spans say where the job stands, and the statements about its rows are instants within them. */
function createReader(job: number, tracer: JobTracer, parameters: Params) {
  const deliveries = new Map<Address, Span>();
  let attempts = 0;

  function read(entry: AnyEntry): void {
    const { kind, data, address } = entry;
    // A statement that has waited for this job's row may end up with another.
    if (kind === 'statementExecuted') tracer.end(getLockTrack(data.by));
    if (kind === 'sessionClosed') tracer.end(getLockTrack(data.app));
    if ('itemId' in data && data.itemId === job) readFact(entry);
    else if (kind === 'messageDropped' && 'itemId' in data.message && data.message.itemId === job)
      traceDrop(tracer, entry);
    else if (kind === 'messageSent' && data.message.kind === 'store' && data.message.itemId === job) {
      const attempt = tracer.end(address, 'done');
      if (attempt) tracer.begin(getSaveTrack(address), { ...SAVE_SPAN, heldBy: address, parent: attempt.parent });
    }
  }

  function readStatement({ by, statement, result }: Entry<'statementExecuted'>['data']): void {
    const call = `${by}: ${formatCall(statement, parameters)[0]}`;
    if (result.status === 'blocked') {
      const label = `${by} waits for ${result.holder}’s lock`;
      tracer.begin(getLockTrack(by), { ...waitSpan(label), tone: 'suspect', dependsOn: result.holder });
    } else if (result.status === 'error') tracer.annotate(`${call} → error ${result.code}`, 'failed');
    else if (result.row !== undefined) tracer.annotate(call, 'active');
    else {
      tracer.annotate(`${call} → no row`, 'suspect');
      if (statement.kind === 'insert' && statement.table === 'photos') tracer.end(UPLOAD_TRACK, 'already saved');
    }
  }

  function readCommit({ by, table, row }: Entry<'rowCommitted'>['data']): void {
    if (table === 'runs' || row?.status === 'taken') tracer.setIdle(`Claimed by ${by}`, by);
    else if (row?.status === 'new') tracer.setIdle('Waits in the table');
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
        break;
      case 'claimExpired':
        tracer.addInstant('Claim expired', 'suspect');
        break;
      case 'replicaRead':
        if (data.outcome !== 'fresh') tracer.annotate('The replica doesn’t have the row yet', 'suspect');
        break;
      case 'jobQueued':
        tracer.begin(`message ${data.messageId}`, { ...waitSpan('Queued'), dependsOn: BROKER });
        break;
      case 'jobDelivered': {
        const track = `message ${data.messageId}`;
        if (data.deliveries > 1) tracer.end(track, 'not acknowledged', 'suspect');
        const delivery = { ...requestSpan(`Delivery ${data.deliveries} to ${data.to}`), dependsOn: data.to };
        deliveries.set(data.to, tracer.begin(track, delivery));
        break;
      }
      case 'jobDeleted':
        tracer.end(`message ${data.messageId}`, 'acknowledged');
        break;
      case 'jobSkipped':
        tracer.annotate(`Skipped by ${address}: ${SKIP_REASONS[data.reason]}`, 'suspect');
        break;
      case 'workStarted':
        attempts++;
        tracer.begin(address, { ...attemptSpan(attempts, address), parent: deliveries.get(address) });
        break;
      default:
        traceSharedFact(tracer, entry);
    }
  }

  return { read };
}
