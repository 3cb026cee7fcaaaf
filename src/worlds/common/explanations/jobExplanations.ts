import { formatMs } from '#common/format/duration.ts';
import { findObstacle, findProcessObstacle } from '#engine/narration/obstacles.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { cite, type RunHistory } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import { formatJobs, timeLink } from '#engine/narration/wording.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address, EntryOf, ProcessOf } from '#engine/simulation/kernel/types.ts';
import { BROKER } from '../model/addresses.ts';
import type { SubmitReply, SubmitRequest } from '../model/messages.ts';
import type { JobsWorld } from '../model/world.ts';
import { NOW } from './faultExplanations.ts';
import { findProcessImpediments, findTrafficImpediments, type Impediments, withFaults } from './jobImpediments.ts';

/*
 * "Why?" explanations for producers and the result store, shared by several worlds. `BROKER` is the process that
 * accepts jobs, whatever the world calls it.
 */

type JobReason = Pick<Reason, 'kind' | 'question' | 'sentences'>;

const isAboutJob = (jobId: number) => (entry: { readonly data: { readonly itemId: number } }) =>
  entry.data.itemId === jobId;

/** What acted on the submissions of a job, on the answers to them, and on its producer. */
export function findSubmissionImpediments(jobId: number, run: RunHistory<JobsWorld>, toId = NOW): Impediments {
  const created = run.last('itemCreated', isAboutJob(jobId));
  if (created === undefined) return [];
  const isSubmission = ({ address, data }: EntryOf<JobsWorld, 'messageSent'>) => {
    if (![address, data.to].includes(created.address)) return false;
    // A producer sends and gets nothing else.
    const message = data.message as SubmitRequest | SubmitReply;
    return (message.kind === 'submit' ? message.item.id : message.itemId) === jobId;
  };
  return [
    ...findTrafficImpediments(isSubmission, run, created.id, toId),
    ...findProcessImpediments(created.address, run, created.id, toId),
  ];
}

/** Explains a job that the broker has not accepted: its producer is waiting or has given up. */
export function explainNotQueued(jobId: number, run: RunHistory<JobsWorld>): JobReason | undefined {
  const producer = getProcesses(run.recorded.end, 'producer').find(({ data }) =>
    data?.pending.some(({ item }) => item.id === jobId),
  );
  return producer === undefined
    ? explainNeverQueued(jobId, run)
    : explainPendingSubmission(jobId, producer.address, run);
}

function explainPendingSubmission(jobId: number, producer: Address, run: RunHistory<JobsWorld>): JobReason {
  const question = `Why does job ${jobId} wait?`;
  const obstacle = findObstacle(producer, BROKER, run) ?? findProcessObstacle(producer, run);
  const refused = run.last('itemRefused', isAboutJob(jobId));
  const created = run.last('itemCreated', isAboutJob(jobId));
  const queue = run.name(BROKER);
  if (obstacle === undefined && refused !== undefined) {
    const text = `${run.capitalisedName(BROKER)} was full ${timeLink(refused)}, and refused it. ${run.capitalisedName(producer)} submits it again.`;
    return { kind: 'wait', question, sentences: [cite(text, refused)] };
  }
  const waited =
    created === undefined ? '' : ` for ${formatMs(run.recorded.end.nowMicros / 1_000 - getEntryMs(created))}`;
  const text = `${run.capitalisedName(producer)} has waited${waited} for ${queue} to confirm that it has the job.`;
  return {
    kind: 'wait',
    question,
    sentences: withFaults([cite(text, created), obstacle], findSubmissionImpediments(jobId, run), run),
  };
}

/** Explains a job that will not be submitted again. */
function explainNeverQueued(jobId: number, run: RunHistory<JobsWorld>): JobReason | undefined {
  const failed = run.last('submissionFailed', isAboutJob(jobId));
  const created = run.last('itemCreated', isAboutJob(jobId));
  const crash = created && run.last('crashed', ({ address, id }) => address === created.address && id > created.id);
  const question = `What became of job ${jobId}?`;
  const none = cite(`${run.capitalisedName(BROKER)} did not have the job yet.`, created);
  if (failed === undefined) return crash && { kind: 'neutral', question, sentences: [run.explainFault(crash), none] };
  return { ...explainFailedSubmission(failed, run), kind: 'neutral', question };
}

/** The queue may have got the job all the same, if only its confirmations were lost. */
export function explainFailedSubmission(
  failed: EntryOf<JobsWorld, 'submissionFailed'>,
  run: RunHistory<JobsWorld>,
): JobReason {
  const { itemId, reason } = failed.data;
  const text = `${run.capitalisedName(failed.address)} gave up submitting job ${itemId} ${timeLink(failed)}: ${reason}.`;
  return {
    kind: 'trouble',
    question: `Why did ${run.name(failed.address)} give up on job ${itemId}?`,
    sentences: withFaults([cite(text, failed)], findSubmissionImpediments(itemId, run, failed.id), run),
  };
}

/** Explains what a producer is doing or waiting for. */
export function explainProducer(
  { address, data, timers }: ProcessOf<JobsWorld, 'producer'>,
  run: RunHistory<JobsWorld>,
  maxAttempts: number,
): JobReason {
  const pending = data?.pending ?? [];
  const [queue, producer] = [run.name(BROKER), run.name(address)];
  if (pending.length > 0) {
    const ids = formatJobs(pending.map(({ item }) => item.id));
    const mayRetry = pending.some(({ tries }) => tries < maxAttempts);
    return {
      kind: 'neutral',
      question: `What does ${producer} wait for?`,
      sentences: [
        cite(`${run.capitalisedName(BROKER)} has not confirmed yet that it has ${ids}.`),
        findObstacle(address, BROKER, run),
        cite(`If no answer comes, ${producer} ${mayRetry ? 'submits a job again' : 'gives up'}.`),
      ],
    };
  }
  const last = run.last('itemCreated', (entry) => entry.address === address);
  const arrival = timers.find(({ name }) => name === 'arrival');
  const nextIn = arrival && formatMs((arrival.dueMicros - run.recorded.end.nowMicros) / 1_000);
  const text =
    last &&
    `${run.capitalisedName(address)} created job ${last.data.itemId} ${timeLink(last)}. It waits for no answer from ${queue}.`;
  return {
    kind: 'neutral',
    question: `What does ${producer} do?`,
    sentences: [
      last && cite(text!, last),
      cite(
        nextIn === undefined
          ? 'No more jobs are coming.'
          : `${last ? 'The next' : 'Its first'} job comes in ${nextIn}.`,
      ),
    ],
  };
}

/** Explains what the result store holds. */
export function explainResultStore(
  { address, data }: ProcessOf<JobsWorld, 'result-store'>,
  run: RunHistory<JobsWorld>,
): JobReason {
  const count = data?.ledger.size ?? 0;
  const last = run.last('effectApplied');
  const has = count === 1 ? 'the result of one job' : `the results of ${count} jobs`;
  return {
    kind: 'neutral',
    question: `What does ${run.name(address)} do?`,
    sentences: [
      cite(count === 0 ? 'It has no results yet.' : `It keeps ${has}.`),
      count === 0 || last === undefined
        ? undefined
        : cite(`The last one was job ${last.data.itemId}, from ${run.name(last.data.by)}, ${timeLink(last)}.`, last),
    ],
  };
}
