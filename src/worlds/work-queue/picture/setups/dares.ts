import { formatCounted } from '#common/format/format.ts';
import { areConnected } from '#engine/simulation/kernel/network.ts';
import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { WorldView } from '#engine/simulation/kernel/types.ts';
import {
  type Dare,
  type DareMoment,
  isInStage,
  needMore,
  needNo,
  typedConditions,
} from '../../../common/picture/dare.ts';
import type { WorkQueueMetricId } from '../../model/metrics/index.ts';
import { getCallTimeoutMs } from '../../model/protocol/timers.ts';
import type { WorkQueue } from '../../model/types.ts';
import { findStoreRecovery } from '../../model/userActions.ts';

type Moment = DareMoment<WorkQueue>;

const { metric, rise, level, count, flag, occurrences, findLast } = typedConditions<WorkQueue, WorkQueueMetricId>();

/** The set-up's visibility timeout. */
const LONG_JOB_MS = 4_000;
const OUTAGE_MS = 10_000;

const redrivenAndDone = occurrences(['workFinished'], ({ id, data: { itemId } }, moment) => {
  const before = findLast(
    moment,
    ['letterRedriven', 'workFinished'],
    (entry) => entry.id < id && entry.data.itemId === itemId,
  );
  return before?.kind === 'letterRedriven';
});

function noticeFailedRedrive(moment: Moment): string | undefined {
  const redrive = findLast(moment, ['letterRedriven']);
  const hasFailed =
    redrive &&
    findLast(moment, ['itemDeadLettered'], ({ id, data }) => id > redrive.id && data.itemId === redrive.data.itemId);
  return hasFailed && `Job ${redrive.data.itemId} failed again after its redrive. Remove the cause first.`;
}

const redrive: Dare<WorkQueue> = {
  id: 'redrive',
  say: 'Get two jobs into the dead-letter queue, then make them succeed.',
  actions: ['poisonItems', 'failureProbability', 'outage', 'redrive'],
  mainButtonId: 'poison-job',
  entryKinds: ['letterRedriven', 'workFinished', 'itemDeadLettered'],
  stages: [
    {
      say: 'Get 2 jobs into the dead-letter queue',
      hint: 'Press “Poison a job” twice, and wait for both jobs to run out of attempts.',
      when: [level(needMore('dead letter'), metric('deadLetters'), { min: 2 })],
    },
    {
      say: 'Make 2 jobs from the dead-letter queue succeed',
      hint: 'Remove the cause first: for poisoned jobs, press “Fix the bug”. Then press “Redrive”.',
      when: [
        count(({ missing }) => `Redrive and finish ${formatCounted(missing, 'more job')}.`, redrivenAndDone, {
          min: 2,
        }),
      ],
      findNotice: noticeFailedRedrive,
    },
  ],
  getLesson: () =>
    'The dead-letter queue kept the failed jobs, so you could send them again once they were able to succeed.',
};

const duplicatesAfterTimeout = occurrences(
  ['effectApplied', 'duplicateRecognised'],
  (entry, moment) =>
    (entry.kind === 'duplicateRecognised' || entry.data.times > 1) &&
    findLast(moment, ['visibilityExpired'], ({ data }) => data.itemId === entry.data.itemId) !== undefined,
);

/** It stayed hidden from its delivery until its worker deleted it. */
const longJobsInTime = occurrences(['itemDeleted'], ({ atMicros, data: { itemId, by, why } }, moment) => {
  const last = findLast(moment, ['itemDelivered', 'visibilityExpired'], ({ data }) => data.itemId === itemId);
  return (
    why === 'done' &&
    last?.kind === 'itemDelivered' &&
    last.data.to === by &&
    atMicros - last.atMicros > msToMicros(LONG_JOB_MS)
  );
});

const doneTwice: Dare<WorkQueue> = {
  id: 'done-twice',
  say: 'Make a long job run twice. Then make one run only once, without switching off retries.',
  actions: ['arrivalRatePerSecond', 'processingMs', 'workers', 'visibility'],
  mainSliderId: 'job-time',
  entryKinds: ['effectApplied', 'duplicateRecognised', 'itemDelivered', 'itemDeleted', 'visibilityExpired'],
  stages: [
    {
      say: 'Make a job time out so that it’s done twice',
      hint: 'Set “Load” to 0.5 jobs/s and “Job time” to 5 s, so that a worker is free when a job times out.',
      when: [count('No job has run again after a timeout yet.', duplicatesAfterTimeout, { min: 1 })],
      findNotice: (moment) =>
        metric('leasesExpired')(moment) > 0 && metric('ready')(moment) > moment.view.parameters.workers
          ? 'The queue is so long that the first worker can finish and delete a job before its second turn comes.'
          : undefined,
    },
    {
      say: 'Finish a job that takes over 4 s without a timeout',
      hint: 'Keep “Job time” at 5 s, and choose a longer or a renewed “Visibility timeout”.',
      countsWhile: 'retries are on',
      when: [
        flag('Switch retries back on.', ({ parameters }) => parameters.retryStrategy !== 'none'),
        count('No long job has finished in time in this step.', longJobsInTime, { min: 1 }),
      ],
    },
  ],
  getLesson: ({ view }) =>
    view.parameters.heartbeatMs > 0
      ? 'The worker renewed the timeout to show that it was still working. Otherwise, a queue can’t tell a slow worker from a crashed one.'
      : 'A queue can’t tell a slow worker from a crashed one, so the visibility timeout has to outlast the job.',
};

