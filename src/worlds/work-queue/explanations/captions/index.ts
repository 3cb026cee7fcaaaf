import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatTimes } from '#common/format/inWords.ts';
import { sumBy } from '#common/utils/math.ts';
import { capitalize } from '#common/utils/text.ts';
import { agree, type CaptionContext } from '#engine/narration/captionContext.ts';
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
import { getActiveFaults } from '#engine/narration/timelineQueries.ts';
import { formatOrdinal } from '#engine/narration/wording.ts';
import { getDataOrDisk, getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address, EntryOf } from '#engine/simulation/kernel/types.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import { TRANSIENT_REASON } from '../../../common/model/workItem.ts';
import { REPEATED_REASON } from '../../model/protocol/asRecorded.ts';
import { formatReason } from '../../model/protocol/formatReason.ts';
import { BATCH_FAILED_REASON } from '../../model/protocol/handBack.ts';
import { DEAD_LETTER_QUEUE } from '../../model/protocol/index.ts';
import type { WorkQueue } from '../../model/types.ts';
import { findRunningAttempt, getItemId, type JobEntry } from '../runQueries.ts';
import { nameJob, nameJobs } from './jobNames.ts';
import { limitRules } from './limits.ts';
import { stopAndBatchRules } from './stopsAndBatches.ts';

type WorkQueueCaptionContext = CaptionContext<WorkQueue>;
const rule = createRuleBuilder<WorkQueue>();

/** Later losses no longer slow the run down. */
const MAX_KEY_LOSSES = 6;

const getJobIds = (entries: readonly JobEntry[]): number[] => [...new Set(entries.map(getItemId))];
const formatSubject = (ids: readonly number[], run: WorkQueueCaptionContext): string => capitalize(nameJobs(ids, run));
const getQueue = ({ view }: WorkQueueCaptionContext) => getDataOrDisk(getProcess(view, BROKER));
const getWorker = (address: Address, { view }: WorkQueueCaptionContext) => getProcess(view, 'worker', address)?.data;
const countWaiting = (run: WorkQueueCaptionContext): number => getQueue(run)?.readyQueue.size ?? 0;
const countFailures = (job: number, run: WorkQueueCaptionContext): number => run.ofJob(job).all('workFailed').length;
const isDone = (job: number, run: WorkQueueCaptionContext): boolean =>
  run.ofJob(job).last('effectApplied') !== undefined;
const isOutage = (run: WorkQueueCaptionContext): boolean => getActiveFaults(run.timeline, ['outageBegan']).length > 0;
const getDeadLetters = ({ view }: WorkQueueCaptionContext) =>
  getDataOrDisk(getProcess(view, DEAD_LETTER_QUEUE))?.letters ?? [];
const getDeadLetterIds = (run: WorkQueueCaptionContext): readonly number[] =>
  getDeadLetters(run).map(({ item }) => item.id);

/** Returns a predicate that is true until the job is delivered, done or failed once more. */
const untilJobMoves = (job: number, run: WorkQueueCaptionContext) =>
  unchanged(() => run.ofJob(job).last(['itemDelivered', 'effectApplied', 'workFailed'])?.id);

/** The first event of its kind is a key moment, and later ones are shown if there is room. */
const keyIfFirst = (
  entry: EntryOf<WorkQueue, 'itemDeadLettered' | 'duplicateRecognised' | 'itemRefused'>,
  run: WorkQueueCaptionContext,
) => (run.ordinal(entry) === 1 ? Priority.Key : Priority.Normal);

function describeCrash(address: Address, run: WorkQueueCaptionContext): CaptionSentence | undefined {
  if (address === BROKER) return { text: 'Nobody can fetch or submit a job.' };
  const last = findRunningAttempt(address, run, run.last('crashed', (entry) => entry.address === address)?.id);
  if (last === undefined) return undefined;
  const job = getItemId(last);
  const fetched = [...(getQueue(run)?.messages.values() ?? [])]
    .filter(
      ({ state, holder, item }) =>
        state === 'inFlight' && holder === address && item.id !== job && !isDone(item.id, run),
    )
    .map(({ item }) => item.id);
  return {
    text: `It was working on ${nameJob(job, run)}${fetched.length === 0 ? '' : `, and had fetched ${nameJobs(fetched, run)}`}.`,
  };
}

