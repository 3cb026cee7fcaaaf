import { formatMs } from '#common/format/duration.ts';
import { formatTimes } from '#common/format/inWords.ts';
import { findObstacle, findProcessObstacle } from '#engine/narration/obstacles.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import {
  explainDrop,
  explainSlowdown,
  findDrop,
  NOW,
  type Sentences,
} from '../../../common/explanations/faultExplanations.ts';
import { explainNotQueued } from '../../../common/explanations/jobExplanations.ts';
import { afterFaults, withFaults } from '../../../common/explanations/jobImpediments.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import { formatReason } from '../../model/protocol/formatReason.ts';
import type { QueueMessage } from '../../model/protocol/index.ts';
import { getCarriedItem } from '../../model/protocol/messages.ts';
import { POISON_REASON } from '../../model/protocol/worker.ts';
import type { WorkQueue } from '../../model/types.ts';
import { describeFailureSource, findLoggedJob } from '../importedLog.ts';
import {
  findBlocker,
  getHeldJob,
  getQueue,
  getReadyMessages,
  getWorkers,
  isAboutItem,
  isBroken,
} from '../runQueries.ts';
import { explainBacklog } from './backlog.ts';
import { explainAwaitedBatch, explainReturnWithBatch, findBatchFailure } from './batches.ts';
import { findDelivery, findResultSource, traceDelivery } from './deliveries.ts';
import { describeFailedAttempt } from './failures.ts';
import { explainHandBack } from './handBacks.ts';
import { findDeliveriesImpediments, findJobImpediments } from './impediments.ts';
import { explainFirstWait, explainGroupWait, explainImportAhead } from './limits.ts';
import { explainCutOff, findCutOff } from './stops.ts';
import type { Entry, WorkQueueHistory } from './types.ts';
import { explainHeldJob, explainNoFreeWorker } from './workers.ts';

/** Explains a job that is done or still on its way. */
export function explainJobStatus(itemId: number, run: WorkQueueHistory): Reason<WorkQueue> | undefined {
  const reason = explainPlace(itemId, run);
  const untilId = run.first('effectApplied', isAboutItem(itemId))?.id;
  if (reason === undefined) return undefined;
  const impediments = findJobImpediments(itemId, run, untilId);
  const isReady = reason.kind === 'wait' && getReadyMessages(run).some(({ item }) => item.id === itemId);
  const backlog = isReady ? explainBacklog(impediments, run) : undefined;
  const addFaults = untilId !== undefined && reason.kind === 'neutral' ? afterFaults : withFaults;
  if (backlog === undefined) return { ...reason, sentences: addFaults(reason.sentences, impediments, run) };
  return { ...reason, sentences: withFaults(backlog, findDeliveriesImpediments(itemId, run), run) };
}

function explainPlace(itemId: number, run: WorkQueueHistory): Reason<WorkQueue> | undefined {
  const done = run.first('effectApplied', isAboutItem(itemId));
  if (done !== undefined) return explainDone(done, run);
  const worker = getWorkers(run).find((candidate) => getHeldJob(candidate)?.item.id === itemId);
  if (worker !== undefined)
    return {
      kind: 'neutral',
      question: `Where is job ${itemId}?`,
      sentences: withEarlierAttempts(explainHeldJob(worker, itemId, run), itemId, run),
    };
  const messages = [...getQueue(run).messages.values()].filter(({ item }) => item.id === itemId);
  const message = messages.find(({ state }) => state !== 'ready') ?? messages[0];
  const question = `Why does job ${itemId} wait?`;
  if (message !== undefined)
    return { kind: 'wait', question, sentences: withEarlierAttempts(explainQueued(message, run), itemId, run) };
  const inFlight = run.recorded.end.inFlight().find(({ message }) => getCarriedItem(message)?.id === itemId);
  if (inFlight === undefined) return explainNotQueued(itemId, run);
  const obstacle = findProcessObstacle(inFlight.to, run);
  const text = `Its message ${inFlight.held ? 'has arrived at' : 'is on its way to'} ${run.name(inFlight.to)}.`;
  return {
    kind: 'wait',
    question,
    sentences: [cite(text, run.get(inFlight.id)), obstacle],
  };
}

