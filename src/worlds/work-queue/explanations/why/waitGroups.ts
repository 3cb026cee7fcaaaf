import { formatExactMs } from '../../../../format/duration.ts';
import { formatCounted } from '../../../../format/format.ts';
import {
  type Backlog,
  describeWaits,
  findLostMessageWait,
  findSlowWait,
  findStoppedWait,
  findUnreachableWait,
  IN_PROGRESS,
  inState,
  type Mechanism,
  type MeterQuestion,
  type Wait,
  waitsFor,
} from '../../../../narration/waits.ts';
import type { Micros, TraceEntry } from '../../../../simulation/kernel/types.ts';
import {
  findCallWait,
  findStoppedWorker,
  findUploadWait,
  toBusyWorker,
  toUnfinishedJobs,
} from '../../../shared/explanations/jobWaits.ts';
import { BROKER } from '../../../shared/model/addresses.ts';
import { type WorkQueueTotals, workQueueTotals } from '../../model/metrics/totals.ts';
import { formatReason } from '../../model/protocol/formatReason.ts';
import type { QueueMessage } from '../../model/protocol/index.ts';
import { getCarriedItem } from '../../model/protocol/messages.ts';
import { findBlocker, getHeldJob, getQueue, getWorkers, type WorkerProcess } from '../runQueries.ts';
import { explainNoToken } from './limits.ts';
import type { WorkQueueHistory } from './types.ts';
import { AWAITED_BY_STATE } from './workers.ts';

const HANGING_CALL = 'A call without an answer doesn’t fail at once: it holds its worker until it times out.';

export function getBacklog(run: WorkQueueHistory, { sinceMicros }: MeterQuestion): Backlog {
  const { open } = run.recorded.fold<WorkQueueTotals>(workQueueTotals.id).tracker;
  const openIds = [...open].flatMap(([id, { endedMicros }]) => (endedMicros === undefined ? id : []));
  const messages = new Map([...getQueue(run).messages.values()].map((message) => [message.item.id, message]));
  const workers = getWorkers(run);
  const freeWorker = waitsFor('freeWorker', 'a free worker', () => [
    ...explainWorkers(run, sinceMicros),
    describeCopies(run, openIds),
  ]);
  const inProgress = { ...IN_PROGRESS, explain: () => [describeFailures(run, sinceMicros)] };

  return toUnfinishedJobs(openIds, run, (id) => {
    const holders = workers.filter((worker) => getHeldJob(worker)?.item.id === id);
    const running = holders.find(({ status }) => status === 'up');
    if (running) return findHangingCall(running, run) ?? findSlowWait(running.address, run) ?? inProgress;
    if (workers.some(({ status, data }) => status === 'up' && data?.fetched.some(({ item }) => item.id === id)))
      return freeWorker;
    const message = messages.get(id);
    if (message === undefined)
      return (holders[0] && findStoppedWait(holders[0].address, run)) ?? findUploadWait(id, BROKER, run) ?? inProgress;
    const stopped = findStoppedWait(BROKER, run);
    if (stopped) return stopped;
    if (message.state === 'inFlight') return findVisibilityWait(message, run) ?? inProgress;
    if (message.state === 'delayed') return waitsFor('retry', 'a retry’s backoff', inProgress.explain);
    if (findBlocker(message, run)) return waitsFor('blocked', 'an earlier job of the same FIFO group');
    const rateLimit = explainNoToken(run);
    return rateLimit ? waitsFor('blocked', 'the queue’s rate limit', () => [rateLimit]) : freeWorker;
  });
}

function findHangingCall({ address, state }: WorkerProcess, run: WorkQueueHistory): Wait | undefined {
  const callee = AWAITED_BY_STATE[state];
  if (callee === undefined) return undefined;
  if (findCallWait(address, callee, run) === undefined) return findSlowWait(callee, run);
  return inState('hangingCall', `stuck in a call to ${run.name(callee)}`, () => [HANGING_CALL]);
}

/** For a hidden job that no running worker has. Undefined while its delivery, or a report about it, is on the way. */
function findVisibilityWait({ item, holder }: QueueMessage, run: WorkQueueHistory): Wait | undefined {
  const isOnItsWay = run.recorded.end.inFlight().some(({ message, held }) => {
    const itemId = 'itemId' in message ? message.itemId : getCarriedItem(message)?.id;
    return !held && itemId === item.id;
  });
  if (isOnItsWay) return undefined;
  const timeoutMs = run.setting('visibilityTimeoutMs');
  return waitsFor('visibilityTimeout', 'the visibility timeout', () => [
    `The queue sent job ${item.id} to ${run.name(holder)}, and has no report of its end.`,
    timeoutMs > 0 ? `It hides such a job for ${formatExactMs(timeoutMs)} before it delivers it again.` : undefined,
  ]);
}

/** The picture's queue counts messages, which can be more than the unfinished jobs. */
function describeCopies(run: WorkQueueHistory, openIds: readonly number[]): string | undefined {
  const uncounted = new Set(openIds);
  const count = [...getQueue(run).messages.values()].filter(
    ({ item, state }) => !uncounted.delete(item.id) && state === 'ready',
  ).length;
  return count > 0
    ? `The queue also holds ${formatCounted(count, 'extra copy of a job', 'extra copies of jobs')}.`
    : undefined;
}

function explainWorkers(run: WorkQueueHistory, sinceMicros: Micros): ReturnType<Mechanism> {
  const states = getWorkers(run).map((worker) => {
    const { address } = worker;
    const trouble = getHeldJob(worker)
      ? findHangingCall(worker, run)
      : (findUnreachableWait(address, BROKER, run) ?? findLostMessageWait(address, BROKER, run));
    const normal = getHeldJob(worker) ? toBusyWorker(address, run) : inState('inProgress', 'fetching the next job');
    return findStoppedWorker(address, run) ?? trouble ?? normal;
  });
  const stall =
    states.find(({ reason }) => reason === 'hangingCall') ?? states.find(({ explain }) => explain !== undefined);
  return [describeWaits('worker', states), ...(stall?.explain?.() ?? [describeFailures(run, sinceMicros)])];
}

function describeFailures(run: WorkQueueHistory, sinceMicros: Micros): string | undefined {
  const isRecent = ({ atMicros }: TraceEntry) => atMicros > sinceMicros;
  const failures = run.all('workFailed', isRecent);
  if (failures.length === 0) return undefined;
  const attemptCount = failures.length + run.all('workFinished', isRecent).length;
  const reasons = new Set(failures.map(({ data }) => formatReason(data.reason)));
  const reason = reasons.size === 1 ? `: ${[...reasons][0]}` : '';
  if (attemptCount === 1) return `The last attempt failed${reason}.`;
  if (attemptCount === failures.length) return `The last ${attemptCount} attempts failed${reason}.`;
  return `${failures.length} of the last ${formatCounted(attemptCount, 'attempt')} failed${reason}.`;
}
