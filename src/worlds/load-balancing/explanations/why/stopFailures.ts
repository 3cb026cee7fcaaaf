import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import { formatJobs } from '#engine/narration/wording.ts';
import {
  explainDowntime,
  explainSlowdown,
  NOW,
  UNKNOWN_CAUSE,
} from '../../../common/explanations/faultExplanations.ts';
import { getWorkerNumber } from '../../model/protocol/addresses.ts';
import { DISPATCHER } from '../../model/protocol/index.ts';
import type { AnyEntry, Distribution, Entry } from '../../model/types.ts';
import { traceCopy } from './copies.ts';
import { type DistributionHistory, getRunPlatform, isAboutJob } from './queries.ts';
import { explainRestartFailure } from './restarts.ts';
import {
  explainStart,
  explainSurplus,
  findState,
  findStop,
  formatStart,
  getLoadsWith,
  getPreStopMs,
  type WorkerStop,
} from './stops.ts';

/* What goes wrong in a planned stop: a job arrives too late, or the grace period ends too early. */

export function explainStopFailure(failure: Entry<'connectionFailed'>, run: DistributionHistory): Reason<Distribution> {
  const { itemId, worker, reason } = failure.data;
  // With retries, the job may be done although this attempt failed.
  const isDone = run.last('effectApplied', isAboutJob(itemId)) !== undefined;
  const question = `Why did ${isDone ? 'an attempt at ' : ''}job ${itemId} fail?`;
  if (failure.data.isUnhealthy) return explainRestartFailure(failure, question, run);
  // A paused dispatcher notes the failure later than it happened.
  const notice = run.get(failure.causeId);
  const event = (reason === 'refusing' ? undefined : notice && run.get(notice.causeId)) ?? failure;
  const stop = findStop(worker, run, event.id);
  if (stop === undefined) return { kind: 'trouble', question, sentences: [UNKNOWN_CAUSE] };
  const down = run.last('crashed', ({ address, id }) => address === worker && id > stop.start.id && id <= event.id);
  const { dispatched } = traceCopy(failure.data, run);
  const route = explainRoute(failure, dispatched, stop, run, event.id);
  if (down?.data.stop === 'killed') {
    const hadJob = event === down || event.causeId === down.id;
    const sentence = explainOverrun(down, stop, run);
    return {
      kind: 'trouble',
      question,
      sentences: hadJob
        ? [explainSurplus(stop, run), sentence, run.explainFault(down, `which had job ${itemId}`)]
        : [sentence, run.explainFault(down), route],
    };
  }
  const hasCrashed = down !== undefined && down.data.stop === undefined;
  return {
    kind: 'trouble',
    question,
    sentences: [
      hasCrashed ? run.explainFault(down) : explainStart(stop, run, event.id),
      route,
      dispatched && explainDowntime(DISPATCHER, run, stop.start.id, dispatched.id),
    ],
  };
}

/** Why a job still went to a stopping worker. */
function explainRoute(
  { data: { itemId } }: Entry<'connectionFailed'>,
  dispatched: Entry<'jobDispatched'> | undefined,
  stop: WorkerStop,
  run: DistributionHistory,
  atId: number,
): ExplanationSentence {
  const closedId = findState(stop, 'leaving', run, atId)?.id ?? NOW;
  const downId = run.first('crashed', ({ address, id }) => address === stop.worker && id > stop.start.id)?.id ?? NOW;
  if (dispatched?.data.to !== stop.worker || dispatched.id < Math.min(closedId, downId))
    return cite(`Job ${itemId} was already on its way there, and arrived too late.`, dispatched);
  const delayMs = run.setting('routingDelayMs', stop.start.id);
  const isWithinDelay = delayMs > 0 && getEntryMs(dispatched) - getEntryMs(stop.start) <= delayMs;
  const delay =
    getRunPlatform(run).routing === 'dns' ? 'keeps an address in its DNS cache for' : 'learns of a stop only after';
  const knowledge = isWithinDelay ? `${delay} ${formatMs(delayMs)}` : 'had not learned of the stop';
  return cite(`The load balancer ${knowledge}, so it still sent job ${itemId} there.`, dispatched);
}

export function explainKill(kill: Entry<'crashed'>, run: DistributionHistory): Reason<Distribution> | undefined {
  const stop = findStop(kill.address, run, kill.id);
  if (stop === undefined) return undefined;
  const sentence = explainOverrun(kill, stop, run);
  return {
    kind: 'trouble',
    question: `Why was ${run.name(kill.address)} killed?`,
    sentences: [explainSurplus(stop, run), sentence, run.explainFault(kill)],
  };
}

/** What the grace period was too short for. */
function explainOverrun(kill: Entry<'crashed'>, stop: WorkerStop, run: DistributionHistory): ExplanationSentence {
  const { worker, start } = stop;
  const { working, waiting } = getLoadsWith(worker, kill.id, run)[getWorkerNumber(worker) - 1]!;
  const getWorkMs = (itemId: number, at: AnyEntry) =>
    run.setting('brokenWorkers', at.id).includes(getWorkerNumber(worker))
      ? run.setting('failAfterMs', at.id)
      : run.setting('processingMs', at.id) * (run.last('itemCreated', isAboutJob(itemId))?.data.size ?? 1);
  const freeMs = working ? getEntryMs(working) + getWorkMs(working.data.itemId, working) : getEntryMs(kill);
  const doneMs = waiting.reduce((ms, itemId) => ms + getWorkMs(itemId, kill), freeMs);
  const preStopMs = getPreStopMs(stop, run, kill.id);
  const neededMs = Math.max(preStopMs, doneMs - getEntryMs(start));
  const withSentence = (rest: string, fault?: ExplanationSentence) =>
    cite(`${formatStart(stop, run)}${rest}`, start, working, ...(fault?.evidence ?? []));

  const sinceId = Math.min(start.id, working?.id ?? NOW);
  const fault = explainDowntime(worker, run, sinceId, kill.id - 1) ?? explainSlowdown(worker, run, sinceId, kill.id);
  if (fault !== undefined) return withSentence(`. ${fault.text}`, fault);
  const wait = `its preStop hook of ${formatExactMs(preStopMs)}`;
  if (preStopMs >= getEntryMs(kill) - getEntryMs(start)) return withSentence(`, and ${wait} used up the grace period.`);
  if (working === undefined) return withSentence(', and still waited for jobs that might be on their way.');
  const work = `to finish ${formatJobs([working.data.itemId, ...waiting])}`;
  const sum = `: ${formatExactMs(preStopMs)} of preStop hook, then ${formatMs(neededMs - preStopMs)} ${work}`;
  return withSentence(`, and needed ${formatMs(neededMs)}${preStopMs === 0 ? ` ${work}` : sum}.`);
}