function explainDone(done: Entry<'effectApplied'>, run: WorkQueueHistory): Reason<WorkQueue> {
  const { itemId, by } = done.data;
  const stored = cite(`${run.capitalisedName(by)} finished job ${itemId} ${timeLink(done)}.`, done);
  const cutOff = findCutOff(itemId, run, done.id);
  // A result that was on its way at the cut-off needs no second start.
  if (
    cutOff !== undefined &&
    run.first('workStarted', ({ id, data }) => data.itemId === itemId && id > cutOff.id && id < done.id)
  )
    return {
      kind: 'trouble',
      question: `Why did job ${itemId} have to start again?`,
      sentences: [...explainCutOff(cutOff, run, itemId), stored],
    };
  const failure = run.last('workFailed', ({ id, data }) => data.itemId === itemId && id < done.id);
  const batch = findBatchFailure(itemId, run);
  return {
    kind: 'neutral',
    question: `What became of job ${itemId}?`,
    sentences: [
      failure && cite(describeFailedAttempt(failure.data.reason), failure),
      stored,
      explainAwaitedBatch(itemId, run) ??
        (batch && explainReturnWithBatch(batch, itemId)) ??
        explainBufferedWait(done, run) ??
        explainGroupWait(itemId, run) ??
        explainFirstWait(itemId, run),
    ],
  };
}

/** A shorter wait is not worth a sentence. */
const LONG_WAIT_MS = 1_000;

/** Undefined unless a job that is done had to wait behind others in its worker's prefetch buffer. */
function explainBufferedWait(done: Entry<'effectApplied'>, run: WorkQueueHistory): ExplanationSentence | undefined {
  const delivery = findResultSource(done, run)?.delivery;
  const { arrived, started, wasBuffered } = (delivery && traceDelivery(delivery, run)) ?? {};
  if (!wasBuffered || arrived === undefined || started === undefined) return undefined;
  const waitMs = getEntryMs(started) - getEntryMs(arrived);
  if (waitMs < LONG_WAIT_MS) return undefined;
  const text = `Before that, it waited ${formatMs(waitMs)} in the prefetch buffer of ${run.name(started.address)}.`;
  return cite(text, arrived, started);
}

/** Adds why the job is not done yet: its broken file, a planned stop that cut it off, its batch or its FIFO group. */
function withEarlierAttempts(sentences: Sentences, itemId: number, run: WorkQueueHistory): Sentences {
  const poison = explainPoison(itemId, run);
  const [status, ...details] = sentences.filter((sentence) => sentence !== undefined);
  if (poison !== undefined) return [status, poison, ...details];
  const cutOff = findCutOff(itemId, run);
  const batch = findBatchFailure(itemId, run);
  const setback =
    batch !== undefined && batch.id > (cutOff?.id ?? 0)
      ? [explainReturnWithBatch(batch, itemId)]
      : cutOff === undefined
        ? [explainGroupWait(itemId, run)]
        : explainCutOff(cutOff, run, itemId);
  return [status, ...details, ...setback];
}

function explainPoison(itemId: number, run: WorkQueueHistory): ExplanationSentence | undefined {
  const failures = run.all('workFailed', isAboutItem(itemId));
  if (run.setting('poisonMended') || !failures.some(({ data }) => data.reason === POISON_REASON)) return undefined;
  const retries =
    failures.length > 1 && failures.at(-1)?.data.decision !== 'giveUp' ? ', and is tried again and again' : '';
  return cite(
    `Job ${itemId} is a poison message: it has failed ${formatTimes(failures.length)}${retries}.`,
    ...failures,
  );
}

/** Undefined unless a replay has made all of the job's attempts, and its retry is not in the log. */
function explainPendingRetry(
  { item, state, receiveCount }: QueueMessage,
  run: WorkQueueHistory,
): Sentences | undefined {
  const { recorded } = item;
  const isPending = recorded?.awaitsRetry && state !== 'inFlight' && receiveCount >= recorded.asItWas.length;
  const failure = run.last('workFailed', isAboutItem(item.id));
  if (!isPending || failure === undefined || !run.setting('asRecorded')) return undefined;
  const isAnnounced = findLoggedJob(run, item.id)?.nextRetry === 'announced';
  return [
    cite(`Job ${item.id} failed ${timeLink(failure)}, ${describeFailureSource(run, item.id)}.`, failure),
    cite(
      isAnnounced
        ? 'Your log says that the job will be retried, but doesn’t contain that retry. So the job waits in the queue.'
        : 'We assume that the job is waiting for a retry. Your log suggests that, but doesn’t say so.',
    ),
  ];
}

