import { formatMs } from '#common/format/duration.ts';
import { joinSentences } from '#engine/narration/lostContact.ts';
import { findProcessObstacle } from '#engine/narration/obstacles.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import { formatJobs, timeLink } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import {
  describeSlowdown,
  explainDowntime,
  NOW,
  type Sentences,
} from '../../../common/explanations/faultExplanations.ts';
import { describeFaults, withFaults } from '../../../common/explanations/jobImpediments.ts';
import { DISPATCHER, getCopyId } from '../../model/protocol/index.ts';
import type { Distribution, Entry } from '../../model/types.ts';
import { explainBusyEjections, explainMissingWorkers } from './availability.ts';
import { type CopyTrace, explainLostCopy, traceCopy } from './copies.ts';
import { explainEmptyPool } from './emptyPool.ts';
import { explainStaleCount, findCopyImpediments } from './impediments.ts';
import { explainWait } from './load.ts';
import { explainPending, findPending } from './pods.ts';
import { explainChoice } from './policies.ts';
import { type DistributionHistory, getLoadsBefore, getNowMs, isAboutJob, isVideo, LONG_WAIT_MS } from './queries.ts';
import { explainStopFailure } from './stopFailures.ts';

/** Explains a dispatched job: its wait if that was long, otherwise the choice of its worker. */
export function explainDispatch(entry: Entry<'jobDispatched'>, run: DistributionHistory): Reason<Distribution> {
  const { itemId, to } = entry.data;
  const trace = traceCopy(entry.data, run);
  const { uploaded = entry, received = entry, started, failed, lost } = trace;
  if (failed !== undefined) return explainStopFailure(failed, run);
  if (started === undefined && lost !== undefined)
    return {
      kind: 'neutral',
      question: `What became of job ${itemId}?`,
      sentences: [...explainLostCopy(itemId, lost, run), explainChoice(entry, run)],
    };
  const pending = findPending(entry.data, run);
  if (pending !== undefined) return explainPending(pending, run);
  const endMs = started === undefined ? getNowMs(run) : getEntryMs(started);
  const waitMs = endMs - getEntryMs(uploaded);
  const transitMs = run.setting('submitLinkMs', uploaded.id) + run.setting('linkMs', entry.id);
  const faults = findCopyImpediments(entry.data, run);
  if (started !== undefined && faults.length > 0 && run.first('effectApplied', isAboutJob(itemId)) === undefined)
    return {
      kind: 'neutral',
      question: `Where is job ${itemId}?`,
      sentences: [describeProgress(started, trace.ended, run), describeFaults(faults, run)],
    };
  if (waitMs - transitMs < LONG_WAIT_MS)
    return {
      kind: 'neutral',
      question: `Why did ${run.name(to)} get job ${itemId}?`,
      sentences: [explainChoice(entry, run)],
    };

  const ejections = explainBusyEjections(run, received.id, entry.id);
  const waitedAtDispatcher = getEntryMs(entry) - getEntryMs(uploaded) > endMs - getEntryMs(entry);
  const steps = waitedAtDispatcher
    ? explainLateDispatch(entry, trace, run)
    : [explainChoice(entry, run), explainWaitAtWorker(entry, trace, run)];
  const outage = trace.arrived === undefined ? findProcessObstacle(DISPATCHER, run) : undefined;
  return {
    kind: 'wait',
    question:
      started === undefined ? `Why does job ${itemId} wait?` : `Why did job ${itemId} wait for ${formatMs(waitMs)}?`,
    sentences: explainWait(
      {
        entry: uploaded,
        holder: to,
        faults: [...faults, outage],
        causes: [ejections],
        otherwise: steps.slice(0, -1),
        outcome: steps.at(-1),
      },
      run,
    ),
  };
}

function describeProgress(
  started: Entry<'workStarted'>,
  ended: CopyTrace['ended'],
  run: DistributionHistory,
): ExplanationSentence {
  const [worker, { itemId }] = [run.capitalisedName(started.address), started.data];
  if (ended !== undefined)
    return cite(`${worker} finished it ${timeLink(ended)}, but the album has no result of it yet.`, ended);
  return findProcessObstacle(started.address, run)
    ? cite(`${worker} started on job ${itemId} ${timeLink(started)}.`, started)
    : cite(`${worker} has worked on job ${itemId} since {${started.atMicros}}.`, started);
}

/** The last sentence is the outcome. */
function explainLateDispatch(entry: Entry<'jobDispatched'>, trace: CopyTrace, run: DistributionHistory): Sentences {
  const { uploaded = entry, received = entry } = trace;
  const pause = explainDowntime(DISPATCHER, run, uploaded.id, entry.id);
  const { itemId, to, policy } = entry.data;
  if (policy === 'byHand') return [pause, explainChoice(entry, run)];
  const heldBack = run.first('jobHeldBack', ({ data }) => getCopyId(data) === getCopyId(entry.data));
  const dispatch = cite(`Job ${itemId} went to ${run.name(to)} ${timeLink(entry)}.`, entry);
  if (pause !== undefined || heldBack !== undefined || received.atMicros === entry.atMicros) return [pause, dispatch];
  const emptyPool = explainEmptyPool(itemId, received, run);
  if (emptyPool !== undefined) return [joinSentences(...emptyPool)];
  return [...explainMissingWorkers(run, received.id), cite(`No worker was free until {${entry.atMicros}}.`, entry)];
}

