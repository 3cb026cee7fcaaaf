import { formatCounted } from '#common/format/format.ts';
import { capitalize } from '#common/utils/text.ts';
import { findObstacle } from '#engine/narration/obstacles.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import { formatJobs, timeLink } from '#engine/narration/wording.ts';
import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { explainSlowdown } from '../../../common/explanations/faultExplanations.ts';
import { withFaults } from '../../../common/explanations/jobImpediments.ts';
import { CLIENTS, DISPATCHER, getCopyId, getWorkerNumber, RESULTS } from '../../model/protocol/index.ts';
import type { Distribution, Entry } from '../../model/types.ts';
import { getWorkerLoads, type WorkerLoad } from '../../model/workerLoads.ts';
import { explainBusyEjections, explainExclusion, isAvailable } from './availability.ts';
import { findBacklogImpediments, findImbalanceImpediments } from './impediments.ts';
import { explainWait } from './load.ts';
import { explainNode } from './pods.ts';
import { explainChoice, explainNoConnection, explainPolicy } from './policies.ts';
import { afterFaults, type DistributionHistory, formatUnfinished, getLastId, isUntil } from './queries.ts';
import { explainStopping, findStop } from './stops.ts';
import { explainJobsAhead } from './waits.ts';

/** Explains what a process is doing or waiting for. */
export function explainProcess(
  address: Address,
  run: DistributionHistory,
  atMicros: Micros,
): Reason<Distribution> | undefined {
  const atId = getLastId(run, atMicros);
  if (address === DISPATCHER) return explainDispatcher(run, atId);
  if (address === CLIENTS) return explainClients(run);
  if (address === RESULTS) return explainAlbum(run);
  const stopping = explainStopping(address, run);
  if (stopping !== undefined) return stopping;
  const loads = getWorkerLoads(run, isUntil(atMicros));
  const load = loads.find(({ worker }) => worker === address);
  if (load === undefined) return undefined;
  const obstacle = isIdle(load) ? findObstacle(address, DISPATCHER, run) : undefined;
  if (obstacle !== undefined) {
    const name = run.name(address);
    return {
      kind: 'trouble',
      question: `Why is ${name} idle?`,
      sentences: [obstacle, cite(`So ${name} gets no jobs.`)],
    };
  }
  const exclusion = explainExclusion(address, run, atId);
  if (exclusion !== undefined) return exclusion;
  if (run.setting('nodeCpus') > 0) return explainNode(address, explainPolicy(run, atId), run);
  if (load.working !== undefined) return explainBusyWorker(load, load.working, run, atId);
  // Jobs may still wait for a worker that a scale-in is removing.
  const highestWorker = Math.max(
    ...getProcesses(run.recorded.end, 'worker').map((worker) => getWorkerNumber(worker.address)),
  );
  return explainIdleWorker(load, getWorkerLoads(run, isUntil(atMicros), highestWorker), run, atId);
}

const isIdle = ({ working, waiting }: WorkerLoad): boolean => working === undefined && waiting.length === 0;

export const findLongestQueue = (loads: readonly WorkerLoad[]): WorkerLoad | undefined =>
  loads.filter(({ waiting }) => waiting.length > 0).sort((a, b) => b.waiting.length - a.waiting.length)[0];

/** The policy that built up a queue: the one in force when its newest job was dispatched. */
function explainQueuePolicy({ waiting }: WorkerLoad, run: DistributionHistory, atId: number): ExplanationSentence {
  const dispatched = run.last('jobDispatched', ({ id, data }) => id <= atId && data.itemId === waiting.at(-1));
  return explainPolicy(run, dispatched?.id ?? atId);
}

/** Explains why a worker was idle while jobs waited for another. */
export function explainIdleViolation(
  run: DistributionHistory,
  atMicros: Micros,
): Pick<Reason, 'sentences'> | undefined {
  const atId = getLastId(run, atMicros);
  const loads = getWorkerLoads(run, isUntil(atMicros));
  const idle = loads.find(
    (load) => isIdle(load) && isAvailable(load.worker, run, atId) && findStop(load.worker, run, atId) === undefined,
  );
  const queue = findLongestQueue(loads);
  if (idle === undefined || queue === undefined) return undefined;
  const text = `${run.capitalisedName(idle.worker)} had nothing to do at {${atMicros}}, while ${formatJobs(queue.waiting)} waited for ${run.name(queue.worker)}.`;
  const dispatched = run.last('jobDispatched', ({ id, data }) => id <= atId && data.to === queue.worker);
  return {
    sentences: afterFaults(
      findImbalanceImpediments(idle.worker, queue.worker, run, atId),
      [explainQueuePolicy(queue, run, atId), explainNoConnection(idle.worker, run, atId), cite(text, dispatched)],
      run,
    ),
  };
}