function explainQueued(message: QueueMessage, run: WorkQueueHistory): Sentences {
  const pendingRetry = explainPendingRetry(message, run);
  if (pendingRetry !== undefined) return pendingRetry;
  const obstacle = findProcessObstacle(BROKER, run);
  if (message.state === 'inFlight') {
    const buffered = explainBuffered(message, run);
    if (buffered !== undefined) return [...buffered, obstacle];
  }
  if (obstacle !== undefined) return [obstacle, cite('The job is in the queue, which can’t deliver anything now.')];
  switch (message.state) {
    case 'ready':
      return explainReady(message, run);
    case 'delayed':
      return explainDelayed(message, run);
    case 'inFlight':
      return explainInFlight(message, run);
  }
}

/** "The queue hides it for another 3 seconds". */
function formatHidden({ messageId }: QueueMessage, { recorded }: WorkQueueHistory): string {
  const timer = recorded.end.process(BROKER)?.timers.find(({ name }) => name === `hidden:${messageId}`);
  if (timer === undefined) return 'The queue hides it';
  return `The queue hides it for another ${formatMs(microsToMs(timer.dueMicros - recorded.end.nowMicros))}`;
}

function explainDelayed(message: QueueMessage, run: WorkQueueHistory): Sentences {
  const itemId = message.item.id;
  const failure = run.last('workFailed', ({ data }) => data.itemId === itemId && data.decision === 'release');
  const batch = findBatchFailure(itemId, run);
  return [
    batch !== undefined && batch.id > (failure?.id ?? 0)
      ? explainReturnWithBatch(batch, itemId)
      : failure &&
        cite(
          `${run.capitalisedName(failure.address)} failed it ${timeLink(failure)}: ${formatReason(failure.data.reason)}.`,
          failure,
        ),
    cite(`${formatHidden(message, run)}, before the next attempt.`),
  ];
}

/** Undefined unless the message is in its worker's prefetch buffer. */
function explainBuffered({ messageId, holder }: QueueMessage, run: WorkQueueHistory): Sentences | undefined {
  const { holding, fetched = [] } = getProcess(run.recorded.end, 'worker', holder)?.data ?? {};
  const index = fetched.findIndex((job) => job.messageId === messageId);
  if (index < 0) return undefined;
  const ahead = index + (holding === undefined ? 0 : 1);
  const others = ahead === 1 ? 'one other job' : `${ahead} other jobs`;
  return [
    cite(`${run.capitalisedName(holder)} has fetched it, and does ${others} first.`, findDelivery(messageId, run)),
    findProcessObstacle(holder, run) ?? explainSlowdown(holder, run, NOW),
  ];
}

