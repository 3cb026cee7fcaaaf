import { formatCounted } from '#common/format/format.ts';
import { findObstacle } from '#engine/narration/obstacles.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import { formatJobs } from '#engine/narration/wording.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address, ProcessOf } from '#engine/simulation/kernel/types.ts';
import { NOW, type Sentences } from '../../../common/explanations/faultExplanations.ts';
import { explainProducer, explainResultStore } from '../../../common/explanations/jobExplanations.ts';
import { explainUndelivered, withFaults } from '../../../common/explanations/jobImpediments.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import { formatReason } from '../../model/protocol/formatReason.ts';
import type { DeadLetterQueue } from '../../model/protocol/index.ts';
import type { WorkQueue } from '../../model/types.ts';
import {
  findAttemptStart,
  getHeldJob,
  getItemId,
  getQueue,
  getReadyMessages,
  type WorkerProcess,
} from '../runQueries.ts';
import { explainBacklog } from './backlog.ts';
import { findWorkImpediments } from './impediments.ts';
import { explainJobStatus } from './jobStatus.ts';
import { describeRateLimit } from './limits.ts';
import { explainIgnoredSignal, explainStopping } from './stops.ts';
import type { WorkQueueHistory } from './types.ts';
import { explainHeldJob, explainNoFreeWorker } from './workers.ts';

/** Explains what a process is doing or waiting for. */
export function explainProcess(address: Address, run: WorkQueueHistory): Reason<WorkQueue> | undefined {
  const process = run.recorded.end.process(address);
  switch (process?.kind) {
    case 'producer':
      return explainProducer(process, run, run.setting('submitAttempts'));
    case 'broker':
      return explainBroker(run);
    case 'dead-letter-queue':
      return process.data && explainDeadLetterQueue(process.data, run);
    case 'worker':
      return explainWorker(process, run);
    case 'photo-store':
      return explainPhotoStore(process, run);
    case 'result-store':
      return explainResultStore(process, run);
    default:
      return undefined;
  }
}

function explainWorker(worker: WorkerProcess, run: WorkQueueHistory): Reason<WorkQueue> {
  const deaf = explainIgnoredSignal(worker, run);
  const { address, state } = worker;
  if (deaf !== undefined) return { ...deaf, sentences: [...deaf.sentences, findObstacle(address, BROKER, run)] };
  const name = run.name(address);
  const job = getHeldJob(worker);
  const draining = explainStopping(worker, run);
  const question = state === 'working.processing' ? `Why is ${name} busy?` : `What does ${name} wait for?`;
  if (job === undefined)
    return {
      kind: 'neutral',
      question,
      sentences: draining ? [draining, findObstacle(address, BROKER, run)] : explainIdleWorker(worker, run),
    };
  const sentences = explainHeldJob(worker, job.item.id, run);
  return {
    kind: 'neutral',
    question,
    sentences: withFaults(
      [...sentences, draining],
      findWorkImpediments(address, run, findAttemptStart(address, job.item.id, run)?.id ?? NOW),
      run,
    ),
  };
}

function explainIdleWorker({ address, state }: WorkerProcess, run: WorkQueueHistory): Sentences {
  const name = run.capitalisedName(address);
  const obstacle = findObstacle(address, BROKER, run);
  if (obstacle !== undefined) return [obstacle, cite(`So ${run.name(address)} gets no jobs.`)];
  const isPolling = getProcess(run.recorded.end, BROKER)?.data?.waiters.some(({ from }) => from === address) === true;
  const hasMessageInFlight = run.recorded.end
    .inFlight()
    .some(({ from, to }) => [from, to].includes(address) && [from, to].includes(BROKER));
  if (state === 'asking' && !isPolling && !hasMessageInFlight)
    return [
      cite(`${name} has asked the queue for a job, but has had no answer.`),
      explainUnansweredPoll(address, run),
      cite('It asks again if no answer comes.'),
    ];
  const queue = getQueue(run);
  const [next] = getReadyMessages(run);
  if (next !== undefined && isPolling)
    return [
      cite(`${name} has asked for a job, but none can be delivered.`),
      ...(explainJobStatus(next.item.id, run)?.sentences ?? []),
    ];
  if (next !== undefined)
    return [
      cite(
        state === 'asking'
          ? `${name} asks the queue for its next job.`
          : `${name} is waiting between two requests for a job.`,
      ),
    ];
  const hiddenIds = [...queue.messages.values()].map(({ item }) => item.id);
  return [
    cite('No job in the queue can be delivered now.'),
    hiddenIds.length === 0
      ? undefined
      : cite(`The queue hides ${formatJobs(hiddenIds)} after a delivery or a failed attempt.`),
  ];
}

