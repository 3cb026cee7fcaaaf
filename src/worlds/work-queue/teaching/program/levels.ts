import type { ParamOverrides } from '#engine/simulation/kernel/types.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { RESULT_STORE } from '../../../common/model/addresses.ts';
import { createFreePlay } from '../../../common/programs/freePlay.ts';
import { around } from '../../../common/programs/levelHelpers.ts';
import type { Level } from '../../../common/programs/program.ts';
import type { WorkQueue } from '../../model/types.ts';
import {
  firstRetryWithin,
  goodJobsSaved,
  noDuplicates,
  poisonSetAside,
  queueEmptyWithin,
  refusedAtMost,
  workersResumeWithin,
  workersSurvive,
} from './checks.ts';
import {
  getDeliveryPattern,
  getIdempotencyPattern,
  getPoisonPattern,
  getRecoveryPattern,
  getRetryPattern,
} from './patterns.ts';
import * as code from './solutions.ts';

type Script = readonly ScenarioEntry<WorkQueue>[];

const MINUTE_MS = 60_000;
const ARRIVAL_INTERVAL_MS = 2_000;

const parameters = {
  workers: 3,
  itemCount: 6,
  arrivalRatePerSecond: 1_000 / ARRIVAL_INTERVAL_MS,
  processingMs: 1_200,
  failAfterMs: 600,
  failureProbability: 0.25,
  visibilityTimeoutMs: 10_000,
  linkMs: 250,
  storeLinkMs: 200,
  linkJitterMs: 40,
  dependencyConcurrency: 12,
  dependencyMs: 100,
  dependencyRefuseMs: 50,
  // Neither limit is ever reached. They make the picture show the dead letters and the floor.
  maxReceiveCount: 1_000,
  deadLetterRetentionMs: 3_600_000,
} as const satisfies ParamOverrides<WorkQueue>;

const killWorker = (atMs: number) => ({ atMs, do: 'crash', target: 'busy-worker' }) as const;
const pauseWorker = (atMs: number) => ({ atMs, do: 'pause', target: 'busy-worker', forMs: 14_000 }) as const;
const submitUpTo = (atMs: number, value: number) => ({ atMs, do: 'set', parameter: 'itemCount', value }) as const;

const scheduleOutage = (atMs: number, forMs: number): Script => [
  { atMs, do: 'outage' },
  { atMs: atMs + forMs, do: 'recover' },
];

const failures: Level<WorkQueue> = {
  id: 'failures',
  title: 'Failures',
  brief:
    'Three workers run your code. A job’s first two attempts can fail, and busy workers get killed. After a kill or an uncaught error, a worker restarts 5 s later and remembers nothing. Make sure no job is lost.',
  goal: 'Make sure no job is lost, even if an attempt fails or a worker is killed.',
  idea: 'Receiving a job doesn’t delete it. The queue just hides it for 10 s (the visibility timeout), then delivers it again if it’s still there.',
  hint: 'A killed process never runs its `catch` or `finally`, so leave the job in the queue until its thumbnail is saved.',
  getPattern: getDeliveryPattern,
  solution: code.DELETE_LAST,
  wrongEdits: [code.LOG_THE_ERROR, code.DELETE_BEFORE_SAVE],
  introduces: ['queue.receive', 'queue.delete', 'photos.resize'],
  seedCount: 20,
  untilMs: 3 * MINUTE_MS,
  parameters: { ...parameters, itemCount: 8 },
  getScript: (seed) => [killWorker(around(5_500, seed)), killWorker(around(12_000, seed))],
  checks: [goodJobsSaved, queueEmptyWithin(3 * MINUTE_MS)],
};

const poison: Level<WorkQueue> = {
  id: 'poison',
  title: 'Poison',
  brief:
    'Two jobs are poison messages: their resize fails every time. A valid job can fail with the same error, but only on its first two attempts. Set the poison messages aside without giving up on any valid job.',
  goal: 'Set the poison messages aside without giving up on any valid job.',
  idea: 'A dead-letter queue holds the jobs you give up on, so that someone can look at them later.',
  hint: 'Catch the error. If `job.deliveryCount` has reached 3, call `queue.deadLetter`. Otherwise, call `queue.release` so the job gets another try.',
  getPattern: getPoisonPattern,
  solution: code.DEAD_LETTER,
  wrongEdits: [code.GIVE_UP_AT_ONCE, code.DELETE_POISON],
  introduces: ['queue.release', 'queue.deadLetter', 'job.deliveryCount'],
  seedCount: 20,
  untilMs: 5 * MINUTE_MS,
  parameters,
  getParameters: (seed) => ({ poisonItems: [1 + (seed % 3), 4 + (seed % 2)] }),
  getScript: () => [],
  // The limit is above the visibility timeout, so that a worker may simply crash on an error.
  checks: [goodJobsSaved, poisonSetAside, firstRetryWithin(12_000), queueEmptyWithin(5 * MINUTE_MS)],
};

const countJobsBeforeOutage = (seed: number): number => seed % 3;
/** Many jobs test the load. A single one is retried the most, and so tests the longest waits. */
const countJobsInOutage = (seed: number): number => (seed % 2 === 1 ? 6 : 1);

