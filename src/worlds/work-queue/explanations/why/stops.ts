import { formatMs } from '#common/format/duration.ts';
import { findPendingSignal, findSignal, type Signal } from '#engine/narration/plannedStops.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import { formatJobs, timeLink } from '#engine/narration/wording.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import {
  explainDowntime,
  explainSlowdown,
  NOW,
  type Sentences,
} from '../../../common/explanations/faultExplanations.ts';
import type { WorkQueue } from '../../model/types.ts';
import { ASSUMED_CRASH, isAssumedCrash } from '../importedLog.ts';
import {
  findIgnoredSignal,
  findRunningAttempt,
  getHeldJob,
  getItemId,
  isAboutItem,
  type WorkerProcess,
} from '../runQueries.ts';
import type { Entry, WorkQueueHistory } from './types.ts';

/* Explains planned stops: why a worker was killed, and why it released its jobs. */

/** The moment at which a worker's time was up. */
export type CutOff = Entry<'crashed' | 'jobsReleased'>;

const isKill = (entry: Entry<'crashed'>): boolean => entry.data.stop === 'killed';

const findCutOffSignal = (cutOff: CutOff, run: WorkQueueHistory): Signal | undefined =>
  cutOff.kind === 'crashed' ? findSignal(cutOff, run) : findPendingSignal(cutOff.address, run, cutOff.id);

const findIgnored = (signal: Signal, run: WorkQueueHistory, untilId: number) =>
  run.first('signalIgnored', ({ address, id }) => address === signal.address && id > signal.id && id < untilId);

/** The attempt that a kill or a release ended. */
function findCutOffAttempt(
  { kind, address, id, causeId }: CutOff,
  run: WorkQueueHistory,
): Entry<'workStarted'> | undefined {
  if (kind === 'crashed') return findRunningAttempt(address, run, id);
  const interrupted = run.last('workInterrupted', (entry) => entry.address === address && entry.causeId === causeId);
  return interrupted && findRunningAttempt(address, run, interrupted.id);
}

/** The latest kill or release that ended an attempt at this job. */
export const findCutOff = (itemId: number, run: WorkQueueHistory, beforeId = NOW): CutOff | undefined =>
  run.last(
    ['crashed', 'jobsReleased'],
    (entry) =>
      entry.id < beforeId &&
      (entry.kind !== 'crashed' || isKill(entry)) &&
      findCutOffAttempt(entry, run)?.data.itemId === itemId,
  );

export function explainKill(kill: Entry<'crashed'>, run: WorkQueueHistory): Reason<WorkQueue> | undefined {
  const signal = findSignal(kill, run);
  if (!isKill(kill) || signal === undefined) return undefined;
  return {
    kind: 'trouble',
    question: `Why was ${run.name(kill.address)} killed?`,
    sentences: [run.explainFault(kill), explainOverrun(kill, run), run.explainFault(signal)],
  };
}

export function explainRelease(released: Entry<'jobsReleased'>, run: WorkQueueHistory): Reason<WorkQueue> {
  const { address, data } = released;
  const signal = findCutOffSignal(released, run);
  return {
    kind: 'trouble',
    question: `Why did ${run.name(address)} release ${formatJobs(data.itemIds)}?`,
    sentences: [...explainCutOff(released, run), signal && run.explainFault(signal)],
  };
}

export function explainInterruption({ address, id }: Entry<'workInterrupted'>, run: WorkQueueHistory) {
  const released = run.first('jobsReleased', (entry) => entry.address === address && entry.id > id);
  return released && explainRelease(released, run);
}

/** What ended a worker's hold on a job, and why it had not finished by then. */
export function explainCutOff(cutOff: CutOff, run: WorkQueueHistory, itemId?: number): Sentences {
  if (cutOff.kind === 'crashed') {
    const role = itemId === undefined ? undefined : `which had job ${itemId}`;
    if (isAssumedCrash(run, cutOff.address, getEntryMs(cutOff)))
      return [run.explainFault(cutOff, role), cite(ASSUMED_CRASH)];
    return [run.explainFault(cutOff, role), isKill(cutOff) ? explainOverrun(cutOff, run) : undefined];
  }
  const jobs = formatJobs(itemId === undefined ? cutOff.data.itemIds : [itemId]);
  const isOverrun = findCutOffAttempt(cutOff, run) !== undefined;
  const why = isOverrun ? 'its grace period was nearly over' : 'it had been told to stop';
  return [
    cite(`${run.capitalisedName(cutOff.address)} released ${jobs} ${timeLink(cutOff)}, because ${why}.`, cutOff),
    isOverrun ? explainOverrun(cutOff, run) : undefined,
  ];
}

