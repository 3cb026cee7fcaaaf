import { formatExactMs } from '#common/format/duration.ts';
import { formatTimes } from '#common/format/inWords.ts';
import { findProcessFault } from '#engine/narration/activeFaults.ts';
import { joinSentences } from '#engine/narration/lostContact.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import {
  explainDowntime,
  explainDrop,
  explainSlowdown,
  UNKNOWN_CAUSE,
} from '../../../common/explanations/faultExplanations.ts';
import { getWorkerNumber } from '../../model/protocol/addresses.ts';
import { isFromProcessCrash } from '../../model/protocol/facts.ts';
import { DISPATCHER, getCopyId } from '../../model/protocol/index.ts';
import { prefersIdleWorkers } from '../../model/protocol/policies/index.ts';
import { ADMIT, CHOOSE_WORKER } from '../../model/protocol/rules.ts';
import type { AnyEntry, Distribution, Entry } from '../../model/types.ts';
import { explainBusyEjections, explainExclusion, explainMissingWorkers } from './availability.ts';
import { type CopyTrace, explainLostCopy, traceCopy } from './copies.ts';
import { explainStaleCount, findCopyImpediments, findPoolImpediments } from './impediments.ts';
import { explainWait } from './load.ts';
import { explainChoice } from './policies.ts';
import {
  afterFaults,
  type DistributionHistory,
  formatUnfinished,
  getRunPlatform,
  hasRule,
  isAboutJob,
} from './queries.ts';

/* Explains jobs that ended badly: refused, timed out, failed, lost or done twice. */

export function explainRefusal(
  entry: Entry<'jobRefused' | 'jobHeldBack'>,
  run: DistributionHistory,
): Reason<Distribution> {
  const { itemId, limit } = entry.data;
  const isHeldBack = entry.kind === 'jobHeldBack';
  const question = isHeldBack ? `Why did job ${itemId} have to wait outside?` : `Why was job ${itemId} rejected?`;
  const ejections = explainBusyEjections(run, entry.id);
  const missing = ejections ? [] : explainMissingWorkers(run, entry.id);
  const faults = findPoolImpediments(run, entry.id);
  if (entry.kind === 'jobRefused' && entry.data.hasNoWorker) {
    const outcome = cite(`No worker was ready, so job ${itemId} was rejected.`, entry);
    return { kind: 'trouble', question, sentences: afterFaults(faults, [...missing, ejections, outcome], run) };
  }
  const text = hasRule(run, ADMIT)
    ? `The rule of this run didn’t admit job ${itemId}.`
    : `Job ${itemId} hit the limit of ${formatUnfinished(limit)}.`;
  const causes = [explainStaleCount(run, entry.id), ejections];
  return {
    kind: isHeldBack ? 'wait' : 'trouble',
    question,
    sentences: explainWait({ entry, faults, causes, otherwise: missing, outcome: cite(text, entry) }, run),
  };
}

