import { capitalize } from '#common/utils/text.ts';
import { findNetworkObstacle, findObstacle, findProcessObstacle } from '#engine/narration/obstacles.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { formatProcesses, timeLink } from '#engine/narration/wording.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { explainSlowdown, NOW, type Sentences } from '../../../common/explanations/faultExplanations.ts';
import { explainUndelivered } from '../../../common/explanations/jobImpediments.ts';
import { BROKER, DEPENDENCY, RESULT_STORE } from '../../../common/model/addresses.ts';
import { findAttemptStart, getHeldJob, getWorkers, type WorkerProcess } from '../runQueries.ts';
import { explainNoToken } from './limits.ts';
import type { WorkQueueHistory } from './types.ts';

/** The process whose reply a worker waits for, by the worker's state. */
export const AWAITED_BY_STATE: { readonly [state: string]: Address } = {
  'working.deleting': BROKER,
  'working.calling': DEPENDENCY,
  'working.storing': RESULT_STORE,
};

/** Explains what a worker is doing with its current job. */
export function explainHeldJob({ address, state }: WorkerProcess, itemId: number, run: WorkQueueHistory): Sentences {
  const awaited = AWAITED_BY_STATE[state];
  // With at-most-once delivery the attempt starts only after the ack.
  const started = awaited === BROKER ? undefined : findAttemptStart(address, itemId, run);
  const name = run.capitalisedName(address);
  const pause = findProcessObstacle(address, run);
  if (pause !== undefined)
    return [pause, started && cite(`${name} began job ${itemId} ${timeLink(started)}.`, started)];
  if (awaited !== undefined) {
    const obstacle = findObstacle(address, awaited, run);
    const request = run.last('messageSent', (entry) => entry.address === address && entry.data.to === awaited);
    return [
      cite(`${name} has job ${itemId}, and waits for an answer from ${run.name(awaited)}.`, started),
      obstacle ?? (request && explainUndelivered(request, run, NOW)),
    ];
  }
  return [
    started && cite(`${name} has worked on job ${itemId} since {${started.atMicros}}.`, started),
    explainSlowdown(address, run, NOW),
  ];
}

/** Explains why no worker takes the jobs that are ready. */
export function explainNoFreeWorker(waitingIds: readonly number[], run: WorkQueueHistory): Sentences {
  const workers = getWorkers(run);
  if (workers.length === 0) return [cite('There are no workers.')];
  if (run.setting('asRecorded')) return [cite('This run replays a log, so a job waits until the log delivered it.')];
  const inactive = workers.filter(({ status }) => status !== 'up');
  const busy = workers.filter((worker) => worker.status === 'up' && getHeldJob(worker) !== undefined);
  const cutOff = workers.filter(
    (worker) => worker.status === 'up' && !busy.includes(worker) && findNetworkObstacle(worker.address, BROKER, run),
  );
  const unavailable = [...inactive, ...cutOff].map(({ address }) => address);
  const faults = unavailable
    .flatMap((address) => findObstacle(BROKER, address, run) ?? [])
    .sort((a, b) => (a.evidence[0]?.id ?? 0) - (b.evidence[0]?.id ?? 0));
  const summary = `${capitalize(formatProcesses(unavailable, run.name))} can’t get jobs.`;
  const hasIdleWorker = busy.length + unavailable.length < workers.length;
  const isAnyAsking = (getProcess(run.recorded.end, BROKER)?.data?.waiters.length ?? 0) > 0;
  return [
    explainNoToken(run),
    explainBusyWorkers(busy, workers.length, waitingIds, run),
    unavailable.length > 1 ? cite(summary, ...faults.flatMap(({ evidence }) => evidence)) : undefined,
    faults.at(-1),
    hasIdleWorker && !isAnyAsking ? cite('The queue has no request for a job from a free worker.') : undefined,
  ];
}

function explainBusyWorkers(
  busy: readonly WorkerProcess[],
  total: number,
  waitingIds: readonly number[],
  run: WorkQueueHistory,
): ExplanationSentence | undefined {
  const jobs = busy.flatMap((worker) => {
    const itemId = getHeldJob(worker)?.item.id;
    return itemId === undefined ? [] : [{ address: worker.address, itemId }];
  });
  const [first] = jobs;
  if (first === undefined) return undefined;
  const starts = jobs.map(({ address, itemId }) => findAttemptStart(address, itemId, run));
  if (jobs.length === 1) {
    const copy = waitingIds.includes(first.itemId) ? 'another copy of ' : '';
    return cite(`${run.capitalisedName(first.address)} is busy with ${copy}job ${first.itemId}.`, ...starts);
  }
  const all = total === 2 ? 'Both workers' : `All ${total} workers`;
  return cite(`${jobs.length === total ? all : `${jobs.length} of ${total} workers`} are busy.`, ...starts);
}