const outage: Level<WorkQueue> = {
  id: 'outage',
  title: 'Outage',
  brief:
    'The photo store goes down for 40 s and refuses every call. Get through the outage without flooding the store or giving up on valid jobs.',
  goal: 'Get through a 40 s outage without flooding the store or giving up on valid jobs.',
  idea: 'During an outage every job fails, so a failure doesn’t tell you anything about the job. Retrying quickly only adds load.',
  hint: 'Don’t give up on a job when `error.name` is `Unavailable`. Call `queue.release` with a delay of a few seconds, and make the delay grow with `job.deliveryCount`.',
  getPattern: getRetryPattern,
  solution: code.BACK_OFF,
  wrongEdits: [code.GIVE_UP_IN_OUTAGE, code.RETRY_EACH_SECOND],
  introduces: ['queue.release', 'error.name'],
  seedCount: 20,
  untilMs: 3 * MINUTE_MS,
  parameters: { ...parameters, failureProbability: 0 },
  getParameters: (seed) => ({ itemCount: countJobsBeforeOutage(seed) + countJobsInOutage(seed) }),
  getScript: (seed) => scheduleOutage((countJobsBeforeOutage(seed) + 1) * ARRIVAL_INTERVAL_MS, 40_000),
  checks: [goodJobsSaved, refusedAtMost(60), workersResumeWithin(50_000), queueEmptyWithin(3 * MINUTE_MS)],
};

const duplicates: Level<WorkQueue> = {
  id: 'duplicates',
  title: 'Duplicates',
  brief:
    'A worker is frozen for 14 s, so the queue delivers its job to another worker. A save also times out, and it may or may not have worked. Make sure each thumbnail is saved exactly once.',
  goal: 'Save each thumbnail exactly once, even if its job is delivered twice.',
  idea: 'An operation is idempotent if doing it twice has the same effect as doing it once.',
  hint: 'A worker can’t know what another worker has saved, but the album can. Pass `album.save` a key that’s the same in every delivery of the job.',
  getPattern: getIdempotencyPattern,
  solution: code.IDEMPOTENT,
  wrongEdits: [code.CHECK_THEN_SAVE, code.RANDOM_KEY],
  introduces: ['album.save', 'job.id'],
  seedCount: 20,
  untilMs: 3 * MINUTE_MS,
  parameters: { ...parameters, itemCount: 5, failureProbability: 0 },
  getScript: (seed) => [
    pauseWorker(around(2_600, seed)),
    { atMs: around(8_000, seed), do: 'drop', kind: seed % 2 === 1 ? 'stored' : 'store' },
  ],
  checks: [goodJobsSaved, noDuplicates, queueEmptyWithin(3 * MINUTE_MS)],
};

const LOST_MESSAGES = ['call', 'deleted', 'delete', 'stored'] as const;

/** The jobs come in waves, each with its own faults, so that no valid job meets enough of them to use up a sensible limit. */
function getBadDayScript(seed: number): Script {
  const albumLinks = { from: RESULT_STORE, to: 'other-workers' };
  const script: Script = [
    killWorker(around(2_600, seed)),
    ...scheduleOutage(4_000, 11_000),
    { atMs: 15_000, do: 'drop', kind: 'store' },

    submitUpTo(30_000, 7),
    pauseWorker(around(32_600, seed)),
    { atMs: 35_000, do: 'cut', ...albumLinks },
    { atMs: 49_000, do: 'mend', ...albumLinks },

    submitUpTo(58_000, 9),
    killWorker(around(60_600, seed)),
    ...scheduleOutage(62_000, 6_000),
    { atMs: 68_000, do: 'drop', kind: LOST_MESSAGES[seed % LOST_MESSAGES.length]! },

    submitUpTo(76_000, 11),
  ];
  return script.toSorted((a, b) => a.atMs - b.atMs);
}

const badDay: Level<WorkQueue> = {
  id: 'bad-day',
  title: 'Bad day',
  brief:
    'For 70 s, your workers face crashes, outages, a freeze, timeouts and a poison message. Then everything recovers. Save every valid job exactly once, set the poison message aside and keep all your workers going.',
  goal: 'Save every valid job exactly once, set the poison message aside and keep going.',
  idea: 'Any fault can raise a job’s delivery count, so a high count alone doesn’t prove that the job is a poison message.',
  hint: '`ResizeFailed` is the only error that tells you something about the job itself. After any other error, leave the job in the queue and carry on.',
  getPattern: getRecoveryPattern,
  solution: code.CLASSIFY_ERRORS,
  wrongEdits: [code.TIMEOUT_MEANS_SAVED, code.RETURN_AT_TIMEOUT],
  introduces: ['error.name'],
  seedCount: 20,
  untilMs: 6 * MINUTE_MS,
  parameters: { ...parameters, itemCount: 4 },
  getParameters: (seed) => ({ poisonItems: [1 + (seed % 4)] }),
  getScript: getBadDayScript,
  checks: [goodJobsSaved, noDuplicates, poisonSetAside, workersSurvive, queueEmptyWithin(6 * MINUTE_MS)],
};

/** *Poison* comes before *Outage*, because a limit on deliveries is what an outage breaks. */
export const levels = [failures, poison, outage, duplicates, badDay];

export const freePlay = createFreePlay<WorkQueue>(levels, {
  untilMs: 3 * MINUTE_MS,
  parameters: { ...parameters, itemCount: 45, failureProbability: 0 },
  checks: [goodJobsSaved, noDuplicates, queueEmptyWithin(3 * MINUTE_MS)],
});
