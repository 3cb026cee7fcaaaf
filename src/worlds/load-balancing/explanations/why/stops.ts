import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { findProcessFault } from '#engine/narration/activeFaults.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import { formatProcesses, timeLink } from '#engine/narration/wording.ts';
import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { NOW } from '../../../common/explanations/faultExplanations.ts';
import { getWorkerNumber } from '../../model/protocol/addresses.ts';
import { DISPATCHER } from '../../model/protocol/index.ts';
import type { Distribution, Entry } from '../../model/types.ts';
import { getWorkerLoads } from '../../model/workerLoads.ts';
import { type DistributionHistory, formatUnfinished, getRunPlatform } from './queries.ts';

/* Planned stops: who began one, how far it has got, and why a scale-in picked this worker. */

/** A stop begins with SIGTERM, or with the change that made the worker surplus. */
export type WorkerStop = { readonly worker: Address; readonly start: Entry<'terminated' | 'parameterChanged'> };

/** The planned stop that has begun since the worker last started. */
export function findStop(worker: Address, run: DistributionHistory, atId = NOW): WorkerStop | undefined {
  const bootId = run.last(['started', 'restarted'], ({ address, id }) => address === worker && id <= atId)?.id ?? NOW;
  const start = run.first(['terminated', 'parameterChanged'], ({ kind, id, address, data }) => {
    if (id < bootId || id > atId) return false;
    return kind === 'terminated' ? address === worker : data.name === 'workers' && data.value < getWorkerNumber(worker);
  });
  return start && { worker, start };
}

/** When a stopping worker entered a state of its statechart, if it has by then. */
export const findState = (
  { worker, start }: WorkerStop,
  state: 'preStop' | 'leaving' | 'refusing',
  run: DistributionHistory,
  atId = NOW,
) =>
  run.first(
    'stateEntered',
    ({ address, id, data }) => address === worker && id > start.id && id <= atId && data.state === state,
  );

export const findDeregistration = ({ worker, start }: WorkerStop, run: DistributionHistory, atId = NOW) =>
  run.first('workerDeregistered', ({ id, data }) => data.worker === worker && id > start.id && id <= atId);

/** The length of its preStop hook; 0 if it has begun none. */
export function getPreStopMs(stop: WorkerStop, run: DistributionHistory, atId = NOW): number {
  const began = findState(stop, 'preStop', run, atId);
  return began === undefined ? 0 : run.setting('preStopMs', began.id);
}

/** "Worker 1 was told to stop at 3 s for the deploy", without a full stop. */
export function formatStart({ worker, start }: WorkerStop, run: DistributionHistory): string {
  const told = `${run.capitalisedName(worker)} was told to stop ${timeLink(start)}`;
  if (start.kind === 'terminated' && start.data.reason === 'unhealthy') return `${told} after failed health checks`;
  if (start.kind === 'terminated') return start.data.reason === 'deploy' ? `${told} for the deploy` : told;
  return `${told} ${start.address === DISPATCHER ? 'by the autoscaler' : 'for a scale-in'}`;
}

/** The start of a stop, and how long the worker went on accepting jobs. */
export function explainStart(stop: WorkerStop, run: DistributionHistory, atId = NOW): ExplanationSentence {
  const { start } = stop;
  const closed = findState(stop, 'leaving', run, atId);
  if (closed === undefined) return cite(`${formatStart(stop, run)}.`, start);
  const delayMs = getEntryMs(closed) - getEntryMs(start);
  const when = delayMs === 0 ? 'immediately' : `${formatMs(delayMs)} later`;
  const wait = getPreStopMs(stop, run, atId) > 0 ? ', after its preStop hook' : '';
  return cite(`${formatStart(stop, run)}, and stopped accepting jobs ${when}${wait}.`, start, closed);
}

/** The loads just before an entry, including that of a worker that is surplus by then. */
export const getLoadsWith = (worker: Address, entryId: number, run: DistributionHistory) =>
  getWorkerLoads(run, ({ id }) => id < entryId, getWorkerNumber(worker));

function describeScaleInRule(change: Entry<'parameterChanged'>, run: DistributionHistory): string {
  // Protection and the minimum bind the autoscaler, but not somebody who sets the number of workers.
  const isByAutoscaler = change.address === DISPATCHER;
  if (isByAutoscaler && run.setting('workers', change.id) === 0)
    return 'With a minimum of zero, an idle app keeps no worker';
  if (isByAutoscaler && run.setting('scaleInProtection', change.id))
    return 'Scale-in protection covers a worker only while it has a job';
  return getRunPlatform(run).scaleInOrder === 'highestNumber'
    ? 'A scale-in removes the workers with the highest numbers, busy or not'
    : 'A scale-in doesn’t check whether a worker is busy';
}

