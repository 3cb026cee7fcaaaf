import { formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { sumBy } from '#common/utils/math.ts';
import { capitalize } from '#common/utils/text.ts';
import { agree } from '#engine/narration/captionContext.ts';
import {
  type CaptionRule,
  type CaptionSentence,
  createRuleBuilder,
  isMilestone,
  Priority,
  unchanged,
} from '#engine/narration/captionRule.ts';
import { createFaultRules } from '#engine/narration/faultCaptions.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { formatJobs, formatOrdinal } from '#engine/narration/wording.ts';
import { createAddress, parseAddress } from '#engine/simulation/kernel/addresses.ts';
import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { hasConnections, hasNodes } from '../../model/parameters.ts';
import { CLIENTS, DISPATCHER, getCopyId } from '../../model/protocol/index.ts';
import { toCopyId } from '../../model/protocol/job.ts';
import { getPlatform } from '../../model/services.ts';
import type { AnyEntry, Distribution, Entry, JobEntry, Kind } from '../../model/types.ts';
import { CONNECTION_FAILURES } from '../eventLog.ts';
import { countWaiting, type DistributionCaptionContext, getDispatcher, getWorker, listWorkers } from './queries.ts';
import { scalingRules } from './scaling.ts';

const rule = createRuleBuilder<Distribution>();

/** Load is measured over the last few job times, because in a shorter window a single retry looks like a high rate. */
const LOAD_WINDOW_JOBS = 4;
const MIN_LOAD_WINDOW_MS = 2_000;
const SATURATED_UTILIZATION = 0.9;
const LONG_WAIT_MS = 2_000;

const getJobId = ({ data }: JobEntry): number => data.itemId;
const countOutside = (run: DistributionCaptionContext): number => getDispatcher(run)?.outside.size ?? 0;
const findCreation = (job: number, run: DistributionCaptionContext) =>
  run.last('itemCreated', (entry) => getJobId(entry) === job);
const isAwaited = (job: number, { view }: DistributionCaptionContext): boolean =>
  getProcess(view, CLIENTS)?.data?.waiting.has(job) === true;
/** How far the dispatcher has followed a worker's planned stop. Undefined if it knows of none. */
const getRouting = (worker: Address, run: DistributionCaptionContext) =>
  getDispatcher(run)?.stopping.get(parseAddress(worker).number!);
const routesByDns = (run: DistributionCaptionContext): boolean => getPlatform(run.parameters).routing === 'dns';
const isHealthy = (worker: Address, run: DistributionCaptionContext): boolean =>
  run.isUp(worker) && run.isConnected(DISPATCHER, worker) && getRouting(worker, run) === undefined;
const isTakenOut = (worker: Address, run: DistributionCaptionContext): boolean =>
  getDispatcher(run)?.health.get(parseAddress(worker).number!)?.isOut === true;

/** A Pending pod that is older and larger than this one. */
function findOvertakenPod(itemId: number, run: DistributionCaptionContext) {
  if (!hasNodes(run.parameters)) return undefined;
  const cpus = findCreation(itemId, run)?.data.cpus ?? 1;
  return [...(getDispatcher(run)?.waiting ?? [])].find((pod) => pod.id < itemId && pod.cpus! > cpus);
}

/** The healthy workers that no connection leads to, once all are open. */
function listUnconnected(run: DistributionCaptionContext): readonly Address[] {
  const connections = [...(getDispatcher(run)?.connections.values() ?? [])];
  if (!hasConnections(run.parameters) || connections.length < run.parameters.connections) return [];
  const connected = new Set(connections.map(({ worker }) => createAddress('worker', worker)));
  return listWorkers(run).filter((worker) => !connected.has(worker) && isHealthy(worker, run));
}

function getWaitMs(started: Entry<'workStarted'>, run: DistributionCaptionContext): number {
  return getEntryMs(started) - getEntryMs(findCreation(getJobId(started), run) ?? started);
}

function getAttemptMs(failed: Entry<'workFailed'>, run: DistributionCaptionContext): number {
  const started = run.last('workStarted', ({ address, id }) => address === failed.address && id < failed.id);
  return getEntryMs(failed) - getEntryMs(started ?? failed);
}

/**
 * Whether, of late, the workers were saturated and finished more attempts than new jobs arrived, but fewer than new jobs
 * and retries together.
 */
function isOverloadedByRetries(run: DistributionCaptionContext, minRetriesPerJob: number): boolean {
  const windowMs = Math.max(MIN_LOAD_WINDOW_MS, LOAD_WINDOW_JOBS * run.parameters.processingMs);
  const fromMs = run.nowMs - windowMs;
  const getRecent = (kind: Kind): readonly AnyEntry[] => {
    const entries = run.all(kind);
    return entries.slice(entries.findLastIndex((entry) => getEntryMs(entry) <= fromMs) + 1);
  };
  const newJobs = getRecent('itemCreated').length;
  const retries = getRecent('jobRetried').length;
  const finished = getRecent('workFinished').length;
  if (retries < minRetriesPerJob * newJobs || finished <= newJobs || finished >= newJobs + retries) return false;

  // Each attempt adds its end minus its start, both measured from the window's start. One that a crash ended only subtracts.
  const sumOffsetsMs = (kind: Kind) => sumBy(getRecent(kind), (entry) => getEntryMs(entry) - fromMs);
  const workers = getProcesses(run.view, 'worker').filter(({ status }) => status !== 'crashed');
  const working = workers.filter(({ data }) => data?.working !== undefined).length;
  const busyMs =
    working * windowMs + sumOffsetsMs('workFinished') + sumOffsetsMs('workFailed') - sumOffsetsMs('workStarted');
  return workers.length > 0 && busyMs >= SATURATED_UTILIZATION * workers.length * windowMs;
}

/** The first event of its kind is a key moment. After that, the count is reported each time it doubles. */
function countedPriority(entry: AnyEntry, run: DistributionCaptionContext): Priority | undefined {
  const ordinal = run.ordinal(entry);
  if (ordinal === 1) return Priority.Key;
  return isMilestone(ordinal, 4) ? Priority.Normal : undefined;
}

function describeCrash(address: Address, run: DistributionCaptionContext): CaptionSentence | undefined {
  if (address === DISPATCHER) return { text: 'No job reaches a worker now.' };
  if (parseAddress(address).kind !== 'worker') return undefined;
  const crash = run.last('crashed', (entry) => entry.address === address);
  const crashId = crash?.id ?? 0;
  const isRefusing = () => run.view.process(address)?.refusesConnections === true;
  if (isRefusing()) return { text: 'Its machine is up, and refuses connections.', holds: isRefusing };
  const isMachineDown = crash?.data.stop === undefined;
  if (run.last('jobLost', (entry) => entry.address === address && entry.causeId >= crashId))
    return { text: isMachineDown ? 'Its machine is down. Its jobs are gone.' : 'Its jobs are gone.' };
  if (run.last('connectionFailed', ({ id, data }) => data.worker === address && id > crashId))
    return { text: 'Its jobs fail.' };
  return isMachineDown ? { text: 'Its machine is down.' } : undefined;
}

export const captionRules: readonly CaptionRule[] = [
  ...createFaultRules<Distribution>({ describeCrash }),
  rule({
    id: 'podPending',
    on: ['podPending'],
    maxCount: 2,
    priority: () => Priority.Key,
    format({ data: { itemId, attempt, cpus, free } }, run) {
      const total = sumBy(free, (room) => Math.max(0, room));
      const request = formatCounted(cpus, 'CPU');
      // The scheduler counts requests, so a node that is cut off or down may look empty and still be full.
      const reason = total >= cpus ? `${total} were free, but not on one node` : 'the scheduler found no room';
      const isPending = () => getDispatcher(run)?.open.get(toCopyId(itemId, attempt)) === 0;
      return {
        text: `Pod ${itemId} is Pending. It requests ${request}: ${reason}.`,
        holds: isPending,
        past: `Pod ${itemId} was Pending, because the scheduler found no node with ${request} free.`,
      };
    },
  }),
  rule({
    id: 'podOvertakes',
    on: ['jobDispatched'],
    maxCount: 2,
    priority: ({ data }, run) => (findOvertakenPod(data.itemId, run) === undefined ? undefined : Priority.Normal),
    format({ data: { itemId } }, run) {
      const pod = findOvertakenPod(itemId, run);
      return pod && { text: `Pod ${itemId} is smaller, so it overtook pod ${pod.id} and filled a gap.` };
    },
  }),
  rule({
    id: 'noConnection',
    on: ['jobDispatched'],
    maxCount: 1,
    priority: ({ data }, run) =>
      data.policy === 'connection' && data.had > 1 && listUnconnected(run).length > 0 ? Priority.Key : undefined,
    format(_, run) {
      const workers = listUnconnected(run);
      if (workers.length === 0) return undefined;
      return {
        text: `${run.subject(workers)} ${agree(workers, 'has', 'have')} no connection, and so ${agree(workers, 'gets', 'get')} no jobs.`,
        holds: () => workers.every((worker) => listUnconnected(run).includes(worker)),
      };
    },
  }),
  rule({
    id: 'connectionMoved',
    on: ['connectionOpened'],
    maxCount: 1,
    priority({ id, data: { connection, worker } }, run) {
      const before = run.last('connectionOpened', (other) => other.id < id && other.data.connection === connection);
      return before !== undefined && before.data.worker !== worker ? Priority.High : undefined;
    },
    format: ({ data }, run) => ({
      text: `Connection ${data.connection} was opened again, this time to ${run.name(data.worker)}.`,
    }),
  }),
  rule({
    id: 'workerReplaced',
    on: ['workerReplaced'],
    maxCount: 3,
    priority: ({ data }) => (data.wasStarting ? undefined : Priority.Key),
    format({ id, data: { worker } }, run) {
      const checks = run.last('checkFailed', (check) => check.id < id && check.data.worker === worker)!.data.inARow;
      return {
        text: `${run.subject(worker)} missed ${checks === 1 ? 'a health check' : `${checks} health checks`}, so it was ${getPlatform(run.parameters).replace.participle}.`,
      };
    },
  }),
  rule({
    id: 'backlog',
    on: ['jobDispatched'],
    maxCount: 3,
    priority: ({ data }, run) => (isMilestone(countWaiting(data.to, run), 2) ? Priority.Normal : undefined),
    format({ data: { to } }, run) {
      const count = countWaiting(to, run);
      return {
        text: `At least ${count} jobs wait for ${run.name(to)}.`,
        holds: () => countWaiting(to, run) >= count,
        past: `At least ${count} jobs had piled up at ${run.name(to)}.`,
      };
    },
  }),
  rule({
    id: 'longWait',
    on: ['workStarted'],
    maxCount: 3,
    priority: (entry, run) =>
      !hasNodes(run.parameters) && getWaitMs(entry, run) >= LONG_WAIT_MS ? Priority.Normal : undefined,
    format(entry, run) {
      const before = run.last('workStarted', ({ address, id }) => address === entry.address && id < entry.id);
      const isBehindVideo = before !== undefined && findCreation(getJobId(before), run)?.data.isVideo;
      return {
        text: `Job ${getJobId(entry)} had to wait for ${formatMs(getWaitMs(entry, run))}${isBehindVideo ? ' behind a video' : ''}.`,
      };
    },
  }),
  rule({
    id: 'jobStolen',
    on: ['jobStolen'],
    maxCount: 2,
    priority: () => Priority.High,
    format({ address, data: { from } }, run, batch) {
      const ids = batch.filter((entry) => entry.address === address && entry.data.from === from).map(getJobId);
      return {
        text: `${run.subject(address)} had nothing to do, so it stole ${formatJobs(ids)} from ${run.name(from)}.`,
      };
    },
  }),
  rule({
    id: 'workFailed',
    on: ['workFailed'],
    maxCount: 3,
    priority: countedPriority,
    format(entry, run) {
      const [subject, job, ordinal] = [run.subject(entry.address), getJobId(entry), run.ordinal(entry)];
      if (ordinal === 1) return { text: `${subject} failed job ${job} after ${formatMs(getAttemptMs(entry, run))}.` };
      const past = `${subject} failed job ${job}.`;
      return {
        text: `${past} That was the ${formatOrdinal(ordinal)} failure.`,
        holds: run.untilNext(entry.kind),
        past,
      };
    },
  }),
  rule({
    id: 'connectionFailed',
    on: ['connectionFailed'],
    maxCount: 4,
    // The first failure at each worker shows that it happens at every stop.
    priority: (entry, run) =>
      countedPriority(entry, run) ??
      (run.first('connectionFailed', ({ data }) => data.worker === entry.data.worker) === entry
        ? Priority.High
        : undefined),
    format({ data: { worker, reason, isUnhealthy } }, run, batch) {
      const ids = batch.filter(({ data }) => data.worker === worker && data.reason === reason).map(getJobId);
      // The caption of the restart or the crash says more.
      if (isUnhealthy || reason === 'reset') return undefined;
      // The caption of the kill follows.
      if (reason === 'killed') return { text: `${run.subject(worker)} could not finish ${formatJobs(ids)} in time.` };
      const past = `${capitalize(formatJobs(ids))} failed: ${run.name(worker)} ${CONNECTION_FAILURES[reason]}.`;
      const isRouted = () => getRouting(worker, run) === 'routed';
      if (!isRouted()) return { text: past };
      const routing = routesByDns(run) ? 'Its address is still cached.' : 'The load balancer doesn’t know yet.';
      return { text: `${past} ${routing}`, holds: isRouted, past };
    },
  }),
  rule({
    id: 'preStop',
    on: ['workStarted'],
    maxCount: 1,
    priority: ({ address }, run) => (getWorker(address, run)?.state === 'preStop' ? Priority.High : undefined),
    format: ({ address, data }, run) => ({
      text: `${run.subject(address)} is in its preStop hook, and still takes jobs.${getPlatform(run.parameters).followsKubernetes ? ' SIGTERM comes after it.' : ''}`,
      holds: () => run.isUp(address) && getWorker(address, run)?.state === 'preStop',
      past: `${run.subject(address)} started job ${data.itemId} during its preStop hook.`,
    }),
  }),
  rule({
    id: 'workerDeregistered',
    on: ['workerDeregistered'],
    maxCount: 1,
    // Without a routing delay, the caption of the signal or the restart says enough.
    priority(entry, run) {
      const trigger = run.trigger(entry);
      const endsRoutingDelay = trigger?.kind === 'timerFired' && trigger.data.name.startsWith('routing:');
      return endsRoutingDelay ? Priority.High : undefined;
    },
    format({ data: { worker } }, run) {
      const name = run.name(worker);
      const text = `Only now does the load balancer stop sending jobs to ${name}.`;
      const holds = () => getRouting(worker, run) === 'deregistered';
      return routesByDns(run)
        ? { text: `The DNS TTL is over. ${text}`, holds, past: `The cached address of ${name} expired.` }
        : { text, holds, past: `The load balancer learned late that ${name} was told to stop.` };
    },
  }),
  rule({
    id: 'jobRefused',
    on: ['jobRefused'],
    priority: countedPriority,
    format(entry, run) {
      const [job, ordinal] = [getJobId(entry), run.ordinal(entry)];
      const reason = entry.data.hasNoWorker ? 'no worker was ready' : `${entry.data.open} were unfinished`;
      if (ordinal === 1) return { text: `Job ${job} is rejected: ${reason}.` };
      const past = `Job ${job} is rejected.`;
      return {
        text: `${past} That was the ${formatOrdinal(ordinal)} rejection.`,
        holds: run.untilNext(entry.kind),
        past,
      };
    },
  }),
  rule({
    id: 'jobHeldBack',
    on: ['jobHeldBack'],
    maxCount: 3,
    priority(entry, run) {
      if (run.ordinal(entry) === 1) return Priority.Key;
      return isMilestone(countOutside(run), 4) ? Priority.Normal : undefined;
    },
    format(entry, run) {
      if (run.ordinal(entry) === 1)
        return { text: `Job ${getJobId(entry)} had to wait outside: ${entry.data.open} were unfinished.` };
      const count = countOutside(run);
      return {
        text: `At least ${count} jobs wait outside the load balancer.`,
        holds: () => countOutside(run) >= count,
        past: `At least ${count} jobs had piled up outside the load balancer.`,
      };
    },
  }),
  rule({
    id: 'clientGaveUp',
    on: ['clientGaveUp'],
    priority: countedPriority,
    format(entry, run) {
      const [past, ordinal] = [`The client of job ${getJobId(entry)} gives up.`, run.ordinal(entry)];
      if (ordinal === 1) return { text: `${past} Nobody tells the worker.` };
      return { text: `${past} It is the ${formatOrdinal(ordinal)} to do so.`, holds: run.untilNext(entry.kind), past };
    },
  }),
  rule({
    id: 'wastedWork',
    on: ['workFinished'],
    maxCount: 1,
    priority(entry, run) {
      const abandoned = run.last(['clientGaveUp', 'retryPlanned'], (other) => {
        if (getJobId(other) !== getJobId(entry) || other.atMicros >= entry.atMicros) return false;
        return other.kind === 'clientGaveUp' || getCopyId(other.data) >= getCopyId(entry.data);
      });
      return abandoned && Priority.Normal;
    },
    format(entry, run) {
      const job = getJobId(entry);
      return {
        text: `${run.subject(entry.address)} finished job ${job} too late: its client had ${isAwaited(job, run) ? 'retried' : 'stopped waiting'}.`,
      };
    },
  }),
  rule({
    id: 'retry',
    on: ['retryPlanned'],
    maxCount: 1,
    priority: () => Priority.High,
    format: ({ data: { itemId, after, afterMicros } }) => ({
      text: `The client of job ${itemId} got no ${after === 'clientGaveUp' ? 'answer' : 'result'}, and decided to retry ${afterMicros === 0 ? 'immediately' : `after ${formatMs(afterMicros / 1_000)}`}.`,
    }),
  }),
  rule({
    id: 'copies',
    on: ['jobDispatched'],
    maxCount: 1,
    priority: ({ data }) => ((data.attempt ?? 1) >= 3 ? Priority.Normal : undefined),
    format: ({ data }) => ({
      text: `Job ${data.itemId} was sent to a worker again: its ${formatOrdinal(data.attempt ?? 1)} attempt.`,
    }),
  }),
  rule({
    id: 'retryStorm',
    on: ['jobRetried'],
    maxCount: 1,
    priority: () => Priority.High,
    format(_, run) {
      if (!isOverloadedByRetries(run, 2)) return undefined;
      return {
        text: 'The workers could handle the new jobs, but the retries overload them.',
        holds: () => isOverloadedByRetries(run, 1),
      };
    },
  }),
  rule({
    id: 'retryBudget',
    on: ['clientGaveUp', 'clientRefused', 'clientAnswered'],
    maxCount: 1,
    priority: ({ data }) => (data.isOverBudget ? Priority.Key : undefined),
    format: (entry) => ({ text: `The retry budget was used up, so job ${getJobId(entry)} is not retried.` }),
  }),
  rule({
    id: 'jobLost',
    on: ['jobLost'],
    maxCount: 4,
    priority: (entry, run) => (run.ordinal(entry) === 1 ? Priority.Key : Priority.Normal),
    format(entry, run, batch) {
      const ids = [...new Set(batch.map(getJobId))];
      const isSentToWorker = ids.length === 1 && parseAddress(entry.address).kind === 'worker';
      return {
        text: isSentToWorker
          ? `Job ${ids[0]} was sent to ${run.name(entry.address)}, and is lost.`
          : `${capitalize(formatJobs(ids))} ${agree(ids, 'is', 'are')} lost.`,
      };
    },
  }),
  rule({
    id: 'breakerOpened',
    on: ['breakerOpened'],
    maxCount: 2,
    priority: () => Priority.Key,
    format(entry, run) {
      const { worker, isAgain } = entry.data;
      const isTimeout = run.trigger(entry)?.kind === 'timerFired';
      const count = run.parameters.breakerFailures;
      const jobs = count === 1 ? 'a job' : `${count} jobs in a row`;
      const isSameState = run.untilNext('breakerClosed', 'crashed', 'parameterChanged');
      const isOpen = () => getDispatcher(run)?.breakers.get(parseAddress(worker).number!)?.is === 'open';
      return {
        text: isAgain
          ? `The test fails. The circuit breaker of ${run.name(worker)} opens again.`
          : `${run.subject(worker)} failed ${isTimeout ? `to finish ${jobs} in time` : jobs}. Its circuit breaker opens.`,
        holds: () => isSameState() && isOpen(),
        past: `The circuit breaker of ${run.name(worker)} opened.`,
      };
    },
  }),
  rule({
    id: 'breakerClosed',
    on: ['breakerClosed'],
    priority: () => Priority.Key,
    format: ({ data: { worker } }, run) => ({
      text: `The test succeeds. The circuit breaker of ${run.name(worker)} closes.`,
      holds: run.untilNext('breakerOpened', 'crashed', 'workerDeregistered'),
      past: `The circuit breaker of ${run.name(worker)} closed.`,
    }),
  }),
  rule({
    id: 'workerTakenOut',
    on: ['workerTakenOut'],
    maxCount: 3,
    priority: (entry, run) =>
      run.ordinal(entry) === 1 || listWorkers(run).every((worker) => isTakenOut(worker, run))
        ? Priority.Key
        : Priority.High,
    format({ data: { worker } }, run) {
      const areAllOut = () => listWorkers(run).every((other) => isTakenOut(other, run) && isHealthy(other, run));
      if (areAllOut())
        return {
          text: 'The health checks have taken every worker out of rotation, although all are healthy.',
          holds: areAllOut,
          past: 'The health checks took every worker out of rotation.',
        };
      const isBusy = () => isHealthy(worker, run) && countWaiting(worker, run) > 0;
      const checks = run.parameters.unhealthyAfter;
      const reason = isBusy()
        ? 'is busy and answers late'
        : `missed ${checks === 1 ? 'a health check' : `${checks} health checks`}`;
      const isSameReason = unchanged(isBusy);
      return {
        text: `${run.subject(worker)} ${reason}. The load balancer takes it out of rotation.`,
        holds: () => isTakenOut(worker, run) && isSameReason(),
        past: `The health checks took ${run.name(worker)} out of rotation.`,
      };
    },
  }),
  rule({
    id: 'workerTakenBack',
    on: ['workerTakenBack'],
    maxCount: 2,
    priority: () => Priority.Normal,
    format: ({ data: { worker } }, run) => ({
      text: `${run.subject(worker)} gets jobs again.`,
      holds: () => !isTakenOut(worker, run) && isHealthy(worker, run) && run.isUp(DISPATCHER),
    }),
  }),
  ...scalingRules,
];
