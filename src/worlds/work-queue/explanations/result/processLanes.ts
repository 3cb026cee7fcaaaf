import { formatMs } from '#common/format/duration.ts';
import { capitalize } from '#common/utils/text.ts';
import type { ResultFact } from '#engine/scene/result/fact.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { BROKER, RESULT_STORE } from '../../../common/model/addresses.ts';
import type { Attempt, Delivery, Job } from './jobs.ts';

/** A job's way through the queue, the workers and the album, each in its own lane. */
export const getProcessLaneFacts = (jobs: readonly Job[], untilMicros: Micros): ResultFact[] =>
  jobs.flatMap((job) => [
    ...getTimeouts(job),
    ...getEarlyDeletes(job),
    ...job.attempts.flatMap((attempt) => [
      describeWork(job, attempt, untilMicros),
      ...describeDelete(job, attempt, untilMicros),
      ...describeResult(job, attempt),
    ]),
  ]);

const TIMEOUT_BAR = { process: BROKER, label: 'visibility timeout', shortLabel: 'timeout', tone: 'delayed' } as const;

const formatGap = (fromMicros: Micros, toMicros: Micros) => formatMs((toMicros - fromMicros) / 1_000);

/** A queue that doesn't hide its jobs has no timeout to miss. */
const hasTimedOut = ({ hasExpired, timeout }: Delivery) => hasExpired === true && timeout.toMicros > timeout.fromMicros;

/** The visibility timeouts that ran out, and the deliveries that followed. */
function getTimeouts({ id: job, deliveries }: Job): ResultFact[] {
  const queue = { job, process: BROKER };
  return deliveries.flatMap((delivery, index) => {
    if (!hasTimedOut(delivery)) return [];
    const { fromMicros, timeout, messageId } = delivery;
    const facts: ResultFact[] = [{ ...TIMEOUT_BAR, ...timeout, job, kind: 'timeout' }];
    const wasRenewed = timeout.fromMicros > fromMicros;
    if (wasRenewed)
      facts.push({
        ...queue,
        kind: 'timeout',
        label: 'renewed',
        tone: 'waiting',
        fromMicros,
        toMicros: timeout.fromMicros,
      });
    const next = deliveries.slice(index + 1).find((other) => other.messageId === messageId);
    if (next === undefined) return facts;
    const missing = wasRenewed ? 'renewal' : 'delete';
    const sentence = `No ${missing} came within ${formatGap(timeout.fromMicros, timeout.toMicros)}, so the queue delivered job ${job} again.`;
    facts.push({
      ...queue,
      kind: 'redelivery',
      label: 'delivers again',
      tone: 'active',
      fromMicros: next.fromMicros,
      sentence,
    });
    return facts;
  });
}

const getEarlyDeletes = ({ id: job, events }: Job): ResultFact[] =>
  events
    .filter(({ kind, data }) => kind === 'itemDeleted' && data.why === 'beforeWork')
    .map(({ atMicros }) => ({
      kind: 'earlyDelete',
      job,
      process: BROKER,
      label: 'deleted from the queue',
      shortLabel: 'deleted',
      tone: 'active',
      fromMicros: atMicros,
    }));

/** The delete on its way to the queue, and by how much it missed or met the timeout. */
function describeDelete({ id: job }: Job, attempt: Attempt, untilMicros: Micros): ResultFact[] {
  const { worker, delivery, toMicros: sentMicros, deleteMicros } = attempt;
  if (delivery === undefined || sentMicros === undefined || deleteMicros === undefined) return [];
  const { timeout } = delivery;
  const bar = { job, process: worker, shape: 'solid', fromMicros: sentMicros, toMicros: deleteMicros } as const;
  if (hasTimedOut(delivery)) {
    const label = `delete arrives ${formatGap(timeout.toMicros, deleteMicros)} late`;
    return [{ ...bar, kind: 'lateDelete', label, tone: 'failed' }];
  }
  // No fact may reach beyond the playhead.
  if (deleteMicros > timeout.toMicros || timeout.toMicros > untilMicros) return [];
  const label = `delete: ${formatGap(deleteMicros, timeout.toMicros)} to spare`;
  return [
    { ...TIMEOUT_BAR, ...timeout, job, kind: 'timelyDelete' },
    { ...bar, kind: 'timelyDelete', label, tone: 'active' },
  ];
}

/** What missed the timeout: the work itself, or only its delete. */
function findLatenessSentence(job: number, { delivery, outcome, toMicros, deleteMicros }: Attempt): string | undefined {
  if (delivery === undefined || !hasTimedOut(delivery) || outcome !== 'done' || toMicros === undefined)
    return undefined;
  const deadline = delivery.timeout.toMicros;
  if (toMicros > deadline)
    return `Counting network delays, job ${job} ended ${formatGap(deadline, toMicros)} after its timeout, so it was done again.`;
  if (deleteMicros === undefined) return undefined;
  return `Job ${job} ended in time, but its delete came ${formatGap(deadline, deleteMicros)} late, so it was done again.`;
}

function describeWork({ id: job, attempts, isBulk }: Job, attempt: Attempt, untilMicros: Micros): ResultFact {
  const { worker, fromMicros, toMicros = untilMicros, outcome } = attempt;
  const labels = isBulk ? { label: 'import job', shortLabel: '' } : { label: `job ${job}`, shortLabel: String(job) };
  const bar = { job, process: worker, ...labels, fromMicros, toMicros };
  if (outcome === 'failed') return { ...bar, kind: 'failedWork', tone: 'failed' };
  if (outcome !== undefined && outcome !== 'done') return { ...bar, kind: 'work', tone: 'failed' };
  const isRepeat = attempts
    .slice(0, attempts.indexOf(attempt))
    .some((earlier) => (earlier.outcome ?? 'done') === 'done');
  return { ...bar, kind: 'work', tone: isRepeat ? 'duplicate' : attempt === attempts[0] ? 'working' : 'active' };
}

function describeResult({ id: job, attempts }: Job, { worker, result }: Attempt): ResultFact[] {
  if (result === undefined) return [];
  const card = {
    job,
    process: RESULT_STORE,
    shape: 'card',
    shortLabel: String(job),
    fromMicros: result.atMicros,
  } as const;
  if (result.kind === 'duplicateRecognised') {
    const sentence = `The album ignored the second result of job ${job}.`;
    return [{ ...card, kind: 'ignoredResult', shape: 'cross', label: 'ignored', tone: 'active', sentence }];
  }
  if (result.data.times === 1) return [{ ...card, kind: 'result', label: 'stored', tone: 'working' }];
  const first = attempts.find((other) => other.result?.kind === 'effectApplied' && other.result.data.times === 1);
  const withoutCause =
    first === undefined || first.worker === worker
      ? `Job ${job} was done again.`
      : `${capitalize(formatAddress(first.worker))} and ${formatAddress(worker)} both did job ${job}.`;
  // A later attempt can store its result first.
  const earliest = attempts.find((other) => other.result !== undefined);
  const sentence = (earliest && findLatenessSentence(job, earliest)) ?? withoutCause;
  return [{ ...card, kind: 'secondResult', label: 'again', tone: 'duplicate', sentence }];
}