function explainWaitAtWorker(
  entry: Entry<'jobDispatched'>,
  { arrived, holder, started }: CopyTrace,
  run: DistributionHistory,
): ExplanationSentence | undefined {
  if (arrived === undefined) return cite(`Job ${entry.data.itemId} is still on its way to ${run.name(holder)}.`, entry);
  if (started === undefined) {
    const { working, waiting = [] } = getLoadsBefore(NOW, run).find(({ worker }) => worker === holder) ?? {};
    const queuedAhead = waiting.slice(0, Math.max(0, waiting.lastIndexOf(entry.data.itemId)));
    return explainJobsAhead(holder, working === undefined ? queuedAhead : [working.data.itemId, ...queuedAhead], run);
  }
  const ahead = [...run.all('workFinished'), ...run.all('workFailed')]
    .filter(({ address, id }) => address === holder && id > entry.id && id < started.id)
    .map(({ data }) => data.itemId);
  return explainJobsAhead(holder, ahead, run, entry.id, started.id);
}

/** Explains what a worker has to do before a job, or had to do in the given period. */
export function explainJobsAhead(
  worker: Address,
  itemIds: readonly number[],
  run: DistributionHistory,
  fromId = NOW,
  toId = NOW,
): ExplanationSentence | undefined {
  const pause = explainDowntime(worker, run, fromId, toId);
  // A node starts each pod as it arrives.
  if (pause !== undefined || itemIds.length === 0 || run.setting('nodeCpus') > 0) return pause;
  const starts = run.all(
    'workStarted',
    ({ address, id, data }) => address === worker && id < toId && itemIds.includes(data.itemId),
  );
  const backlog = `${run.capitalisedName(worker)} ${toId === NOW ? 'has' : 'had'} to do ${formatJobs(itemIds)} first`;
  const slowdown = describeSlowdown(worker, run, fromId, toId);
  if (slowdown !== undefined) return cite(`${backlog}, and ${slowdown.clause}.`, slowdown.start, ...starts);
  const video = starts.find((start) => isVideo(start, run));
  if (video === undefined) return cite(`${backlog}.`, ...starts);
  return cite(
    `${backlog}${new Set(itemIds).size === 1 ? ', a video' : `, and job ${video.data.itemId} is a video`}.`,
    ...starts,
  );
}

export function explainSteal(entry: Entry<'jobStolen'>, run: DistributionHistory): Reason<Distribution> {
  const { address: thief, data } = entry;
  const handover = run.getCausalChain(entry).find(({ kind }) => kind === 'messageSent') ?? entry;
  const working = getLoadsBefore(handover.id, run).find(({ worker }) => worker === data.from)?.working;
  const job = working && `job ${working.data.itemId}${isVideo(working, run) ? ', a video' : ''}`;
  return {
    kind: 'neutral',
    question: `Why did ${run.name(thief)} take job ${data.itemId} from ${run.name(data.from)}?`,
    sentences: withFaults(
      [
        cite(`${run.capitalisedName(thief)} was idle, so it asked for work.`, entry),
        working && cite(`${run.capitalisedName(data.from)} was busy with ${job}, and shared its queue.`, working),
      ],
      findCopyImpediments(data, run),
      run,
    ),
  };
}

/** Explains a job that has no worker yet. */
export function explainUndispatched(
  upload: Entry<'itemCreated' | 'jobRetried'>,
  run: DistributionHistory,
): Reason<Distribution> {
  const pending = findPending(upload.data, run);
  if (pending !== undefined && traceCopy(upload.data, run).lost === undefined && !findProcessObstacle(DISPATCHER, run))
    return explainPending(pending, run);
  const faults = findCopyImpediments(upload.data, run);
  const reason = explainUndispatchedPlace(upload, run);
  if (reason !== undefined) return { ...reason, sentences: withFaults(reason.sentences, faults, run) };
  const { received } = traceCopy(upload.data, run);
  const ejections = explainBusyEjections(run, NOW);
  const causes = [explainStaleCount(run, NOW), ejections];
  const otherwise = ejections ? [] : explainMissingWorkers(run, NOW);
  return {
    kind: 'wait',
    question: `Why does job ${upload.data.itemId} wait?`,
    sentences: explainWait({ faults, causes, otherwise, outcome: cite('No worker is free.', received) }, run),
  };
}

/** Undefined if the job waits for a free worker. */
function explainUndispatchedPlace(
  upload: Entry<'itemCreated' | 'jobRetried'>,
  run: DistributionHistory,
): Reason<Distribution> | undefined {
  const { itemId } = upload.data;
  const { received, lost } = traceCopy(upload.data, run);
  const obstacle = findProcessObstacle(DISPATCHER, run);
  if (lost !== undefined)
    return { kind: 'neutral', question: `Where is job ${itemId}?`, sentences: explainLostCopy(itemId, lost, run) };
  if (received === undefined)
    return {
      kind: 'neutral',
      question: `Where is job ${itemId}?`,
      sentences: [cite(`It is on its way to the load balancer, since {${upload.atMicros}}.`, upload), obstacle],
    };
  const question = `Why does job ${itemId} wait?`;
  if (obstacle !== undefined) return { kind: 'wait', question, sentences: [obstacle] };
  if (run.setting('dispatchPolicy') === 'byHand' && run.setting('nodeCpus') === 0)
    return { kind: 'wait', question, sentences: [cite('It has no worker yet: you pick one.', received)] };
  // Once other jobs get a worker, this one waits for them, and no longer for the start.
  if (run.first('jobDispatched', ({ id }) => id > received.id) !== undefined) return undefined;
  const emptyPool = explainEmptyPool(itemId, received, run);
  return (
    emptyPool && {
      kind: 'wait',
      question,
      sentences: [joinSentences(...emptyPool), ...explainMissingWorkers(run, NOW)],
    }
  );
}