export function explainTimeout(entry: Entry<'clientGaveUp'>, run: DistributionHistory): Reason<Distribution> {
  const { itemId } = entry.data;
  const retries = run.all('retryPlanned', isAboutJob(itemId));
  const attempt = retries.length + 1;
  const trace = traceCopy({ itemId, attempt }, run, entry.id);
  const { uploaded = entry, dispatched = entry, lost } = trace;
  const uploads = [...run.all('itemCreated', isAboutJob(itemId)), ...run.all('jobRetried', isAboutJob(itemId))];
  const timeout = formatExactMs(run.setting('clientTimeoutMs', uploaded.id));
  const question = `Why did the client of job ${itemId} give up?`;
  const subject = attempt === 1 ? 'Job' : `Attempt ${attempt} of job`;
  const outcome = cite(`${subject} ${itemId} timed out after ${timeout}.`, entry);
  // Each attempt had to fail, and each can have met another fault.
  const faults = uploads.flatMap(({ data }, index) => findCopyImpediments(data, run, retries[index]?.id ?? entry.id));
  if (lost !== undefined)
    return {
      kind: 'trouble',
      question,
      sentences: afterFaults(faults, [...explainLostCopy(itemId, lost, run), outcome], run),
    };

  const pause =
    explainDowntime(trace.holder, run, uploaded.id, entry.id) ??
    explainDowntime(DISPATCHER, run, uploaded.id, dispatched.id);
  const slowdown = explainSlowdown(trace.holder, run, dispatched.id, entry.id);
  // After several attempts, where the last one was says less than the load and the faults.
  const detailed = attempt === 1 || faults.length === 0 ? withPosition(outcome, entry, trace, run) : outcome;
  // A paused process holds up its jobs at any load.
  if (!hasQueued(trace, run) || pause !== undefined)
    return { kind: 'trouble', question, sentences: afterFaults(faults, [pause, slowdown, detailed], run) };
  const ejections = explainBusyEjections(run, uploaded.id, dispatched.id);
  const missing = ejections || slowdown ? [] : explainMissingWorkers(run, uploaded.id);
  const stall = explainStall(trace.holder, run, dispatched.id);
  const wait = {
    entry: uploaded,
    holder: trace.dispatched?.data.to,
    faults: [...faults, stall],
    // A slow worker's jobs time out first, even if the whole pool is overloaded.
    causes: [slowdown, ejections],
    otherwise: [...missing, explainStaleCount(run, uploaded.id)],
    outcome,
    detailed,
  };
  return { kind: 'trouble', question, sentences: explainWait(wait, run) };
}

/** A paused dispatcher releases its jobs in one burst. Names the pause, if the worker has been busy ever since. */
export function explainStall(worker: Address, run: DistributionHistory, atId: number): ExplanationSentence | undefined {
  const wasIdle = ({ causeId }: AnyEntry) => run.get(causeId)?.kind === 'messageDelivered';
  const busySince = run.last('workStarted', (entry) => entry.address === worker && entry.id <= atId && wasIdle(entry));
  if (busySince === undefined) return undefined;
  const { uploaded, dispatched } = traceCopy(busySince.data, run, atId);
  const downtime = uploaded && dispatched && findProcessFault(DISPATCHER, run, uploaded.id, dispatched.id);
  return downtime?.kind === 'paused' ? run.explainFault(downtime) : undefined;
}

/** Whether a copy waited for its worker to become free, or for the dispatcher to find one. */
const hasQueued = ({ received, dispatched, started }: CopyTrace, run: DistributionHistory): boolean =>
  started === undefined ||
  received?.atMicros !== dispatched?.atMicros ||
  run.get(started.causeId)?.kind === 'timerFired';

/** The upload of the attempt that timed out, if it queued and no process lost or froze it. */
export function findQueuedUpload(timeout: Entry<'clientGaveUp'>, run: DistributionHistory): AnyEntry | undefined {
  const { itemId } = timeout.data;
  const trace = traceCopy({ itemId, attempt: run.all('retryPlanned', isAboutJob(itemId)).length + 1 }, run, timeout.id);
  const { uploaded = timeout, holder, lost } = trace;
  return !lost && hasQueued(trace, run) && !findProcessFault(holder, run, uploaded.id, timeout.id)
    ? uploaded
    : undefined;
}

/** Adds where a copy was when its client timed out. */
function withPosition(
  outcome: ExplanationSentence,
  timeout: Entry<'clientGaveUp'>,
  trace: CopyTrace,
  run: DistributionHistory,
): ExplanationSentence | undefined {
  const { uploaded = timeout, received, dispatched, arrived, holder, started, ended, failed } = trace;
  const Holder = run.capitalisedName(holder);
  const andThen = (text: string, entry: AnyEntry | undefined) => joinSentences(outcome, cite(text, entry, timeout));
  if (failed !== undefined)
    return andThen(
      `A ${failed.data.isUnhealthy ? getRunPlatform(run).replace.noun : isFromProcessCrash(failed.data) ? 'crash' : 'planned stop'} failed it ${timeLink(failed)}, and the error was still on its way.`,
      failed,
    );
  if (ended !== undefined) return andThen(`${Holder} had finished it, but the answer was still on its way.`, ended);
  if (findProcessFault(holder, run, timeout.id)?.kind === 'paused')
    return andThen(
      `It lay ${arrived ? 'unfinished' : 'unread'} at ${run.name(holder)}, which was still frozen.`,
      started,
    );
  if (started !== undefined) {
    const startedLate = getEntryMs(started) - getEntryMs(uploaded) >= (getEntryMs(timeout) - getEntryMs(started)) / 2;
    return startedLate
      ? joinSentences(
          cite(`${Holder} started on job ${timeout.data.itemId} only ${timeLink(started)}.`, started),
          outcome,
        )
      : andThen(`${Holder} was still working on it.`, started);
  }
  if (received === undefined) return andThen('It had not reached the load balancer yet.', uploaded);
  if (dispatched === undefined) return andThen('It had not been given to a worker yet.', received);
  return andThen(`It was still ${arrived ? 'waiting for' : 'on its way to'} ${run.name(holder)}.`, dispatched);
}

