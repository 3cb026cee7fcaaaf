import { capitalize } from '#common/utils/text.ts';
import { findProcessFault, getParametersAt } from '#engine/narration/activeFaults.ts';
import { decidedBy } from '#engine/narration/decidingSettings.ts';
import { explainSkew, findImpediments, findRoundTripImpediments, type Period } from '#engine/narration/impediments.ts';
import { describeImpediments, explainDrops, joinSentences, unknownCause } from '#engine/narration/lostContact.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { WorkFact } from '../../model/protocol/facts.ts';
import type { RaftMessage } from '../../model/protocol/messages.ts';
import type { RaftHistory, RaftReason, RaftTraceEntry, RequestTraceEntry } from '../../model/types.ts';
import { findNewestLeader, getCause } from './clusterHistory.ts';
import { describeLeaderless } from './gaps.ts';
import { findCommitImpediments } from './replies.ts';

type Work = RaftTraceEntry<WorkFact['kind']>;

const getJobId = ({ data }: Work): number => data.jobId;

const isAboutJob = (jobId: number) => (work: Work) => getJobId(work) === jobId;

const findSubmission = (jobId: number, run: RaftHistory): RaftTraceEntry<'operationInvoked'> | undefined =>
  run.first('operationInvoked', ({ data: { operation } }) => operation.op === 'submit' && operation.jobId === jobId);

/** The last completion of a job that was in the queue twice. */
export const findDuplicateCompletion = (
  run: RaftHistory,
  beforeId: number,
): RaftTraceEntry<'workSucceeded'> | undefined =>
  run.last(
    'workSucceeded',
    (entry) =>
      entry.id <= beforeId &&
      run.first('workSucceeded', isAboutJob(getJobId(entry)))!.data.position !== entry.data.position,
  );

/** Why a job was worked on again; undefined for a first attempt, or a retry after a failure. */
function explainRepeatedWork(work: Work, run: RaftHistory): RaftReason | undefined {
  const { jobId, position, receiveCount } = work.data;
  const starts = run.all('workStarted', ({ id, data }) => data.jobId === jobId && id <= work.id);
  if (starts.some(({ data }) => data.position !== position)) return explainDuplicateSubmission(work, run);
  const previous = starts.findLast(({ data }) => data.receiveCount < receiveCount);
  if (previous === undefined) return undefined;
  const end = run.first(
    ['workSucceeded', 'workFailed'],
    ({ data }) => data.jobId === jobId && data.receiveCount === previous.data.receiveCount,
  );
  if (end?.kind === 'workFailed') return undefined;
  const isDoneTwice = end !== undefined && work.kind === 'workSucceeded';
  const text = `The queue had no report from ${run.name(previous.address)} within the visibility timeout, so it delivered job ${jobId} again.`;
  const cause = explainMissingReport(previous, starts.at(-1) ?? work, run);
  return {
    kind: 'trouble',
    question: `Why was job ${jobId} ${isDoneTwice ? 'done twice' : 'delivered again'}?`,
    sentences: [cause, cite(text, previous, work)],
  };
}

/** Why a worker's report was not committed before its job was delivered again. */
function explainMissingReport(start: Work, next: Work, run: RaftHistory): ExplanationSentence | undefined {
  const timeoutMicros = start.atMicros + run.setting('visibilityTimeoutMs', start.id) * 1_000;
  const period = { sinceMicros: start.atMicros, untilMicros: Math.min(timeoutMicros, next.atMicros) };
  const elections = run.all('leaderElected', ({ id, atMicros }) => id > start.id && atMicros <= period.untilMicros);
  const leaders = [findNewestLeader(run, start.id), ...elections].flatMap((elected) => elected?.address ?? []);
  const impediments = leaders.flatMap((leader) => [
    ...findRoundTripImpediments(start.address, leader, period, run),
    explainSkew(leader, 'fast', 'the visibility timeout ran out early', period, run),
  ]);
  const leaderless = explainLeaderlessTime({ ...period, untilMicros: next.atMicros }, run);
  return (
    joinSentences(describeImpediments(impediments, run), leaderless) ??
    describeImpediments(
      leaders.flatMap((leader) => findCommitImpediments(leader, period, run)),
      run,
    )
  );
}

/** A report can't be committed while nobody leads. */
function explainLeaderlessTime(
  { sinceMicros, untilMicros }: Period,
  run: RaftHistory,
): ExplanationSentence | undefined {
  const gap = run.recorded.bands.findLast(
    ({ kind, fromMicros, toMicros = 0 }) =>
      kind === 'nobody' && toMicros > sinceMicros && toMicros <= untilMicros && fromMicros > 0,
  );
  return gap && cite(`${capitalize(describeLeaderless(gap))} from {${gap.fromMicros}} until {${gap.toMicros}}.`);
}

