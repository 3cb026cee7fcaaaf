import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { findObstacle } from '#engine/narration/obstacles.ts';
import {
  type Backlog,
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
} from '#engine/narration/waits.ts';
import type { Address, Micros, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { explainSlowdown, NOW } from '../../../common/explanations/faultExplanations.ts';
import { findRaisedLoss } from '../../../common/explanations/jobImpediments.ts';
import {
  explainTroubles,
  findCallWait,
  findSlowWorker,
  findStoppedWorker,
  findUploadWait,
  toUnfinishedJobs,
} from '../../../common/explanations/jobWaits.ts';
import { BROKER, DEPENDENCY } from '../../../common/model/addresses.ts';
import { type WorkQueueTotals, workQueueTotals } from '../../model/metrics/totals.ts';
import type { QueueMessage } from '../../model/protocol/index.ts';
import { getCarriedItem } from '../../model/protocol/messages.ts';
import { getCallTimeoutMs } from '../../model/protocol/timers.ts';
import { findBlocker, getHeldJob, getQueue, getWorkers, isAboutItem, type WorkerProcess } from '../runQueries.ts';
import { describeOverload, findCurrentOverload } from './backlog.ts';
import { explainFailureCause } from './failures.ts';
import { explainNoToken } from './limits.ts';
import type { WorkQueueHistory } from './types.ts';
import { AWAITED_BY_STATE } from './workers.ts';

/** If a smaller share of the attempts fails, that is not why jobs wait. */
const MIN_FAILED_SHARE = 0.25;

export function getBacklog(run: WorkQueueHistory, { sinceMicros }: MeterQuestion): Backlog {
  const { open } = run.recorded.fold<WorkQueueTotals>(workQueueTotals.id).tracker;
  const openIds = [...open].flatMap(([id, { endedMicros }]) => (endedMicros === undefined ? id : []));
  const messages = new Map([...getQueue(run).messages.values()].map((message) => [message.item.id, message]));
  const workers = getWorkers(run);
  const freeWorker = waitsFor('freeWorker', 'a free worker', () => explainWorkers(run, sinceMicros));
  const inProgress = { ...IN_PROGRESS, explain: () => explainFailures(run, sinceMicros) };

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
    if (message.state === 'delayed')
      return waitsFor('retry', 'a retry’s backoff', () => {
        const failure = run.last('workFailed', isAboutItem(id));
        return failure ? explainFailureCause(failure, run) : [];
      });
    if (findBlocker(message, run)) return waitsFor('blocked', 'an earlier job of the same FIFO group');
    const rateLimit = explainNoToken(run);
    return rateLimit ? waitsFor('blocked', 'the queue’s rate limit', () => [rateLimit]) : freeWorker;
  });
}

function findHangingCall({ address, state }: WorkerProcess, run: WorkQueueHistory): Wait | undefined {
  const callee = AWAITED_BY_STATE[state];
  if (callee === undefined) return undefined;
  if (findCallWait(address, callee, run) === undefined) return findSlowWait(callee, run, findCallTimeout(callee, run));
  return inState('hangingCall', `stuck in a call to ${run.name(callee)}`, () => [
    findObstacle(address, callee, run) ?? findRaisedLoss(run)[0],
    'An unanswered call holds its worker until it times out.',
  ]);
}

/** Undefined unless the photo store is now too slow for any call to succeed. */
function findCallTimeout(callee: Address, run: WorkQueueHistory): Mechanism | undefined {
  if (callee !== DEPENDENCY) return undefined;
  const view = run.recorded.end;
  const callMs = view.parameters.dependencyMs * view.process(callee)!.slowFactor + 2 * view.parameters.storeLinkMs;
  const timeoutMs = getCallTimeoutMs(view.parameters);
  if (callMs <= timeoutMs) return undefined;
  return () => [
    explainSlowdown(callee, run, NOW),
    `A call takes ${formatMs(callMs)}, longer than the ${formatMs(timeoutMs)} call timeout, so every attempt fails.`,
  ];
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
    findObstacle(BROKER, holder, run) ?? findRaisedLoss(run)[0],
    timeoutMs > 0
      ? `The queue waits ${formatExactMs(timeoutMs)} to hear from ${run.name(holder)} before it delivers job ${item.id} again.`
      : undefined,
  ]);
}

function explainWorkers(run: WorkQueueHistory, sinceMicros: Micros): ReturnType<Mechanism> {
  const overload = findCurrentOverload(run);
  function findTrouble(worker: WorkerProcess): Wait | undefined {
    const { address } = worker;
    const stall = getHeldJob(worker)
      ? findHangingCall(worker, run)
      : (findUnreachableWait(address, BROKER, run) ?? findLostMessageWait(address, BROKER, run));
    const stopped = findStoppedWorker(address, run);
    // An overload doesn't list a fault that the pool coped with, and without which it would be overloaded too.
    const isAbsorbed = overload?.faults.every((fault) => fault.address !== address);
    if (isAbsorbed) return stopped ? undefined : stall;
    return stopped ?? stall ?? findSlowWorker(address, run);
  }
  const troubles = explainTroubles(getWorkers(run), findTrouble, run);
  if (troubles.length > 0) return troubles;
  const failures = explainFailures(run, sinceMicros);
  if (failures.length === 0) return [overload && describeOverload(overload, run)];
  const hasDeadLetters = run.last('itemDeadLettered', ({ atMicros }) => atMicros > sinceMicros) !== undefined;
  const deadLetters = hasDeadLetters ? ', and jobs end up in the dead-letter queue' : '';
  return [...failures, `Failed attempts keep the workers busy${deadLetters}.`];
}

/** Empty unless many of the recent attempts have failed. */
function explainFailures(run: WorkQueueHistory, sinceMicros: Micros): ReturnType<Mechanism> {
  const isRecent = ({ atMicros }: TraceEntry) => atMicros > sinceMicros;
  const failures = run.all('workFailed', isRecent);
  const attemptCount = failures.length + run.all('workFinished', isRecent).length;
  return failures.length > MIN_FAILED_SHARE * attemptCount ? explainFailureCause(failures.at(-1)!, run) : [];
}