const isStoreAvailable = (view: WorldView<WorkQueue>): boolean =>
  findStoreRecovery(view) === undefined &&
  getProcesses(view, 'worker').some(({ address }) => areConnected(view.rules(), address, 'photo-store'));

/** Without its delays, the jobs would have run out of attempts: calls were refused, and the jobs came back later. */
function hasUsedBackoff(moment: Moment): boolean {
  const isInOutage = (entry: { readonly atMicros: number } | undefined) =>
    entry !== undefined && entry.atMicros > moment.stageMicros - msToMicros(OUTAGE_MS) && !isInStage(entry, moment);
  return (
    findLast(moment, ['callRefused'], isInOutage) !== undefined &&
    findLast(moment, ['itemReleased'], (entry) => isInOutage(entry) && entry.data.delayMs > 0) !== undefined
  );
}

const rideOutAnOutage: Dare<WorkQueue> = {
  id: 'ride-out-an-outage',
  say: 'Take the photo store down for 10 s without giving up on any job, then bring it back.',
  actions: ['retry', 'outage', 'crash', 'pause'],
  entryKinds: ['callRefused', 'itemReleased'],
  stages: [
    {
      say: 'Keep the photo store down for 10 s, giving up no job',
      hint: 'A job can use up its four attempts in seconds, so set “Retries” to “Backoff” before you press “Start an outage”.',
      when: [
        flag('The photo store is still working.', (view) => !isStoreAvailable(view)),
        count(needNo('giving up a job'), (moment) => rise('lost')(moment) + rise('deadLettered')(moment), { max: 0 }),
        count(needMore('new job'), rise('arrivals'), { min: 10 }),
      ],
      forMs: OUTAGE_MS,
    },
    {
      say: 'Bring the photo store back and finish 5 jobs',
      hint: 'To end the outage, press the photo store’s button again. The jobs return once their backoff is over.',
      countsWhile: 'the photo store is available',
      when: [
        flag('The photo store is still unavailable.', isStoreAvailable),
        count(needMore('job'), rise('completions'), { min: 5 }),
      ],
    },
  ],
  getLesson(moment) {
    const reason = hasUsedBackoff(moment)
      ? 'Backoff spread out the attempts, so no job ran out of them in those 10 s.'
      : 'During those 10 s, the jobs were stuck instead of failing.';
    const givenUp = metric('lost')(moment) + metric('deadLettered')(moment);
    return `${reason} ${givenUp > 0 ? `But at other times, this run gave up on ${formatCounted(givenUp, 'job')}.` : 'The cost was a long wait.'}`;
  },
};

export const retriesDares = [redrive, doneTwice, rideOutAnOutage] as const;

const SLOW_DOWN = 'Set “Slow store” to 12×';

/** A job that never gets the store's answer has no result, so it can't finish once, let alone twice. */
function noticeCallTimeouts({ view }: Moment): string | undefined {
  const callMs = view.parameters.dependencyMs * (getProcess(view, 'photo-store')?.slowFactor ?? 1);
  return callMs + 2 * view.parameters.storeLinkMs >= getCallTimeoutMs(view.parameters)
    ? `The store is so slow that every call times out, so no job can finish. ${SLOW_DOWN}.`
    : undefined;
}

const storedOnce: Dare<WorkQueue> = {
  id: 'stored-once',
  say: 'Get a job’s result stored twice. Then let a job run twice, but store its result only once.',
  actions: ['slow', 'idempotent'],
  entryKinds: ['duplicateRecognised'],
  stages: [
    {
      say: 'Get a job’s result stored twice',
      hint: `${SLOW_DOWN}, so that jobs outlast their visibility timeout.`,
      when: [level(needMore('duplicate'), metric('duplicates'), { min: 1 })],
      findNotice: noticeCallTimeouts,
    },
    {
      say: 'Let a job run twice without a duplicate',
      hint: 'Keep the store slow, and switch on “Idempotent workers”.',
      when: [
        count(
          'No repeated job has been recognised yet.',
          occurrences(['duplicateRecognised'], () => true),
          { min: 1 },
        ),
      ],
      findNotice: noticeCallTimeouts,
    },
  ],
  getLesson: () => 'The job still ran twice, but its idempotency key kept the second result from being stored.',
};

const outlastTheStore: Dare<WorkQueue> = {
  id: 'outlast-the-store',
  say: 'Finish three slow jobs before their visibility timeout runs out.',
  actions: ['slow', 'visibility'],
  entryKinds: doneTwice.entryKinds,
  stages: [
    {
      say: 'Finish 3 jobs of over 4 s without a timeout',
      hint: `${SLOW_DOWN}, and choose a longer or a renewed “Visibility timeout”.`,
      when: [count(needMore('slow job'), longJobsInTime, { min: 3 })],
      findNotice: noticeCallTimeouts,
    },
  ],
  getLesson: doneTwice.getLesson,
};

const redriveSlowJobs: Dare<WorkQueue> = {
  id: 'redrive-slow-jobs',
  say: 'Get two valid jobs into the dead-letter queue, then send them back and finish them.',
  actions: ['slow', 'outage', 'redrive'],
  entryKinds: redrive.entryKinds,
  stages: [
    { ...redrive.stages[0]!, hint: `${SLOW_DOWN}, and wait until two jobs have timed out three times each.` },
    { ...redrive.stages[1]!, hint: 'Set “Slow store” back to none, and then press “Redrive”.' },
  ],
  getLesson: () => 'Each timeout uses up a delivery, so a slow store can turn valid jobs into dead letters.',
};

export const slowStoreDares = [storedOnce, outlastTheStore, redriveSlowJobs] as const;