/** Why the grace period was not enough. */
function explainOverrun(cutOff: CutOff, run: WorkQueueHistory): ExplanationSentence | undefined {
  const signal = findCutOffSignal(cutOff, run);
  if (signal === undefined) return undefined;
  const { address } = cutOff;
  const worker = run.name(address);
  const started = findCutOffAttempt(cutOff, run);
  const isLate = started !== undefined && started.id > signal.id;
  const ignored = findIgnored(signal, run, cutOff.id);
  if (ignored !== undefined) {
    const effect = isLate ? 'it kept fetching jobs' : 'it did not know that it had to stop';
    return cite(`SIGTERM never reached ${worker}, so ${effect}.`, signal, ignored, started);
  }
  const delay =
    explainDowntime(address, run, signal.id, cutOff.id - 1) ?? explainSlowdown(address, run, signal.id, cutOff.id);
  if (delay !== undefined) return delay;
  if (started === undefined) return cite(`${run.capitalisedName(address)} was still waiting for the queue.`, signal);
  const job = getItemId(started);
  if (isLate) {
    const waited = formatMs(getEntryMs(started) - getEntryMs(signal));
    const text = `${run.capitalisedName(address)} still had jobs to do, and began job ${job} only ${waited} after SIGTERM.`;
    return cite(text, signal, started);
  }
  const spentMs = getEntryMs(signal) - getEntryMs(started);
  const workMs = getWorkMs(started, cutOff, run);
  if (workMs === undefined || workMs <= getEntryMs(cutOff) - getEntryMs(started)) {
    const worked = formatMs(getEntryMs(cutOff) - getEntryMs(started));
    return cite(`${run.capitalisedName(address)} had spent ${worked} on job ${job}, and had not finished.`, started);
  }
  const text = `At SIGTERM, job ${job} still needed ${formatMs(workMs - spentMs)}.`;
  return cite(text, started, signal);
}

/** How long the work of an attempt takes. Undefined if more than the job's size decides that. */
export function getWorkMs(started: Entry<'workStarted'>, end: TraceEntry, run: WorkQueueHistory): number | undefined {
  const { address, id, data } = started;
  const isDisturbed = explainDowntime(address, run, id, end.id - 1) ?? explainSlowdown(address, run, id, end.id);
  const mayFailEarly = run.setting('failAfterMs', id) > getEntryMs(end) - getEntryMs(started);
  if (isDisturbed || run.recorded.scenario.start !== undefined || mayFailEarly) return undefined;
  const size = run.last('itemCreated', isAboutItem(data.itemId))?.data.size;
  return size === undefined ? undefined : size * run.setting('processingMs', id);
}

/** Why a worker goes on as if nothing had happened. Undefined unless it has ignored a signal. */
export function explainIgnoredSignal({ address }: WorkerProcess, run: WorkQueueHistory): Reason<WorkQueue> | undefined {
  const ignored = findIgnoredSignal(address, run);
  return (
    ignored && {
      ...explainSignalIgnored(ignored, run),
      kind: 'trouble',
      question: `Why does ${run.name(address)} not stop?`,
    }
  );
}

export function explainSignalIgnored(ignored: Entry<'signalIgnored'>, run: WorkQueueHistory): Reason<WorkQueue> {
  const { address, id } = ignored;
  // A scale-in without a grace period leaves no `terminated` entry.
  const signal = findPendingSignal(address, run, id);
  const until =
    signal?.data.graceMicros === undefined ? 'forever: its grace period has no limit' : 'until it is killed';
  return {
    kind: 'trouble',
    question: `Why did ${run.name(address)} not stop?`,
    sentences: [
      signal === undefined
        ? cite(
            `${run.capitalisedName(address)} was removed from the pool ${timeLink(ignored)}, and sent SIGTERM.`,
            ignored,
          )
        : run.explainFault(signal),
      cite(`The signal never reached its process. Such a worker keeps fetching jobs ${until}.`, ignored),
    ],
  };
}

/** What a worker that has heard the signal still does, and how much time it has. */
export function explainStopping(worker: WorkerProcess, run: WorkQueueHistory): ExplanationSentence | undefined {
  const { address, data, termination } = worker;
  const heard = data?.leaving ? run.last('leaveRequested', (entry) => entry.address === address) : undefined;
  if (heard === undefined) return undefined;
  const rest =
    getHeldJob(worker) === undefined ? 'waits for the last answer from the queue' : 'first finishes what it has';
  const deadlineMicros = termination?.deadlineMicros;
  const left =
    deadlineMicros === undefined ? undefined : formatMs(microsToMs(deadlineMicros - run.recorded.end.nowMicros));
  const limit = left === undefined ? '' : ` Its grace period ends in ${left}.`;
  return cite(`${run.capitalisedName(address)} was told to stop ${timeLink(heard)}, and ${rest}.${limit}`, heard);
}
