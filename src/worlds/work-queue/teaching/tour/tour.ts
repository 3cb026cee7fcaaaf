import { formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { capitalize } from '#common/utils/text.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { Address, Command, ParamOverrides } from '#engine/simulation/kernel/types.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { at, setAll, startFrom } from '#engine/tours/start.ts';
import type { Beat, Preparation, Start, Tag, Tap, Tour } from '#engine/tours/tour.ts';
import { getStopwatch } from '#engine/tours/trial.ts';
import { BROKER, DEPENDENCY, RESULT_STORE } from '../../../common/model/addresses.ts';
import { DEAD_LETTER_QUEUE } from '../../model/protocol/index.ts';
import type { WorkQueue } from '../../model/types.ts';
import { catalogue } from '../../play.ts';
import { drawQueue, type Part } from './parts.ts';
import { type Queue, readQueue } from './queue.ts';

type QueueBeat = Beat<Queue, Part>;

const VISIBILITY_TIMEOUT_MS = 4_000;
/** A frozen worker wakes just after the other one has started on its job. */
const FREEZE_MS = 4_500;
const MAX_DELIVERIES = 5;
const OPENS_AT_MS = 1_000;

/** Jobs come only when the reader sends them. The preset's picture shows each result in the album. */
const start = (parameters: ParamOverrides<WorkQueue>, script: readonly ScenarioEntry<WorkQueue>[] = []): Start =>
  startFrom<WorkQueue>(catalogue, 'idempotent', {
    opensAtMs: OPENS_AT_MS,
    script,
    parameters: {
      arrivalRatePerSecond: 0,
      workers: 2,
      retryStrategy: 'requeue',
      maxAttempts: 0,
      maxReceiveCount: 0,
      idempotent: false,
      processingMs: 1_500,
      failAfterMs: 500,
      visibilityTimeoutMs: VISIBILITY_TIMEOUT_MS,
      lateDeleteAccepted: true,
      longPollMs: 20_000,
      linkMs: 300,
      storeLinkMs: 300,
      ...parameters,
    },
  });

const set = setAll<WorkQueue>;
const name = (worker: Address): string => worker.replace('-', ' ');
const job = (id: number): string => `job {job:${id}}`;

/** Raises the producer's limit, because a job that is submitted by hand has a long number. */
const submitUpTo = (itemCount: number): Command[] => set({ itemCount, arrivalRatePerSecond: 12 });

const sendUpTo = (id: number): Tap<Queue> => ({
  verb: 'send',
  targets: () => ['producer-1'],
  commands: () => submitUpTo(id),
});

/** Skips to where a worker is in the middle of this job. */
const workOn = (id: number): Preparation<Queue> => ({
  commands: () => submitUpTo(id),
  until: ({ newestJob, busy }) => newestJob === id && busy.length > 0,
  lingerMs: 300,
});

const kill: Tap<Queue> = { verb: 'kill', targets: ({ busy }) => busy, commands: (target) => [{ do: 'crash', target }] };

const freeze: Tap<Queue> = {
  verb: 'freeze',
  targets: ({ busy }) => busy,
  commands: (target) => [{ do: 'pause', target, forMs: FREEZE_MS }],
};

const sharing: readonly QueueBeat[] = [
  {
    id: 'job',
    start: start({ workers: 1, retryStrategy: 'none' }),
    ask: 'Making a thumbnail is slow, so your app, the **producer**, leaves it as a **job** in a queue. Tap the producer to send one.',
    tap: sendUpTo(1),
    watch: 'A worker takes it from there.',
    until: ({ done, isIdle }) => done === 1 && isIdle,
    result: `A **worker** took ${job(1)} and saved its thumbnail in the album. The producer didn’t have to wait.`,
  },
  {
    id: 'workers',
    prepare: [
      {
        commands: () => submitUpTo(5),
        until: ({ waiting, busy }) => waiting === 3 && busy.length === 1,
        lingerMs: 200,
      },
    ],
    ask: 'Four more photos have arrived. A worker does one job at a time, so three must wait.',
    press: { label: 'Start worker 2', commands: () => set({ workers: 2 }) },
    watch: 'Whoever is free takes the next job.',
    until: ({ done, isIdle }) => done === 5 && isIdle,
    speed: 1.6,
    result: 'The workers shared the jobs, and your app didn’t have to change.',
  },
];

const crashes: readonly QueueBeat[] = [
  {
    id: 'crash',
    prepare: [workOn(6)],
    show: ['floor'],
    ask: ({ busy }) =>
      `This queue deletes a job as soon as a worker takes it. Tap ${name(busy[0]!)} to kill it in the middle of ${job(6)}.`,
    tap: kill,
    until: ({ lost }) => lost === 1,
    lingerMs: 700,
    result: `${capitalize(job(6))} is {failed:lost}, because the worker had the only copy.`,
    highlight: () => ['job 6'],
  },
  {
    id: 'hidden',
    start: start({}),
    reveal: ['hidden jobs', 'acks'],
    ask: 'So start again, with a queue that keeps each job until it’s done. Tap the producer.',
    tap: sendUpTo(1),
    until: ({ busy }) => busy.length > 0,
    lingerMs: 400,
    result: ({ busy }) =>
      `While ${name(busy[0]!)} has ${job(1)}, the queue keeps a copy, **hidden** from the other worker.`,
    highlight: () => [BROKER],
  },
  {
    id: 'ack',
    watch: 'The worker saves its result first.',
    until: ({ isAckInFlight }) => isAckInFlight,
    lingerMs: 150,
    result:
      'After saving the result, the worker sends an **acknowledgement**, or {working:ack}. Only then does the queue delete the job.',
  },
  {
    id: 'crash-again',
    prepare: [{ until: ({ isIdle }) => isIdle, lingerMs: 400 }, workOn(2)],
    ask: ({ busy }) => `Now try to lose a job again: kill ${name(busy[0]!)} while it has ${job(2)}.`,
    tap: kill,
  },
  {
    id: 'timeout',
    ask: `The queue still has ${job(2)}. When will the other worker get it?`,
    bet: {
      options: ['Immediately', 'Later', 'Never'],
      outcome: (now, { before }) => (now.nowMicros - before.nowMicros > 1_000_000 ? 'Later' : 'Immediately'),
    },
    showAfterQuestion: ['timeout'],
    watch: 'The queue waits for the ack, until its {delayed:ring} runs out.',
    until: ({ busy }) => busy.length > 0,
    result: `The queue can’t see a crash, so it waits ${VISIBILITY_TIMEOUT_MS / 1_000} s from each delivery for the ack. After that {delayed:visibility timeout}, the blue ring, it delivered ${job(2)} again.`,
    highlight: ({ busy }) => busy,
  },
];

const TURN = { jobs: 6, jobMs: 1_000, deadlineMs: 8_000 } as const;

const chooseTimeout: QueueBeat = {
  id: 'choose-timeout',
  ask: `Six jobs take ${formatMs(TURN.jobMs)} each, and a worker will crash. Choose a {delayed:timeout} that gets them all done within ${formatMs(TURN.deadlineMs)}, without a {duplicate:duplicate}.`,
  until: ({ nowMicros, done, isIdle }) =>
    (done === TURN.jobs && isIdle) || microsToMs(nowMicros) >= OPENS_AT_MS + TURN.deadlineMs,
  speed: 1.2,
  turn: {
    label: 'Visibility timeout',
    values: [500, 1_000, 2_000, 3_000, 5_000, 10_000, 15_000, 30_000],
    format: formatMs,
    initial: 500,
    good: 3_000,
    start: (visibilityTimeoutMs) =>
      start({ visibilityTimeoutMs, workers: 4, processingMs: TURN.jobMs, linkMs: 100, storeLinkMs: 100 }, [
        ...at<WorkQueue>(OPENS_AT_MS, set({ itemCount: TURN.jobs, arrivalRatePerSecond: 1 })),
        { atMs: OPENS_AT_MS + 1_700, do: 'crash', target: 'worker-1' },
        // The run must have an event at the deadline to stop on.
        ...at<WorkQueue>(OPENS_AT_MS + TURN.deadlineMs, set({ arrivalRatePerSecond: 0 })),
      ]),
    figure: getStopwatch(OPENS_AT_MS),
    judge({ done, duplicates }, { value }) {
      if (duplicates > 0)
        return {
          isMet: false,
          text: `Too short: {duplicate:${formatCounted(duplicates, 'duplicate')}}, and the goal is none. The queue gave up on healthy workers before they could ack. Try a longer timeout.`,
          highlight: [RESULT_STORE],
        };
      if (done < TURN.jobs)
        return {
          isMet: false,
          text: `Too long: the ${formatMs(TURN.deadlineMs)} are up, and ${job(1)} isn’t done. The queue hides it for ${formatMs(value)}, though its worker is dead. Try a shorter timeout.`,
          highlight: ['job 1'],
        };
      return {
        isMet: true,
        text: `All six are done, once each. ${formatMs(value)} outlasts a job, but soon frees a dead worker’s job. But a worker that freezes for longer still causes a duplicate.`,
      };
    },
  },
};

const UNIQUE_KEY: Tag = { address: RESULT_STORE, words: 'unique job IDs', tone: 'working' };

const duplicates: readonly QueueBeat[] = [
  {
    id: 'freeze',
    reveal: ['timeout'],
    start: start({}),
    prepare: [workOn(1)],
    ask: ({ busy }) =>
      `Workers can also stall, say in a long garbage collection. In this new run, tap ${name(busy[0]!)} to freeze it until after the {delayed:timeout}.`,
    tap: freeze,
  },
  {
    id: 'twice',
    ask: `The worker will carry on when it wakes. How many times will ${job(1)} run?`,
    bet: { options: ['Once', 'Twice'], outcome: ({ busy }) => (busy.length === 2 ? 'Twice' : 'Once') },
    watch: 'Watch the timeout run down.',
    speed: 1.2,
    until: ({ busy }) => busy.length === 2,
    lingerMs: 100,
    result: `The queue can’t tell a frozen worker from a dead one, so it delivered ${job(1)} again. Now both workers have it.`,
    highlight: ({ busy }) => busy,
  },
  {
    id: 'at-least-once',
    watch: 'Neither worker knows about the other.',
    until: ({ duplicates, isIdle }) => duplicates === 1 && isIdle,
    result:
      'The album now has a {duplicate:duplicate}. That’s **at-least-once delivery**: a job isn’t lost, but it’s sometimes repeated, even if it’s a payment.',
    highlight: () => [RESULT_STORE],
  },
  chooseTimeout,
  {
    id: 'check-ids',
    start: start({ idempotent: true }),
    tags: () => [UNIQUE_KEY],
    prepare: [workOn(1)],
    ask: ({ busy }) =>
      `So make repeats harmless. This album takes only one result for each job’s ID, like a unique key in a database. Freeze ${name(busy[0]!)} once more.`,
    tap: freeze,
  },
  {
    id: 'idempotent',
    tags: ({ ignored }) => (ignored === 0 ? [UNIQUE_KEY] : []),
    ask: `With that key, how many times will ${job(1)} run?`,
    bet: { options: ['Once', 'Twice'], outcome: ({ done, ignored }) => (done + ignored === 2 ? 'Twice' : 'Once') },
    watch: 'Keep an eye on the album.',
    until: ({ ignored, isIdle }) => ignored === 1 && isIdle,
    speed: 1.6,
    result:
      'The job still ran twice, but the album ignored the second result. That makes the job **idempotent**: safe to repeat. A payment needs an ID check of its own.',
    highlight: () => [RESULT_STORE],
  },
];

const retries: readonly QueueBeat[] = [
  {
    id: 'outage',
    start: start({
      retryStrategy: 'exponential',
      jitter: 'none',
      backoffBaseMs: 500,
      processingMs: 500,
      idempotent: true,
      dependencyConcurrency: 20,
      dependencyMs: 300,
    }),
    reveal: ['failures'],
    ask: 'Real jobs depend on other services, such as this photo store. Tap the store to take it down, just as a job arrives.',
    tap: { verb: 'break', targets: () => [DEPENDENCY], commands: () => [{ do: 'outage' }, ...submitUpTo(1)] },
    watch: 'The worker tells the queue that the job has failed.',
    speed: 1.1,
    until: ({ failures, waitingToRetry }) => failures === 2 && waitingToRetry === 1,
    result: `${capitalize(job(1))} has failed twice. Each time, the worker asked for a later **retry**: in 1 s, and now in 2 s. That **backoff** gives the store time to recover.`,
    highlight: () => [BROKER],
  },
  {
    id: 'recovery',
    ask: `Now the store will recover, and ${job(2)} will arrive. Which job will reach the album first?`,
    bet: {
      options: ['Job 1', 'Job 2'],
      commands: () => [{ do: 'recover' }, ...submitUpTo(2)],
      outcome: ({ album }) => `Job ${album[0]}`,
    },
    watch: `${capitalize(job(1))} is still backing off.`,
    until: ({ done }) => done === 1,
    lingerMs: 200,
    result: `${capitalize(job(2))} overtook ${job(1)}, which is only now getting its third attempt. So retries save a job, but don’t count on a queue to keep jobs in **order**.`,
    highlight: () => ['job 1', 'job 2'],
  },
  {
    id: 'poison',
    prepare: [
      { until: ({ isIdle }) => isIdle },
      {
        commands: () => [...set({ poisonItems: [3] }), ...submitUpTo(3)],
        until: ({ newestJob, failures, waitingToRetry }) => newestJob === 3 && failures === 1 && waitingToRetry === 1,
      },
    ],
    ask: `${capitalize(job(3))}, with the skull, has a format that no worker can read, so it will always fail. What will the queue do?`,
    bet: {
      options: ['Keep retrying', 'Give up'],
      outcome: ({ waitingToRetry }) => (waitingToRetry === 1 ? 'Keep retrying' : 'Give up'),
    },
    until: ({ failures, waitingToRetry }) => failures === MAX_DELIVERIES - 1 && waitingToRetry === 1,
    speed: 2.4,
    result:
      'The queue can’t tell this failure from an outage, so it keeps retrying. A job that can never succeed is called a **poison message**.',
    highlight: () => ['job 3'],
  },
  {
    id: 'dead-letter',
    ask: 'It has failed four times, and each attempt wastes a worker’s time. So allow each job only five deliveries.',
    press: { label: 'Set the limit', commands: () => set({ maxReceiveCount: MAX_DELIVERIES }) },
    watch: 'The job gets one last attempt.',
    until: ({ deadLetters }) => deadLetters === 1,
    speed: 4,
    result: `The queue moved ${job(3)} to a **dead-letter queue**. It waits there for you, though many queues delete it after some days.`,
    highlight: () => [DEAD_LETTER_QUEUE],
  },
  {
    id: 'redrive',
    ask: 'Say that you’ve taught the workers to read that format. Tap the dead-letter queue to resend the job.',
    tap: {
      verb: 'resend',
      targets: () => [DEAD_LETTER_QUEUE],
      commands: () => [...set({ poisonMended: true }), { do: 'redrive' }],
    },
    until: ({ done, isIdle }) => done === 3 && isIdle,
    speed: 1.2,
    result: 'Every photo has its thumbnail. Sending dead letters again is called a **redrive**.',
    highlight: () => [RESULT_STORE],
  },
];

const ending: readonly QueueBeat[] = [
  {
    id: 'at-work',
    result:
      'You’ll meet this in Amazon SQS, where the ack is “delete”, and in Azure Service Bus, where it’s “complete”. In both, you add the backoff yourself.',
  },
  {
    id: 'checks',
    result:
      'At work, make the timeout outlast your slowest job. Service Bus allows five minutes, so renew it during longer jobs. And set an alert on dead letters.',
  },
  {
    id: 'end',
    tags: () => [
      { address: 'worker-1', words: 'ack, backoff', tone: 'working' },
      { address: RESULT_STORE, words: 'idempotent', tone: 'working' },
      { address: 'worker-2', words: 'ack, backoff', tone: 'working' },
      { address: DEAD_LETTER_QUEUE, words: 'limit', tone: 'working' },
    ],
    result:
      'So **acknowledge** a job only when it’s done, and make it **idempotent**. Retry with **backoff**, but only up to a **limit**. Now break it yourself.',
  },
];

export const tour: Tour<Queue, Part> = {
  speed: 0.8,
  closeUpMs: 700,
  read: readQueue,
  draw: drawQueue,
  beats: [...sharing, ...crashes, ...duplicates, ...retries, ...ending],
};