function explainUnansweredPoll(worker: Address, run: WorkQueueHistory): ExplanationSentence | undefined {
  const poll = run.last('messageSent', ({ address, data }) => address === worker && data.message.kind === 'receive');
  if (poll === undefined) return undefined;
  const reply = run.last(
    'messageSent',
    ({ id, data }) => id > poll.id && data.to === worker && ['received', 'nothing'].includes(data.message.kind),
  );
  return explainUndelivered(reply ?? poll, run, NOW);
}

function explainBroker(run: WorkQueueHistory): Reason<WorkQueue> {
  const queue = getQueue(run);
  const readyIds = [...new Set(getReadyMessages(run).map(({ item }) => item.id))];
  const [nextId] = readyIds;
  if (nextId !== undefined) {
    const status = explainJobStatus(nextId, run);
    // The job may be done, in work or on its way to a worker, while a second copy of it waits.
    const hasHiddenCopy = [...queue.messages.values()].some(
      ({ item, state }) => item.id === nextId && state !== 'ready',
    );
    const isWaiting = status?.kind === 'wait' && !hasHiddenCopy;
    return {
      kind: 'wait',
      question: `Why ${readyIds.length === 1 ? 'does' : 'do'} ${formatJobs(readyIds)} wait?`,
      sentences: isWaiting ? status.sentences : (explainBacklog([], run) ?? explainNoFreeWorker(readyIds, run)),
    };
  }
  const question = 'What does the queue do?';
  const { inFlight, delayed, messages } = queue;
  const [first] = messages.values();
  if (first === undefined) return { kind: 'neutral', question, sentences: [cite('It is empty: no job waits.')] };
  if (messages.size === 1) {
    const state = inFlight === 1 ? 'it has delivered to a worker' : 'failed and waits for the next attempt';
    return { kind: 'neutral', question, sentences: [cite(`It hides job ${first.item.id}, which ${state}.`)] };
  }
  const jobCount = new Set([...messages.values()].map(({ item }) => item.id)).size;
  const noun = jobCount === messages.size ? 'jobs' : `copies of ${formatCounted(jobCount, 'job')}`;
  const counts = [
    inFlight > 0 && `${inFlight} ${inFlight === 1 ? 'is' : 'are'} delivered to workers`,
    delayed > 0 && `${delayed} failed and ${delayed === 1 ? 'waits' : 'wait'} for the next attempt`,
  ];
  return {
    kind: 'neutral',
    question,
    sentences: [cite(`It hides ${messages.size} ${noun}: ${counts.filter(Boolean).join(', ')}.`)],
  };
}

function explainDeadLetterQueue({ letters: deadLetters }: DeadLetterQueue, run: WorkQueueHistory): Reason<WorkQueue> {
  const question = 'What does the dead-letter queue do?';
  const ids = [...new Set(deadLetters.map(({ item }) => item.id))];
  if (ids.length === 0)
    return {
      kind: 'neutral',
      question,
      sentences: [cite('It keeps jobs that the queue has given up. Now there are none.')],
    };
  const last = run.last('letterArrived');
  return {
    kind: 'neutral',
    question,
    sentences: [
      cite(`It keeps ${formatJobs(ids)}, until somebody redrives ${ids.length === 1 ? 'it' : 'them'}.`, last),
      last && cite(`The last one to come here was job ${getItemId(last)}: ${formatReason(last.data.reason)}.`, last),
    ],
  };
}

function explainPhotoStore(
  { data, state }: ProcessOf<WorkQueue, 'photo-store'>,
  run: WorkQueueHistory,
): Reason<WorkQueue> {
  if (state === 'outage') {
    const outage = run.last('outageBegan');
    const refusal = outage && run.last('callRefused', ({ id }) => id > outage.id);
    return {
      kind: 'trouble',
      question: 'Why does the photo store refuse every call?',
      sentences: [
        outage && cite(`It has been down since {${outage.atMicros}}.`, outage),
        refusal && cite('Each refused call uses up one attempt of its job.', refusal),
      ],
    };
  }
  const count = data?.serving.length ?? 0;
  const limit = run.setting('dependencyConcurrency');
  const text = `It serves ${count} ${count === 1 ? 'call' : 'calls'} now. It can serve ${limit} at the same time, and refuses any more.`;
  const rate = run.setting('dependencyRatePerSecond');
  return {
    kind: 'neutral',
    question: 'What does the photo store do?',
    sentences: [cite(text), rate > 0 ? cite(describeRateLimit(rate)) : undefined],
  };
}
