import { cite } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { explainDrop, NOW, type Sentences } from '../../../common/explanations/faultExplanations.ts';
import { CLIENTS, DISPATCHER, getCopyId } from '../../model/protocol/index.ts';
import { type JobCopy, toCopyId } from '../../model/protocol/job.ts';
import type { Entry, JobEntry } from '../../model/types.ts';
import type { DistributionHistory } from './queries.ts';

/** How far one attempt of a job has got, from its upload to the answer. */
export type CopyTrace = {
  readonly uploaded: Entry<'itemCreated' | 'jobRetried'> | undefined;
  /** Its arrival at the dispatcher. */
  readonly received: Entry<'messageDelivered'> | undefined;
  readonly dispatched: Entry<'jobDispatched'> | undefined;
  /** Its arrival at its holder. */
  readonly arrived: Entry<'messageDelivered'> | undefined;
  /** The process that has it, or had it last. */
  readonly holder: Address;
  readonly started: Entry<'workStarted'> | undefined;
  readonly ended: Entry<'workFinished' | 'workFailed'> | undefined;
  /** The error that a planned stop or a process crash gave its client. */
  readonly failed: Entry<'connectionFailed'> | undefined;
  /** The dropped message that carried it or its answer, or the crash of its holder. */
  readonly lost: Entry<'messageDropped' | 'crashed'> | undefined;
};

export function traceCopy(copy: JobCopy, run: DistributionHistory, toId = NOW): CopyTrace {
  const copyId = getCopyId(copy);
  const isThisCopy = ({ id, data }: JobEntry) => id <= toId && getCopyId(data) === copyId;
  const carriesCopy = ({ id, data: { message } }: Entry<'messageDelivered' | 'messageDropped'>) => {
    if (id > toId) return false;
    if (message.kind === 'answered' || message.kind === 'refused') return getCopyId(message) === copyId;
    const jobs = message.kind === 'take' ? message.jobs : 'job' in message ? [message.job] : [];
    return jobs.some((job) => toCopyId(job.id, job.attempt) === copyId);
  };
  const dispatched = run.first('jobDispatched', isThisCopy);
  const ended = run.first(['workFinished', 'workFailed'], isThisCopy);
  const failed = run.first('connectionFailed', isThisCopy);
  const holder = run.last('jobStolen', isThisCopy)?.address ?? dispatched?.data.to ?? DISPATCHER;
  const arrived = run.last('messageDelivered', (entry) => entry.address === holder && carriesCopy(entry));
  const crash = run.first(
    'crashed',
    ({ address, id }) => address === holder && id > (arrived?.id ?? NOW) && id <= ((ended ?? failed)?.id ?? toId),
  );
  return {
    uploaded: run.first(['itemCreated', 'jobRetried'], isThisCopy),
    received: run.first('messageDelivered', carriesCopy),
    dispatched,
    arrived,
    holder,
    started: run.first('workStarted', isThisCopy),
    ended,
    failed,
    lost: run.first('messageDropped', carriesCopy) ?? crash,
  };
}

/** Explains how a copy of a job, or its answer, was lost. */
export function explainLostCopy(
  itemId: number,
  lost: Entry<'messageDropped' | 'crashed'>,
  run: DistributionHistory,
): Sentences {
  if (lost.kind === 'crashed') return [run.explainFault(lost, `which had job ${itemId}`)];
  const text =
    lost.address === CLIENTS
      ? `The answer for job ${itemId} got lost ${timeLink(lost)}.`
      : `Job ${itemId} was sent to ${run.name(lost.address)}, and never arrived.`;
  return [explainDrop(lost, run), cite(text, lost)];
}