/** The same request put the job into the queue twice. */
function explainDuplicateSubmission(work: Work, run: RaftHistory): RaftReason | undefined {
  const { jobId } = work.data;
  const submission = findSubmission(jobId, run);
  if (submission === undefined) return undefined;
  const question = `Why was job ${jobId} done twice?`;
  const { address, data } = submission;
  const isRequest = (message: RaftMessage) => message.kind === 'request' && message.number === data.number;
  const [first, second] = run
    .all('entryAppended')
    .flatMap((entry) => getCause(entry, run) ?? [])
    .filter((delivery) => delivery.data.from === address && isRequest(delivery.data.message));
  const resent = second && run.getCausalChain(second).find(({ kind }) => kind === 'messageSent');
  if (first === undefined || resent === undefined)
    return { kind: 'trouble', question, sentences: [unknownCause('it was in the queue twice')] };
  const client = run.name(address);
  if (run.getCausalChain(first).includes(resent)) {
    const text = `The network duplicated the request of ${client}, and each copy put job ${jobId} into the queue.`;
    return { kind: 'trouble', question, sentences: [cite(text, resent, first, second)] };
  }
  const period = { sinceMicros: first.atMicros, untilMicros: resent.atMicros };
  const leader = first.address;
  const lost = run.last('messageDropped', (drop) => {
    const { message } = drop.data;
    const isConfirmation = message.kind === 'reply' && message.number === data.number && message.status === 'ok';
    return drop.address === address && drop.id < resent.id && isConfirmation;
  });
  const cause =
    lost === undefined
      ? (describeImpediments(
          [...findImpediments(leader, address, period, run), ...findCommitImpediments(leader, period, run)],
          run,
        ) ?? explainLeaderlessTime(period, run))
      : explainDrops([lost], run);
  const text = `${capitalize(client)} got no confirmation and retried, so job ${jobId} was queued twice.`;
  return {
    kind: 'trouble',
    question,
    sentences: [
      cause,
      decidedBy(
        cite(text, submission, resent, work),
        ['delivery', !run.setting('idempotencyKeys') && 'idempotencyKeys'],
        [submission, resent],
      ),
      explainMissingKey(submission, run),
    ],
  };
}

/** Undefined unless idempotency keys are on now, but were off for this request. */
function explainMissingKey(
  submission: RaftTraceEntry<'operationInvoked'>,
  run: RaftHistory,
): ExplanationSentence | undefined {
  if (!run.setting('idempotencyKeys') || run.setting('idempotencyKeys', submission.id)) return undefined;
  return cite('The request began before idempotency keys were switched on, so it had none.', submission);
}

export const isSameRequest =
  ({ address, data }: RequestTraceEntry) =>
  (entry: RequestTraceEntry): boolean =>
    entry.address === address && entry.data.number === data.number;

export function explainStartedWork(work: Work, run: RaftHistory): RaftReason {
  const name = run.capitalisedName(work.address);
  const end = run.first(
    ['workSucceeded', 'workFailed', 'crashed'],
    ({ id, address }) => address === work.address && id > work.id,
  );
  const fault = end === undefined ? findProcessFault(work.address, run) : end.kind === 'crashed' ? end : undefined;
  const text =
    end === undefined ? `${name} has worked on it since {${work.atMicros}}.` : `${name} took it ${timeLink(work)}.`;
  return (
    explainRepeatedWork(work, run) ?? {
      kind: 'neutral',
      question: `Where is job ${getJobId(work)}?`,
      sentences: [cite(text, work), fault && run.explainFault(fault)],
    }
  );
}

export const explainFinishedWork = (work: Work, run: RaftHistory): RaftReason =>
  explainRepeatedWork(work, run) ?? {
    kind: 'neutral',
    question: `What became of job ${getJobId(work)}?`,
    sentences: [cite(`${run.capitalisedName(work.address)} finished it ${timeLink(work)}.`, work)],
  };

export const explainFailedWork = (work: Work, run: RaftHistory): RaftReason => ({
  kind: 'neutral',
  question: `What became of job ${getJobId(work)}?`,
  sentences: [
    cite(`${run.capitalisedName(work.address)} failed it ${timeLink(work)}: a transient failure.`, work),
    cite(
      work.data.receiveCount === getParametersAt(run, work.id).maxReceiveCount
        ? 'That was its last delivery, so it goes to the dead-letter queue.'
        : 'It goes back to the end of the queue, for another attempt.',
    ),
  ],
});

/** The entry that says most about a job. */
export function findLastJobEntry(jobId: number, run: RaftHistory): RaftTraceEntry | undefined {
  const work =
    run.last('workSucceeded', isAboutJob(jobId)) ?? run.last(['workStarted', 'workFailed'], isAboutJob(jobId));
  if (work !== undefined) return work;
  const submission = findSubmission(jobId, run);
  return submission && (run.last(['operationReturned', 'operationUnknown'], isSameRequest(submission)) ?? submission);
}

/** A client was told that its job is in the queue. */
export function explainQueuedJob(returned: RaftTraceEntry, jobId: number, run: RaftHistory): RaftReason {
  const work = run.first('workStarted', isAboutJob(jobId));
  const next =
    work !== undefined
      ? `${run.capitalisedName(work.address)} took it ${timeLink(work)}.`
      : run.events.parameters.workers === 0
        ? 'There are no workers here, so it stays there.'
        : 'No worker has taken it yet.';
  const text = `It is in the queue: ${run.name(returned.address)} was told so ${timeLink(returned)}.`;
  const pastText = `${run.capitalisedName(returned.address)} was told ${timeLink(returned)} that it is in the queue.`;
  return {
    kind: 'neutral',
    question: `Where is job ${jobId}?`,
    sentences: [cite(work === undefined ? text : pastText, returned), cite(next, work)],
  };
}