/** Explains how a job was lost. */
function describeLoss(lost: EntryOf<WorkQueue, 'jobLost'>, run: WorkQueueCaptionContext): string {
  const id = getItemId(lost);
  const expired = run.ofJob(id).last(['itemExpired', 'letterExpired']);
  if (expired) return `${run.subject(expired.address)} throws ${nameJob(id, run)} away, because it is too old.`;
  // A job from an imported log may have no file name.
  const { imageName, isBulk } = run.ofJob(id).last('itemCreated')?.data ?? {};
  const file = isBulk ? undefined : imageName;
  const job = file ? `${nameJob(id, run)} (${file})` : nameJob(id, run);
  if (run.ofJob(id).last('resultIgnored')) return `The album ignores the result of ${job}, so the job is lost.`;
  const failures = run.ofJob(id).all('workFailed');
  const last = failures.at(-1);
  if (last === undefined)
    return getProcess(run.view, 'worker', lost.address)?.status === 'crashed'
      ? `${capitalize(nameJob(id, run))} is lost: the queue had already deleted it.`
      : `${capitalize(job)} is lost.`;
  if (run.view.parameters.asRecorded)
    return `${capitalize(nameJob(id, run))} fails, and your log has no further attempt.`;
  if (failures.length === 1) return `${run.subject(last.address)} fails ${job}. Nobody tries again: it is lost.`;
  return `${capitalize(nameJob(id, run))} fails ${formatTimes(failures.length)} in ${formatMs(getEntryMs(last) - getEntryMs(failures[0]!))} and is lost.`;
}

/** What the worker whose visibility timeout ran out is doing with the job. */
function getHolderState(holder: Address, job: number, run: WorkQueueCaptionContext) {
  const worker = run.isUp(holder) ? getWorker(holder, run) : undefined;
  if (worker?.holding?.item.id === job) return 'working';
  if (worker?.fetched.some(({ item }) => item.id === job)) return 'waiting';
  if (worker?.unacked.some(({ item }) => item.id === job)) return 'batched';
  return isDone(job, run) ? 'finished' : 'silent';
}

/** Why jobs wait, or nothing if a worker could take one. */
function describeBottleneck(run: WorkQueueCaptionContext): string {
  if (!run.isUp(BROKER)) return ' The queue isn’t running.';
  const all = getProcesses(run.view, 'worker');
  const up = all.filter(({ status }) => status === 'up');
  if (up.length === 0) return ' No worker is up.';
  if (up.some(({ data }) => data?.holding === undefined)) return '';
  const left = up.length < all.length ? ` that ${agree(up, 'is', 'are')} left` : '';
  return up.length === 1
    ? ` The only worker${left} is busy.`
    : ` ${up.length === 2 ? 'Both' : `All ${up.length}`} workers${left} are busy.`;
}

/** The summary of a run with a fixed number of jobs, once all of them have ended. */
function describeOutcome(run: WorkQueueCaptionContext): { readonly text: string; readonly past: string } | undefined {
  const queue = getQueue(run);
  const { itemCount } = run.parameters;
  if (itemCount <= 1 || queue?.messages.size !== 0 || queue.outgoing.size > 0) return undefined;
  // Counting entries is cheap, and rules out nearly every moment at which the queue is empty.
  const endings = sumBy(['effectApplied', 'jobLost'] as const, (kind) => run.all(kind).length);
  if (endings + getDeadLetters(run).length < itemCount) return undefined;
  const done = new Set(getJobIds(run.all('effectApplied')));
  const dead = new Set(getDeadLetterIds(run).filter((id) => !done.has(id)));
  const lost = getJobIds(run.all('jobLost')).filter((id) => !done.has(id) && !dead.has(id));
  if (done.size + dead.size + lost.length < Math.max(itemCount, run.all('itemCreated').length)) return undefined;
  const rest = [
    ...(lost.length > 0 ? [`${lost.length} ${run.view.parameters.asRecorded ? 'failed' : 'lost'}`] : []),
    ...(dead.size > 0 ? [`${dead.size} in the dead-letter queue`] : []),
  ];
  if (rest.length === 0)
    return { text: `All ${done.size} jobs are done.`, past: `The first ${done.size} jobs are done.` };
  const counts = `${done.size} done, ${rest.join(', ')}`;
  return { text: `The queue is empty: ${counts}.`, past: `The queue ran empty: ${counts}.` };
}