function explainIdleWorker(
  { worker, waiting, counted }: WorkerLoad,
  loads: readonly WorkerLoad[],
  run: DistributionHistory,
  atId: number,
): Reason<Distribution> {
  const question = `Why is ${run.name(worker)} idle?`;
  if (waiting.length > 0) {
    const text = `${capitalize(formatJobs(waiting))} ${new Set(waiting).size > 1 ? 'are' : 'is'} on the way to it.`;
    return { kind: 'neutral', question, sentences: [cite(text)] };
  }
  const queue = findLongestQueue(loads);
  if (queue !== undefined) {
    // A job that was in work during a crash has no end entry.
    const last = run.last(
      ['workFinished', 'workFailed', 'restarted'],
      ({ address, id }) => address === worker && id <= atId,
    );
    const idle = last === undefined ? 'has had no job yet' : `has had nothing to do since {${last.atMicros}}`;
    const wait = new Set(queue.waiting).size > 1 ? 'wait' : 'waits';
    const text = `${run.capitalisedName(worker)} ${idle}, while ${formatJobs(queue.waiting)} ${wait} for ${run.name(queue.worker)}.`;
    return {
      kind: 'neutral',
      question,
      sentences: afterFaults(
        findImbalanceImpediments(worker, queue.worker, run, atId),
        [explainQueuePolicy(queue, run, atId), explainNoConnection(worker, run, atId), cite(text, last)],
        run,
      ),
    };
  }
  const dispatcher = getProcess(run.recorded.end, DISPATCHER)?.data;
  if (dispatcher === undefined || dispatcher.waiting.size + dispatcher.outside.size === 0)
    return { kind: 'neutral', question, sentences: [cite('No job waits for a worker.')] };
  const staleCount = `The load balancer still counts ${formatUnfinished(counted)} for ${run.name(worker)}.`;
  return {
    kind: 'neutral',
    question,
    sentences: withFaults(
      [counted > 0 ? cite(staleCount) : cite('Jobs wait at the load balancer.'), explainPolicy(run, atId)],
      findBacklogImpediments(run, atId),
      run,
    ),
  };
}

function explainBusyWorker(
  load: WorkerLoad,
  working: Entry<'workStarted'>,
  run: DistributionHistory,
  atId: number,
): Reason<Distribution> {
  const { worker, waiting } = load;
  const { itemId } = working.data;
  if (waiting.length > 0) {
    const causes = [explainBusyEjections(run, atId)];
    const outcome = explainJobsAhead(worker, [itemId], run);
    const faults = findBacklogImpediments(run, atId, worker);
    return {
      kind: 'wait',
      question: `Why ${new Set(waiting).size > 1 ? 'do' : 'does'} ${formatJobs(waiting)} wait for ${run.name(worker)}?`,
      sentences: explainWait(
        { holder: worker, faults, causes, otherwise: [explainQueuePolicy(load, run, atId)], outcome },
        run,
      ),
    };
  }
  const assigned = run.last(['jobDispatched', 'jobStolen'], ({ data }) => getCopyId(data) === getCopyId(working.data));
  return {
    kind: 'neutral',
    question: `Why is ${run.name(worker)} busy?`,
    sentences: [
      cite(`It has worked on job ${itemId} since {${working.atMicros}}.`, working),
      assigned?.kind === 'jobStolen'
        ? cite(`It had nothing to do, and stole the job from ${run.name(assigned.data.from)}.`, assigned)
        : assigned && explainChoice(assigned, run),
      explainSlowdown(worker, run, atId),
    ],
  };
}

function explainDispatcher(run: DistributionHistory, atId: number): Reason<Distribution> {
  const last = run.last('jobDispatched', ({ id }) => id <= atId);
  return {
    kind: 'neutral',
    question:
      run.setting('nodeCpus') > 0 ? 'How does the scheduler pick a node?' : 'How does the load balancer pick a worker?',
    sentences: [
      explainPolicy(run, atId),
      last && cite(`Job ${last.data.itemId} went to ${run.name(last.data.to)} ${timeLink(last)}.`, last),
    ],
  };
}

function explainClients(run: DistributionHistory): Reason<Distribution> {
  const count = getProcess(run.recorded.end, CLIENTS)?.data?.waiting.size ?? 0;
  const waiting = count > 1 ? `${count} clients wait` : `${count === 1 ? 'One' : 'No'} client waits`;
  const last = run.last('itemCreated');
  return {
    kind: 'neutral',
    question: 'What do the clients do?',
    sentences: [
      cite(`${waiting} for an answer.`),
      findObstacle(CLIENTS, DISPATCHER, run),
      last && cite(`The last job came ${timeLink(last)}: job ${last.data.itemId}.`, last),
    ],
  };
}

function explainAlbum(run: DistributionHistory): Reason<Distribution> {
  const emptiedId = run.last('crashed', ({ address }) => address === RESULTS)?.id ?? -1;
  const count = new Set(run.all('effectApplied', ({ id }) => id > emptiedId).map(({ data }) => data.itemId)).size;
  if (run.setting('nodeCpus') > 0)
    return {
      kind: 'neutral',
      question: 'How many pods are done?',
      sentences: [cite(`${formatCounted(count, 'pod')} ${count === 1 ? 'is' : 'are'} done.`)],
    };
  const question = 'What does the album do?';
  if (count === 0) return { kind: 'neutral', question, sentences: [cite('It is empty.')] };
  const last = run.last('effectApplied');
  return {
    kind: 'neutral',
    question,
    sentences: [
      cite(`It has ${count === 1 ? 'one photo' : `${count} photos`}.`),
      last &&
        cite(`The last one was job ${last.data.itemId}, from ${run.name(last.data.by)}, ${timeLink(last)}.`, last),
    ],
  };
}