export function explainFailure(failure: Entry<'workFailed'>, run: DistributionHistory): Reason<Distribution> {
  const { dispatched, started = failure } = traceCopy(failure.data, run);
  const isBrokenAt = (atId: number) => run.setting('brokenWorkers', atId).includes(getWorkerNumber(failure.address));
  // Whether a job fails is decided when it starts.
  const changes = run.all('parameterChanged', ({ id }) => isBrokenAt(id) !== isBrokenAt(id - 1));
  const broke = changes.findLast(({ id }) => id < started.id);
  const recovered = changes.find(({ id }) => id > started.id);
  const state = recovered
    ? `was broken ${broke ? `from {${broke.atMicros}} ` : ''}until {${recovered.atMicros}}, and failed`
    : `${broke ? `has been broken since {${broke.atMicros}}` : 'is broken'}, and fails`;
  return {
    kind: 'trouble',
    question: `Why did job ${failure.data.itemId} fail?`,
    sentences: [
      cite(`${run.capitalisedName(failure.address)} ${state} every job.`, broke, failure),
      dispatched?.data.to === failure.address ? explainUndetected(dispatched, 'broken', run) : undefined,
    ],
  };
}

/** Why the dispatcher still sent a job to a worker that is broken, or has crashed. */
function explainUndetected(
  dispatched: Entry<'jobDispatched'>,
  state: 'broken' | 'silent' | 'refusing',
  run: DistributionHistory,
): ExplanationSentence {
  const { id, causeId, data } = dispatched;
  if (data.policy === 'byHand' || hasRule(run, CHOOSE_WORKER) || explainExclusion(data.to, run, id))
    return explainChoice(dispatched, run);
  const because = (reason: string) => cite(`${reason}, so job ${data.itemId} still went there.`, dispatched);
  const test = run.first('breakerTested', (entry) => entry.causeId === causeId && entry.data.itemId === data.itemId);
  if (test !== undefined) return cite(`The circuit breaker let job ${data.itemId} through as a test.`, test);
  if (state !== 'broken' && run.setting('healthCheckMs', id) > 0) return because('Health checks hadn’t noticed yet');
  if (run.setting('breakerFailures', id) > 0) {
    const isBlind = state === 'silent' && run.setting('breakerTimeoutMs', id) === 0;
    return because(`The circuit breaker ${isBlind ? 'has no timeout' : 'wasn’t open yet'}`);
  }
  const failsFast =
    state === 'broken' ? run.setting('failAfterMs', id) < run.setting('processingMs', id) : state === 'refusing';
  if (failsFast && prefersIdleWorkers(data.policy)) return because('A worker that fails fast looks less busy');
  return because(state === 'broken' ? 'The load balancer ignores failures' : 'There were no health checks');
}