export const captionRules: readonly CaptionRule[] = [
  ...createFaultRules<WorkQueue>({ describeCrash, hasDisk: (address) => address === BROKER }),
  ...stopAndBatchRules,
  ...limitRules,
  rule({
    id: 'jobLost',
    on: ['jobLost'],
    priority: (entry, run) => (run.ordinal(entry) <= MAX_KEY_LOSSES ? Priority.Key : Priority.Normal),
    format(entry, run, batch) {
      const ids = getJobIds(batch);
      const describeMore = (jobs: readonly number[]) =>
        `${formatSubject(jobs, run)} ${run.view.parameters.asRecorded ? `${agree(jobs, 'has', 'have')} failed` : `${agree(jobs, 'is', 'are')} lost`} too.`;
      if (run.ordinal(entry) > 1) return { text: describeMore(ids) };
      return { text: describeLoss(entry, run) + (ids.length > 1 ? ` ${describeMore(ids.slice(1))}` : '') };
    },
  }),
  rule({
    id: 'doneAgain',
    on: ['effectApplied'],
    maxCount: 3,
    priority(entry, run) {
      if (entry.data.times === 1) return undefined;
      return run.first('effectApplied', ({ data }) => data.times > 1) === entry ? Priority.Key : Priority.Normal;
    },
    format: ({ data }, run) => ({
      text: `${capitalize(nameJob(data.itemId, run))} is done a ${formatOrdinal(data.times)} time, now by ${run.name(data.by)}.`,
    }),
  }),
  rule({
    id: 'visibilityExpired',
    on: ['visibilityExpired'],
    maxCount: 2,
    priority: (entry, run) => (run.ordinal(entry) === 1 ? Priority.Key : Priority.Normal),
    format(entry, run) {
      const [job, { holder, messageId }] = [getItemId(entry), entry.data];
      const since = run.last(
        ['itemDelivered', 'visibilityChanged'],
        ({ data, id }) => data.messageId === messageId && id < entry.id,
      );
      const timeoutMs = getEntryMs(entry) - getEntryMs(since ?? entry);
      const to = run.last('itemDelivered', ({ data, id }) => data.messageId === messageId && id > entry.id)?.data.to;
      const isSameStep = untilJobMoves(job, run);
      if (timeoutMs === 0)
        return to === undefined
          ? undefined
          : {
              text: `The queue doesn’t hide ${nameJob(job, run)}, so it delivers it again, to ${run.name(to)}.`,
              holds: isSameStep,
              past: `The queue didn’t hide ${nameJob(job, run)}, and delivered it again.`,
            };
      const timeout = formatExactMs(timeoutMs);
      const again = to === undefined ? 'The queue takes it back.' : `The queue delivers it again, to ${run.name(to)}.`;
      const alsoTo = to === undefined || to === holder ? again : `${run.subject(to)} gets it too.`;
      const texts = {
        silent: `There was no news of ${nameJob(job, run)} for ${timeout}. ${again}`,
        finished: `The queue never heard that ${nameJob(job, run)} is done. ${again}`,
        batched: `${capitalize(nameJob(job, run))} is done, but its timeout of ${timeout} ends before its batch does. ${alsoTo}`,
        working: `${run.subject(holder)} is still working on ${nameJob(job, run)}, but its timeout of ${timeout} is over. ${alsoTo}`,
        waiting: `${run.subject(holder)} hasn’t begun ${nameJob(job, run)}, but its timeout of ${timeout} is over. ${alsoTo}`,
      };
      const isSameState = unchanged(() => [getHolderState(holder, job, run), to !== undefined && run.isUp(to)]);
      return {
        text: texts[getHolderState(holder, job, run)],
        holds: () => isSameStep() && isSameState(),
        past: `The visibility timeout of ${nameJob(job, run)} ran out after ${timeout}.`,
      };
    },
  }),
  rule({
    id: 'retry',
    on: ['workFailed'],
    maxCount: 1,
    priority(entry, run) {
      if (entry.data.decision !== 'again' && entry.data.decision !== 'release') return undefined;
      return run.ordinal(entry) === 1 ? Priority.High : Priority.Normal;
    },
    format(entry, run) {
      const [job, { reason, decision, delayMs = 0, keepsTimeout }] = [getItemId(entry), entry.data];
      if (reason === REPEATED_REASON)
        return { text: `In your log, ${nameJob(job, run)} ran again without having failed.` };
      const because = reason === TRANSIENT_REASON ? '' : `: ${formatReason(reason)}`;
      const wait = delayMs > 0 ? ` for ${formatMs(delayMs)}` : '';
      const back = keepsTimeout ? 'The job waits for its timeout.' : `It goes back to the queue${wait}.`;
      const next = decision === 'again' ? 'It tries again immediately.' : back;
      const then = keepsTimeout ? 'left it to its timeout' : 'released it';
      return {
        text: `${run.subject(entry.address)} fails ${nameJob(job, run)}${because}. ${next}`,
        holds: unchanged(() => [
          run.isUp(entry.address),
          isOutage(run),
          run.ofJob(job).last(['effectApplied', 'jobLost', 'itemDeadLettered'])?.id,
          decision === 'release' && run.ofJob(job).last('workStarted')?.id,
        ]),
        past: `${run.subject(entry.address)} failed ${nameJob(job, run)}, and ${decision === 'again' ? 'tried again' : then}.`,
      };
    },
  }),
  rule({
    id: 'failsRepeatedly',
    on: ['workFailed'],
    maxCount: 2,
    priority: (entry, run) =>
      entry.data.reason !== REPEATED_REASON && [5, 10].includes(countFailures(getItemId(entry), run))
        ? Priority.Normal
        : undefined,
    format(entry, run) {
      const job = getItemId(entry);
      const count = countFailures(job, run);
      const isInQueue = () => [...(getQueue(run)?.messages.values() ?? [])].some(({ item }) => item.id === job);
      // With one worker, a job that returns to the front is always the next one.
      const isBlocking = () =>
        run.parameters.returnTo === 'front' && run.parameters.workers === 1 && (getQueue(run)?.messages.size ?? 0) > 1;
      const isSameState = unchanged(isBlocking);
      if (!isInQueue()) return undefined;
      return {
        text: `${capitalize(nameJob(job, run))} has failed at least ${count} times.${isBlocking() ? ' All other jobs wait behind it.' : ''}`,
        holds: () => isInQueue() && isSameState(),
      };
    },
  }),
  rule({
    id: 'thunderingHerd',
    on: ['callArrived'],
    maxCount: 2,
    priority: (_, run) => (isOutage(run) ? undefined : Priority.High),
    format(_, run, { length }) {
      if (length < 4 || (run.parameters.dependencyRatePerSecond > 0 && length <= run.parameters.dependencyConcurrency))
        return undefined;
      return {
        text: `${length} workers called the photo store at the same moment. It can serve ${run.parameters.dependencyConcurrency}.`,
        holds: run.untilNext('parameterChanged', 'outageBegan'),
        past: `${length} workers called the photo store at the same moment.`,
      };
    },
  }),
  rule({
    id: 'deadLettered',
    on: ['itemDeadLettered'],
    priority: keyIfFirst,
    format(entry, run, batch) {
      const ids = getJobIds(batch);
      const subject = formatSubject(ids, run);
      const good = getJobIds(batch.filter(({ data }) => data.reason === BATCH_FAILED_REASON));
      const isExplained = ids.length === 1 && run.ordinal(entry) === 1;
      const { itemId, receives } = entry.data;
      // Immediate retries make several attempts within one delivery.
      const attempts = run.last('workFailed', ({ data }) => data.itemId === itemId)?.data.attempt ?? 0;
      const tries = attempts > receives ? `tried ${formatTimes(attempts)}` : `delivered ${formatTimes(receives)}`;
      const moved = isExplained
        ? `${subject} was ${tries}. Now it goes to the dead-letter queue.`
        : `${subject} ${agree(ids, 'goes', 'go')} to the dead-letter queue.`;
      const whose = good.length < ids.length ? `For ${good.length} of them, only` : 'Only';
      return {
        text: good.length === 0 ? moved : `${moved} ${whose} another job of the batch failed.`,
        holds: unchanged(
          () => run.last(['itemEnqueued', 'letterExpired'], (later) => ids.includes(getItemId(later)))?.id,
        ),
        past: `${subject} went to the dead-letter queue.`,
      };
    },
  }),
  rule({
    id: 'redrive',
    on: ['commandGiven'],
    // Its effect comes only when the dead letters reach the queue.
    priority: ({ data }, run) =>
      data.command.do === 'redrive' && run.isUp(DEAD_LETTER_QUEUE) && getDeadLetters(run).length > 0
        ? Priority.High
        : undefined,
    format: () => ({ text: 'A redrive was started, to send dead letters back to the queue.' }),
  }),
  rule({
    id: 'redriven',
    on: ['itemEnqueued'],
    maxCount: 2,
    priority: ({ data }) => (data.redriven ? Priority.Normal : undefined),
    format(_, run, batch) {
      return { text: `${formatSubject(getJobIds(batch), run)} went back to the queue in a redrive.` };
    },
  }),
  rule({
    id: 'duplicateIgnored',
    on: ['duplicateRecognised'],
    maxCount: 2,
    priority: keyIfFirst,
    format: (entry, run) => ({
      text: `The album already has ${nameJob(getItemId(entry), run)}. It ignores the duplicate.`,
    }),
  }),
  rule({
    id: 'outageBegan',
    on: ['outageBegan'],
    priority: () => Priority.Key,
    format: (_, run) => ({
      text: 'Outage: the photo store refuses every call.',
      holds: () => isOutage(run),
      past: 'The photo store had an outage.',
    }),
  }),
  rule({
    id: 'outageEnded',
    on: ['outageEnded'],
    priority: () => Priority.Key,
    format(entry, run) {
      const began = run.last('outageBegan', ({ id }) => id < entry.id);
      const after = began ? `, after ${formatMs(getEntryMs(entry) - getEntryMs(began))}` : '';
      return {
        text: `The photo store is back${after}.`,
        holds: () => !isOutage(run) && run.isUp(entry.address),
        past: `An outage ended${after}.`,
      };
    },
  }),
  rule({
    id: 'queueFull',
    on: ['itemRefused'],
    maxCount: 3,
    priority: keyIfFirst,
    format: (entry, run) => ({
      text: `${capitalize(nameJob(getItemId(entry), run))} found the queue full, and was turned away.`,
    }),
  }),
  rule({
    id: 'prefetched',
    on: ['itemDelivered'],
    isRoutine: () => true,
    maxCount: 1,
    // The queue also delivers to a worker that is down or cut off, which takes nothing.
    priority: ({ data }, run) => (run.isUp(data.to) && run.isConnected(BROKER, data.to) ? Priority.High : undefined),
    format({ data: { to } }, run, batch) {
      const ids = getJobIds(batch.filter(({ data }) => data.to === to));
      if (ids.length < 2) return undefined;
      return {
        text: `${run.subject(to)} took ${nameJobs(ids, run)} in one batch. Their visibility timeouts all started together.`,
      };
    },
  }),
  rule({
    id: 'doneAtLast',
    on: ['effectApplied'],
    isRoutine: () => true,
    maxCount: 2,
    priority(entry, run) {
      if (entry.data.times > 1) return undefined;
      if (run.isNamedInQuestion(entry) || run.parameters.itemCount === 1) return Priority.High;
      const delivery = run.ofJob(getItemId(entry)).last('itemDelivered');
      return (delivery?.data.receiveCount ?? 0) > 1 ? Priority.Normal : undefined;
    },
    format(entry, run) {
      const job = getItemId(entry);
      const created = run.ofJob(job).last('itemCreated');
      return (
        created && {
          text: `${capitalize(nameJob(job, run))} is done, ${formatMs(getEntryMs(entry) - getEntryMs(created))} after it arrived.`,
        }
      );
    },
  }),
  rule({
    id: 'backlog',
    on: ['itemEnqueued'],
    maxCount: 4,
    priority: (_, run) => (isMilestone(countWaiting(run), 4) ? Priority.Normal : undefined),
    format(_, run) {
      const count = countWaiting(run);
      const isSameBottleneck = unchanged(() => describeBottleneck(run));
      return {
        text: `At least ${count} jobs are waiting.${describeBottleneck(run)}`,
        holds: () => countWaiting(run) >= count && isSameBottleneck(),
        past: 'Jobs piled up in the queue.',
      };
    },
  }),
  rule({
    id: 'outcome',
    on: ['effectApplied', 'jobLost', 'itemDeadLettered', 'itemDeleted'],
    maxCount: 1,
    priority: () => Priority.High,
    format(_, run) {
      const outcome = describeOutcome(run);
      return outcome && { ...outcome, holds: () => describeOutcome(run)?.text === outcome.text, isResult: true };
    },
  }),
];
