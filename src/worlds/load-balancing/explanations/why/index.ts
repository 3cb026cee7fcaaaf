import { cite } from '#engine/narration/runHistory.ts';
import type { Reason, Reasons, Victims, WhySubject } from '#engine/narration/why.ts';
import { isFromProcessCrash } from '../../model/protocol/facts.ts';
import type { Distribution, Entry } from '../../model/types.ts';
import { getWorkerLoads } from '../../model/workerLoads.ts';
import { explainOpenBreaker, explainTakenOut } from './availability.ts';
import { getBackground } from './background.ts';
import { explainScaleFromZero } from './emptyPool.ts';
import {
  countResults,
  explainCrashFailure,
  explainDuplicate,
  explainFailure,
  explainLoss,
  explainRefusal,
  explainTimeout,
} from './outcomes.ts';
import { explainPending } from './pods.ts';
import { explainIdleViolation, explainProcess, findLongestQueue } from './processes.ts';
import { type DistributionHistory, isAboutJob, isUntil } from './queries.ts';
import { explainReplacement, findReplacement } from './restarts.ts';
import { explainKill, explainStopFailure } from './stopFailures.ts';
import { explainScaleIn, explainStopEntry } from './stops.ts';
import { getBacklog } from './waitGroups.ts';
import { explainDispatch, explainSteal, explainUndispatched } from './waits.ts';

const explainConnectionFailure = (failure: Entry<'connectionFailed'>, run: DistributionHistory) =>
  isFromProcessCrash(failure.data) ? explainCrashFailure(failure, run) : explainStopFailure(failure, run);

/** Explains the most significant thing that has happened to a job. */
function explainJob(itemId: number, run: DistributionHistory): Reason<Distribution> | undefined {
  const isThisJob = isAboutJob(itemId);
  const isDone = run.last('effectApplied', isThisJob) !== undefined;
  const lost = run.last('jobLost', isThisJob);
  if (lost !== undefined && !isDone) return explainLoss(lost, run);
  const refused = run.last('jobRefused', isThisJob);
  if (refused !== undefined) return explainRefusal(refused, run);
  const timeout = run.last('clientGaveUp', isThisJob);
  if (timeout !== undefined) return explainTimeout(timeout, run);
  const failure = run.last(['workFailed', 'connectionFailed'], isThisJob);
  if (failure?.kind === 'workFailed') return explainFailure(failure, run);
  if (failure !== undefined) return explainConnectionFailure(failure, run);
  const repeat = run.last('effectApplied', (result) => isThisJob(result) && countResults(result, run) > 1);
  const duplicate = repeat && explainDuplicate(repeat, run);
  if (duplicate !== undefined) return duplicate;
  const stolen = run.last('jobStolen', isThisJob);
  if (stolen !== undefined) return explainSteal(stolen, run);
  const heldBack = run.last('jobHeldBack', isThisJob);
  if (heldBack !== undefined) return explainRefusal(heldBack, run);
  const dispatched = run.last('jobDispatched', isThisJob);
  if (dispatched !== undefined) return explainDispatch(dispatched, run);
  const upload = run.last(['itemCreated', 'jobRetried'], isThisJob);
  return upload && explainUndispatched(upload, run);
}

/** Undefined for a crash, which the causal chain explains. */
function explainDown(down: Entry<'crashed'>, run: DistributionHistory): Reason<Distribution> | undefined {
  if (down.data.stop === undefined) return undefined;
  if (down.data.isUnhealthy) return explainReplacement(findReplacement(down.address, run, down.id), run);
  return down.data.stop === 'killed' ? explainKill(down, run) : explainStopEntry(down, run);
}

function explainCrashedWorker(fault: Entry<'crashed' | 'paused'>, run: DistributionHistory) {
  if (fault.kind !== 'crashed' || fault.data.stop !== undefined || !fault.address.startsWith('worker-'))
    return undefined;
  const effect = fault.data.isProcessOnly
    ? 'Its machine is up, and refuses each connection immediately.'
    : 'Its machine is down, so it doesn’t even send errors.';
  return { sentences: [run.explainFault(fault), cite(effect, fault)] };
}

function findVictims(about: WhySubject, run: DistributionHistory): Victims | undefined {
  const findHolder = (jobId: number) => {
    const move = run.last(['jobDispatched', 'jobStolen'], isAboutJob(jobId));
    return move?.kind === 'jobStolen' ? move.address : move?.data.to;
  };
  if (about.kind === 'job')
    return {
      jobIds: [about.id],
      address: run.last('jobStolen', isAboutJob(about.id))?.data.from ?? findHolder(about.id),
    };
  const violation = run.recorded.broken.find(({ id }) => about.kind === 'promise' && id === about.id);
  if (violation?.id === 'noIdleBesideQueue') {
    const queue = findLongestQueue(getWorkerLoads(run, isUntil(violation.atMicros)));
    return queue && { jobIds: queue.waiting, address: queue.worker };
  }
  const entry = about.kind === 'entry' ? run.get(about.id) : violation && run.get(violation.entryId);
  if (entry === undefined) return undefined;
  if (entry.kind === 'messageDropped') {
    const { message } = entry.data;
    if ('itemId' in message) return findVictims({ kind: 'job', id: message.itemId }, run);
  }
  const { data, address } = entry;
  const worker = 'worker' in data ? data.worker : undefined;
  if ('itemId' in data) return { jobIds: [data.itemId], address: worker ?? findHolder(data.itemId) };
  return { jobIds: [], address: worker ?? address };
}

/** The distribution world's answers to "Why?". */
export const reasons: Reasons<Distribution> = {
  entry: {
    itemCreated: ({ data }, run) => explainJob(data.itemId, run),
    connectionFailed: explainConnectionFailure,
    jobDispatched: explainDispatch,
    jobStolen: explainSteal,
    jobRefused: explainRefusal,
    jobHeldBack: explainRefusal,
    clientGaveUp: explainTimeout,
    workFailed: explainFailure,
    effectApplied: (result, run) => (countResults(result, run) > 1 ? explainDuplicate(result, run) : undefined),
    jobLost: explainLoss,
    breakerOpened: explainOpenBreaker,
    workerTakenOut: explainTakenOut,
    crashed: explainDown,
    scaled: (entry, run) => explainScaleFromZero(entry, run) ?? explainScaleIn(entry, run),
    terminated: (entry, run) =>
      entry.data.reason === 'unhealthy'
        ? explainReplacement(findReplacement(entry.address, run, entry.id), run)
        : explainStopEntry(entry, run),
    workerReplaced: explainReplacement,
    podPending: explainPending,
  },
  inactive: explainCrashedWorker,
  job: explainJob,
  address: explainProcess,
  promise: ({ id, atMicros }, run) => (id === 'noIdleBesideQueue' ? explainIdleViolation(run, atMicros) : undefined),
  findVictims,
  backlog: getBacklog,
  background: getBackground,
  latestCase: (metricId, run) =>
    metricId === 'workersUp'
      ? run.last(['scaled', 'crashed'], ({ kind, address }) => kind === 'scaled' || address.startsWith('worker-'))
      : undefined,
};