/** Why a scale-in picked this worker. Undefined for other stops. */
export const explainSurplus = ({ start }: WorkerStop, run: DistributionHistory): ExplanationSentence | undefined =>
  start.kind === 'terminated' ? undefined : cite(`${describeScaleInRule(start, run)}.`, start);

export function describeScaling(scaled: Entry<'scaled'>): ExplanationSentence {
  const { from, to, unfinished } = scaled.data;
  return cite(
    `It counted ${formatUnfinished(unfinished)} ${timeLink(scaled)}, and went from ${formatCounted(from, 'worker')} to ${to}.`,
    scaled,
  );
}

export function explainScaleIn(scaled: Entry<'scaled'>, run: DistributionHistory): Reason<Distribution> | undefined {
  const { from, to } = scaled.data;
  const start = run.first('parameterChanged', ({ id }) => id > scaled.id);
  if (to >= from || start === undefined) return undefined;
  const last = createAddress('worker', from);
  const removed = getLoadsWith(last, start.id, run).slice(to);
  const names = formatProcesses(
    removed.map((load) => load.worker),
    run.name,
  );
  return {
    kind: 'neutral',
    question: `Why did the autoscaler remove ${names}?`,
    sentences: [describeScaling(scaled), explainSurplus({ worker: last, start }, run)],
  };
}

/** Answers a question about the signal, or about the clean exit that follows it. */
export function explainStopEntry(
  entry: Entry<'terminated' | 'crashed'>,
  run: DistributionHistory,
): Reason<Distribution> | undefined {
  const stop = findStop(entry.address, run, entry.id);
  if (stop === undefined) return undefined;
  const name = run.name(stop.worker);
  if (entry.kind === 'crashed')
    return {
      kind: 'neutral',
      question: `Why did ${name} stop?`,
      sentences: [explainStart(stop, run, entry.id), cite(`It had no job left ${timeLink(entry)}, and exited.`, entry)],
    };
  const deploy = entry.data.reason === 'deploy' ? run.last('deployStarted', ({ id }) => id < entry.id) : undefined;
  return {
    kind: 'neutral',
    question: `Why was ${name} told to stop?`,
    sentences: [
      deploy && run.explainFault(deploy),
      run.explainFault(entry),
      deploy ? cite('A deploy stops and restarts one worker after another.') : explainSurplus(stop, run),
    ],
  };
}

/** Undefined unless the worker has been told to stop, and still runs. */
export function explainStopping(worker: Address, run: DistributionHistory): Reason<Distribution> | undefined {
  const process = run.recorded.end.process(worker);
  const stop = process && findStop(worker, run);
  if (process === undefined || stop === undefined) return undefined;
  const { working } = getLoadsWith(worker, NOW, run)[getWorkerNumber(worker) - 1]!;
  const next =
    process.state === 'preStop'
      ? `It keeps taking jobs during its preStop hook of ${formatExactMs(getPreStopMs(stop, run))}.`
      : working === undefined
        ? 'It waits a moment for jobs that may be on their way, and then stops.'
        : `It stops when it has no job left, and is still working on job ${working.data.itemId}.`;
  const deadlineMicros = process.termination?.deadlineMicros;
  const leftMs = deadlineMicros === undefined ? undefined : (deadlineMicros - run.recorded.end.nowMicros) / 1_000;
  const deadline = leftMs === undefined ? '' : ` Its grace period ends in ${formatMs(leftMs)}.`;
  return {
    kind: 'neutral',
    question: `Why is ${run.name(worker)} stopping?`,
    sentences: [
      cite(`${formatStart(stop, run)}.`, stop.start),
      cite(`${next}${deadline}`, working),
      explainSurplus(stop, run) ?? explainRouting(stop, run),
    ],
  };
}

/** Undefined while the dispatcher is down, and so knows nothing. */
function explainRouting(stop: WorkerStop, run: DistributionHistory): ExplanationSentence | undefined {
  const learned = findDeregistration(stop, run);
  const [known, unknown] =
    getRunPlatform(run).routing === 'dns'
      ? ['dropped its cached address', 'still has its address in the DNS cache']
      : ['learned of the stop', 'doesn’t know of the stop yet'];
  if (learned !== undefined) return cite(`The load balancer ${known} ${timeLink(learned)}.`, learned);
  return findProcessFault(DISPATCHER, run)?.kind === 'crashed' ? undefined : cite(`The load balancer ${unknown}.`);
}