/** Explains a job whose connection a crashed process's machine has reset or refused. */
export function explainCrashFailure(
  failure: Entry<'connectionFailed'>,
  run: DistributionHistory,
): Reason<Distribution> {
  const { itemId, worker, reason } = failure.data;
  const crash = run.last(
    'crashed',
    ({ address, id, data }) => address === worker && id < failure.id && data.isProcessOnly === true,
  )!;
  const { dispatched } = traceCopy(failure.data, run);
  const wasSentAfterCrash = dispatched?.data.to === worker && dispatched.id > crash.id;
  const isDone = run.last('effectApplied', isAboutJob(itemId)) !== undefined;
  return {
    kind: 'trouble',
    question: `Why did ${isDone ? 'an attempt at ' : ''}job ${itemId} fail?`,
    sentences: [
      run.explainFault(crash),
      wasSentAfterCrash ? explainUndetected(dispatched, 'refusing', run) : undefined,
      cite(`The connection of job ${itemId} was ${reason}.`, failure),
    ],
  };
}

export function explainLoss(loss: Entry<'jobLost'>, run: DistributionHistory): Reason<Distribution> {
  const { address: holder, data } = loss;
  const { itemId } = data;
  const question = `Why is job ${itemId} lost?`;
  const cause = run.get(loss.causeId);
  const isResult = ({ data: { message } }: Entry<'messageDropped'>) =>
    message.kind === 'result' && message.itemId === itemId;
  const dropped = cause?.kind === 'messageDropped' && !isResult(cause) ? cause : undefined;
  const crash = cause?.kind === 'crashed' ? cause : undefined;
  if (dropped === undefined && crash === undefined) {
    const result = run.last('messageDropped', isResult);
    if (result === undefined) return { kind: 'trouble', question, sentences: [UNKNOWN_CAUSE] };
    const text = `${run.capitalisedName(result.data.from)} did job ${itemId}, but its result never reached the album.`;
    return { kind: 'trouble', question, sentences: [explainDrop(result, run), cite(text, result)] };
  }

  const dispatched = run.last('jobDispatched', isAboutJob(itemId));
  const started = run.last('workStarted', (entry) => entry.address === holder && entry.data.itemId === itemId);
  const fault =
    crash ?? (dropped?.data.reason === 'recipientDown' ? findProcessFault(holder, run, dropped.id) : undefined);
  if (dropped === undefined)
    return {
      kind: 'trouble',
      question,
      sentences: [
        crash && run.explainFault(crash),
        cite(`${run.capitalisedName(holder)} had the only copy of job ${itemId}.`, started ?? dispatched),
      ],
    };
  const isPlanned = dropped.data.isRefused === true;
  const wasSentAfterCrash =
    fault !== undefined && !isPlanned && dispatched?.data.to === holder && dispatched.id > fault.id;
  return {
    kind: 'trouble',
    question,
    sentences: wasSentAfterCrash
      ? [explainDrop(dropped, run), explainUndetected(dispatched, 'silent', run)]
      : explainLostCopy(itemId, dropped, run),
  };
}

/** How many results of its job have arrived, including this one. Its own `times` is too low once retries are switched off. */
export const countResults = (result: Entry<'effectApplied'>, run: DistributionHistory): number =>
  run.all('effectApplied', ({ id, data }) => id <= result.id && data.itemId === result.data.itemId).length;

/** Explains a job that was done twice, because its client sent it again. */
export function explainDuplicate(
  result: Entry<'effectApplied'>,
  run: DistributionHistory,
): Reason<Distribution> | undefined {
  const { itemId } = result.data;
  const times = countResults(result, run);
  const [first, second] = run
    .all('workFinished', isAboutJob(itemId))
    .toSorted((a, b) => getCopyId(a.data) - getCopyId(b.data));
  const retry = first && run.first('retryPlanned', ({ data }) => getCopyId(data) === getCopyId(first.data));
  if (first === undefined || second === undefined || retry === undefined) return undefined;
  const outcome = retry.data.after === 'clientGaveUp' ? 'timed out' : 'got an error';
  return {
    kind: 'trouble',
    question: `Why was job ${itemId} done ${formatTimes(times)}?`,
    sentences: afterFaults(
      findCopyImpediments(first.data, run, retry.id),
      [
        cite(`Job ${itemId} ${outcome}, so its client retried.`, retry),
        cite('A retry doesn’t cancel the earlier attempt, so both finished.', first, second),
      ],
      run,
    ),
  };
}