/** The broker has delivered the message, but no worker has it. */
function explainInFlight(message: QueueMessage, run: WorkQueueHistory): Sentences {
  const { item, holder, messageId } = message;
  // A replay's visibility timeout may be endless, which is no setting of the user's.
  const hidden = run.setting('asRecorded')
    ? cite('This run replays a log, so a job waits until the log delivered it.')
    : cite(`${formatHidden(message, run)}, then it can deliver it again.`);
  const delivery = findDelivery(messageId, run);
  if (delivery?.data.receiveCount !== message.receiveCount) return [hidden];
  const { sent, arrived, ignored, ended, crashed, handedBack, requests } = traceDelivery(delivery, run);
  const [worker, Worker] = [run.name(holder), run.capitalisedName(holder)];
  if (handedBack !== undefined) {
    const dropped = requests.flatMap((request) => findDrop(request, run) ?? []).find(({ id }) => id > handedBack.id);
    const [released] = explainHandBack(handedBack, item.id, run);
    return [released, cite('The queue has not heard so yet.'), dropped && explainDrop(dropped, run)];
  }
  if (ended !== undefined) {
    const outcome = ended.kind === 'workFinished' ? 'has done it' : 'has failed it';
    const settlement = requests.find(({ id }) => id > ended.id);
    const dropped = settlement && findDrop(settlement, run);
    const isOnItsWay = run.recorded.end.inFlight().some(({ id }) => id === settlement?.id);
    if (isOnItsWay) return [cite(`${Worker} ${outcome}, and is telling the queue.`, ended)];
    const text = `${Worker} ${outcome}, but the queue has not heard so.`;
    return [cite(text, ended), dropped && explainDrop(dropped, run), hidden];
  }
  if (crashed?.data.stop === 'killed') return [explainCutOff(crashed, run, item.id)[0], hidden];
  if (crashed !== undefined)
    return [cite(`${Worker} got it ${timeLink(delivery)}.`, delivery), run.explainFault(crashed), hidden];
  if (ignored !== undefined) {
    const text = `${Worker} ignored job ${item.id} ${timeLink(ignored)}, because it no longer expected it.`;
    return [cite(text, ignored), hidden];
  }
  const dropped = sent && findDrop(sent, run);
  if (dropped !== undefined) {
    const text = `The queue sent it to ${worker}, but the message got lost ${timeLink(dropped)}.`;
    return [cite(text, delivery, dropped), explainDrop(dropped, run), hidden];
  }
  if (arrived !== undefined) return [cite(`${Worker} got it ${timeLink(delivery)}.`, delivery), hidden];
  const text = `The queue delivered it to ${worker} ${timeLink(delivery)}, and it has not arrived yet.`;
  return [cite(text, delivery), findProcessObstacle(holder, run)];
}

/** The message can be delivered, but no worker takes it. */
function explainReady(message: QueueMessage, run: WorkQueueHistory): Sentences {
  const itemId = message.item.id;
  const blocker = findBlocker(message, run);
  if (blocker !== undefined) return explainFifoBlock(blocker.item.id, run);
  const starvation = explainStarvation(itemId, run);
  if (starvation !== undefined) return starvation;
  // The queue may have a job twice; the first copy counts.
  const ready = getReadyMessages(run);
  const ahead = ready.findIndex(({ item }) => item.id === itemId);
  return [explainImportAhead(message, ready.slice(0, ahead), run), ...explainNoFreeWorker([itemId], run)];
}

function explainFifoBlock(blockerId: number, run: WorkQueueHistory): Sentences {
  const blocked = cite(`Job ${blockerId} is in the same FIFO group, and has to leave the queue first.`);
  const poison = explainPoison(blockerId, run);
  if (poison === undefined) return [blocked, ...(explainJobStatus(blockerId, run)?.sentences ?? [])];
  return [blocked, poison];
}

/** Undefined unless another job keeps overtaking this one, by returning to the front of the queue after each failure. */
function explainStarvation(itemId: number, run: WorkQueueHistory): Sentences | undefined {
  const { returnTo, fifoGroups } = run.recorded.end.parameters;
  const hasActiveWorker = getWorkers(run).some(({ address }) => findObstacle(BROKER, address, run) === undefined);
  if (returnTo !== 'front' || fifoGroups > 0 || !hasActiveWorker) return undefined;
  const enqueuedId = run.last('itemEnqueued', isAboutItem(itemId))?.id ?? 0;
  const releases = run.all(
    'workFailed',
    ({ id, data }) => id > enqueuedId && data.decision === 'release' && run.setting('returnTo', id) === 'front',
  );
  const [rival] = [...getQueue(run).messages.values()]
    .filter(({ item }) => item.id !== itemId)
    .map(({ item }) => ({ item, failures: releases.filter(isAboutItem(item.id)) }))
    .sort((a, b) => b.failures.length - a.failures.length);
  if (rival === undefined || rival.failures.length < 2) return undefined;
  const { item, failures } = rival;
  const text = `Job ${item.id} goes back to the front of the queue after each failure: ${formatTimes(failures.length)} since job ${itemId} came.`;
  if (!isBroken(item, run)) return [cite(text, ...failures)];
  return [cite(text, ...failures), cite(`Job ${item.id} is a poison message, so it can never succeed.`)];
}
