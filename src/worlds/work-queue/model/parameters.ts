import { HOUR_MS, MAX_JOB_MS } from '#engine/simulation/scenarios/commands.ts';
import {
  choice,
  count,
  factor,
  group,
  ms,
  numbers,
  off,
  type ParamsOf,
  perSecond,
  probability,
} from '#engine/simulation/scenarios/parameterBuilder.ts';
import type { ParameterDescription } from '#engine/simulation/scenarios/types.ts';
import { arrivalParameters } from '../../common/model/arrivalParameters.ts';
import { plainJobsParameter } from '../../common/model/plainJobs.ts';
import { gracePeriodParameter } from '../../common/model/plannedStop.ts';
import { MAX_POISON_ID, MAX_POISON_ITEMS } from '../../common/model/poison.ts';

// No type annotation here: it would erase the names and types that `Params` is inferred from.
const definitions = [
  ...group('Work', {
    failureProbability: probability('Failure rate', 'How likely an attempt is to hit a transient failure.', 0, {
      appliesToNew: 'attempts',
      role: 'fault',
      phrase: (value) => `${value} of the attempts fail`,
    }),
  }),
  ...group('Retries', {
    retryStrategy: choice(
      'Retry strategy',
      'What happens to a job after a failed attempt.',
      {
        none: [
          'None (at-most-once)',
          'The worker deletes the job before it starts. If the attempt fails, the job is lost.',
        ],
        immediate: ['Immediate', 'The worker tries again immediately, until it has used up its attempts.'],
        requeue: ['Requeue', 'The job goes back to the queue immediately. Any free worker can take it.'],
        exponential: ['Exponential backoff', 'The job goes back to the queue, with a longer delay after each failure.'],
      },
      { default: 'requeue', unsafe: { none: 'the worker deletes each job before it starts on it' } },
    ),
    maxAttempts: count(
      'Maximum attempts',
      'After this many failed attempts the worker gives up. Without retries, a job gets only one attempt.',
      0,
      { sliderMax: 50, max: 1_000, words: { 0: 'no limit' }, isZeroUnlimited: true, onlyRaised: true },
    ),
    maxReceiveCount: count(
      'Maximum deliveries',
      'After this many deliveries the job goes to the dead-letter queue. If this is off, a job is lost when the worker gives up on it.',
      0,
      {
        max: 1_000,
        scale: 'log',
        words: { 0: 'off' },
        isZeroUnlimited: true,
        sane: [3, 20],
        hiddenCosts: { lowered: 'Somebody has to look after the dead letters.' },
      },
    ),
    backoffBaseMs: ms('Backoff base', 'The first delay is this time multiplied by the backoff factor.', 500, {
      min: 1,
      sliderMax: 60_000,
      max: 12 * HOUR_MS,
      appliesToNew: 'retries',
      staysBelow: 'backoffCapMs',
    }),
    backoffFactor: factor('Backoff factor', 'Each delay is this many times as long as the one before.', 2),
    // A backoff hides the job, and SQS hides one for at most 12 hours.
    backoffCapMs: ms('Backoff cap', 'No delay is longer than this.', 8_000, {
      min: 1,
      sliderMax: 900_000,
      max: 12 * HOUR_MS,
    }),
    backoffMaxDoublings: count(
      'Maximum doublings',
      'After this many doublings, the delay grows by a fixed amount each time, as in Google Cloud Tasks.',
      0,
      { max: 16, words: { 0: 'no limit' }, isZeroUnlimited: true },
    ),
    jitter: choice('Jitter', 'Makes the delays random, so jobs that failed together don’t retry together.', {
      none: ['None', 'Every job waits the full time.'],
      full: ['Full', 'A random time between zero and the full delay.'],
      equal: ['Equal', 'Half the delay, plus a random part of the other half.'],
      decorrelated: ['Decorrelated', 'A random time between the base and three times the previous delay.'],
    }),
  }),
  ...group('Work', {
    poisonProbability: probability('Share of poison messages', 'How many of the jobs can never succeed.', 0, {
      role: 'fault',
      phrase: (value) => `${value} of the jobs are poison messages`,
    }),
    poisonItems: numbers('Poison messages', 'The numbers of the jobs that can never succeed.', {
      noun: 'job',
      verb: 'Poison',
      min: 1,
      max: MAX_POISON_ID,
      most: MAX_POISON_ITEMS,
      role: 'fault',
      phrase: (value, count) =>
        count === 1 ? `job ${value} is a poison message` : `jobs ${value} are poison messages`,
    }),
    poisonMended: off('Fix deployed', 'The workers run new code that can handle the poison messages.', {
      role: 'given',
    }),
    processingMs: ms('Processing time', 'How long a worker takes for an ordinary job.', 1_500, {
      sliderMax: 600_000,
      max: MAX_JOB_MS,
      step: 10,
      appliesToNew: 'attempts',
      role: 'workload',
      phrase: (value) => `a job takes ${value}`,
    }),
    failAfterMs: ms('Time until failure', 'How long a failing attempt runs before it fails.', 0, {
      sliderMax: 600_000,
      max: MAX_JOB_MS,
      step: 10,
      words: { 0: 'as long as a successful one' },
      appliesToNew: 'attempts',
      role: 'workload',
    }),
    jobTimeoutMs: ms(
      'Job timeout',
      'If an attempt takes longer than this, the worker stops it and counts it as failed.',
      0,
      {
        sliderMax: 600_000,
        max: MAX_JOB_MS,
        step: 100,
        words: { 0: 'off' },
        isZeroUnlimited: true,
        hiddenCosts: { lowered: 'A job that really needs longer can never finish.' },
      },
    ),
    itemSize: choice(
      'Job sizes',
      'How much the work differs from job to job. The average stays the same.',
      {
        constant: ['All equal', 'Every job takes the same amount of work.'],
        exponential: ['Mixed', 'Many small jobs, some large ones (exponential).'],
        heavyTailed: ['A few huge jobs', 'Most jobs are small, a few are huge (Pareto, shape 2.2).'],
      },
      { role: 'workload', phrase: () => 'some jobs are much larger than others' },
    ),
  }),
  ...group('Arrivals', {
    asRecorded: off(
      'As it was',
      'The queue delivers each job as your log says. If this is off, the settings decide what happens to your jobs.',
      { changes: 'now', hearers: ['broker'], ofRecord: true, role: 'given' },
    ),
    ...arrivalParameters,
    ...plainJobsParameter,
  }),
  ...group('Workers', {
    workers: count('Workers', 'How many workers there are. If you lower this, surplus workers are told to stop.', 3, {
      changes: 'now',
      role: 'capacity',
    }),
    // The largest batch that AWS Lambda takes from a standard SQS queue.
    fetchCount: count(
      'Batch size',
      'How many jobs a worker fetches at a time. It works through them one by one, but their visibility timeouts all start together.',
      1,
      {
        min: 1,
        sliderMax: 100,
        max: 10_000,
        scale: 'log',
        hiddenCosts: { lowered: 'The workers call the queue more often.' },
        phrase: (value) => `a worker fetches ${value} ${value === '1' ? 'job' : 'jobs'} at a time`,
      },
    ),
    fetchAgain: choice(
      'Next fetch',
      'If a worker fetches several jobs at a time, this decides when it asks for more.',
      {
        whenDone: ['When all are done', 'The worker takes one batch at a time, as most consumers of SQS do.'],
        early: [
          'After each job',
          'The worker prefetches, as with RabbitMQ or Service Bus, so it always has its next jobs ready.',
        ],
      },
    ),
    batchFailure: choice(
      'Failure in a batch',
      'What happens to the rest of a batch when one job fails.',
      {
        perJob: [
          'Only that job fails',
          'Each job is deleted as soon as it is done, like the successful jobs of a partial batch response in AWS Lambda.',
        ],
        wholeBatch: [
          'The whole batch fails',
          'The jobs are deleted only if all succeed. Otherwise all return when their visibility timeout ends, as in AWS Lambda by default.',
        ],
      },
      { unsafe: { wholeBatch: 'one failure fails the whole batch' } },
    ),
    idempotent: off(
      'Idempotent results',
      'If a job is done twice, the album recognises its idempotency key and ignores the duplicate.',
      { hiddenCosts: { true: 'The work is still repeated, even though only one result is saved.' } },
    ),
    heartbeatMs: ms('Heartbeat interval', 'A busy worker renews the visibility timeout at this interval.', 0, {
      sliderMax: 600_000,
      max: 12 * HOUR_MS,
      step: 100,
      words: { 0: 'never' },
      isZeroUnlimited: true,
      hiddenCosts: { lowered: 'A worker that hangs can keep its job forever.' },
    }),
    longPollMs: ms('Long polling', 'How long an empty queue waits for a new job before it answers a worker.', 20_000, {
      max: 20_000,
      step: 100,
      scale: undefined,
      words: { 0: 'off' },
    }),
    pollIntervalMs: ms('Polling interval', 'How long a worker waits before it asks an empty queue again.', 0, {
      sliderMax: 60_000,
      max: HOUR_MS,
      step: 100,
      scale: undefined,
      words: { 0: 'none' },
      sane: [100, 20_000],
    }),
  }),
  ...group('Queue', {
    visibilityTimeoutMs: ms(
      'Visibility timeout',
      'How long the queue hides a delivered job from other workers. A delete that arrives exactly as the timeout ends is too late.',
      10_000,
      {
        max: 43_200_000,
        step: 100,
        appliesToNew: 'timeouts',
        hiddenCosts: {
          raised: 'The jobs of a crashed worker wait longer.',
          lowered: 'A job that takes longer than this is delivered again.',
        },
      },
    ),
    lateDeleteAccepted: off(
      'Accept late deletes',
      'A worker can still delete a job after its visibility timeout has run out.',
    ),
    returnTo: choice(
      'Position of returned jobs',
      'Where a job that comes back joins the queue. SQS guarantees no order; Service Bus and usually RabbitMQ put it near the front.',
      {
        back: ['Back', 'Behind all waiting jobs.'],
        front: ['Front', 'Ahead of all waiting jobs.'],
      },
    ),
    fairQueue: off('Fair queue', 'The jobs of other tenants are delivered before those of a bulk import.', {
      hiddenCosts: { true: 'The import finishes later.' },
    }),
    dispatchRatePerSecond: perSecond(
      'Dispatch rate',
      'The queue delivers at most this many jobs each second, retries included.',
      0,
      {
        max: 500,
        words: { 0: 'no limit' },
        isZeroUnlimited: true,
        hearers: ['broker'],
        hiddenCosts: { lowered: 'Jobs wait in the queue instead.' },
      },
    ),
    dispatchBurst: count(
      'Dispatch burst',
      'After a quiet period, the queue can deliver this many jobs in one burst.',
      1,
      {
        min: 1,
        max: 500,
        sliderMax: 20,
        hearers: ['broker'],
      },
    ),
    fifoGroups: count(
      'FIFO groups',
      'Makes this a FIFO queue. The jobs of a group keep their order, and only one of them is in flight at a time.',
      0,
      {
        scale: 'log',
        words: { 0: 'off: a standard queue' },
        changes: 'restart',
        role: 'workload',
      },
    ),
    deduplicationMs: ms(
      'Deduplication window',
      'If a job is submitted again within this time, the queue accepts the duplicate and drops it.',
      0,
      { max: 604_800_000, step: 1_000, words: { 0: 'off' } },
    ),
    queueCapacity: count(
      'Queue capacity',
      'How many jobs the queue can hold, including those in flight. It refuses any more.',
      0,
      { max: 120_000, scale: 'log', words: { 0: 'no limit' }, isZeroUnlimited: true, onlyRaised: true },
    ),
    retentionMs: ms('Retention period', 'The queue throws away jobs that are older than this.', 0, {
      max: 1_209_600_000,
      step: 1_000,
      words: { 0: 'forever' },
      isZeroUnlimited: true,
      onlyRaised: true,
    }),
    deadLetterRetentionMs: ms(
      'Retention of dead letters',
      'The dead-letter queue throws away jobs that are older than this. A job’s age counts from when it was submitted or, with a FIFO queue, from when it became a dead letter.',
      0,
      { max: 1_209_600_000, step: 1_000, words: { 0: 'as in the queue' }, onlyRaised: true },
    ),
    diskSyncMs: ms(
      'Disk write time',
      'How long the queue, the dead-letter queue and the album take to write to disk.',
      0,
      {
        max: 5_000,
        scale: undefined,
        words: { 0: 'none' },
        role: 'hardware',
        phrase: (value) => `a disk write takes ${value}`,
      },
    ),
  }),
  ...group('Photo store', {
    dependencyConcurrency: count(
      'Photo store capacity',
      'How many calls the photo store can serve at the same time. If this is off, workers don’t call it.',
      0,
      {
        max: 1_000,
        scale: 'log',
        words: { 0: 'off' },
        role: 'hardware',
        phrase: (value) => `the photo store serves only ${value} at a time`,
        isZeroUnlimited: true,
      },
    ),
    dependencyRatePerSecond: perSecond(
      'Photo store rate limit',
      'The photo store refuses calls beyond this rate (HTTP 429).',
      0,
      {
        words: { 0: 'none' },
        noun: 'call',
        role: 'hardware',
        phrase: (value) => `the photo store allows only ${value}`,
        isZeroUnlimited: true,
      },
    ),
    dependencyMs: ms(
      'Photo store response time',
      'How long the photo store takes to serve a call. The call timeout is twice the round trip, and at least 5 s.',
      500,
      {
        sliderMax: 60_000,
        max: MAX_JOB_MS,
        step: 10,
        role: 'hardware',
        phrase: (value) => `the photo store takes ${value} to answer`,
      },
    ),
    dependencyRefuseMs: ms('Photo store refusal time', 'How long the photo store takes to refuse a call.', 300, {
      step: 10,
      role: 'hardware',
    }),
  }),
  ...group('Network', {
    linkMs: ms('Network delay', 'How long a message to or from the queue takes.', 300, {
      max: 10_000,
      appliesToNew: 'messages',
      role: 'hardware',
      phrase: (value) => `a message takes ${value}`,
    }),
    storeLinkMs: ms(
      'Network delay to the stores',
      'How long a message takes between a worker and the photo store or the album.',
      200,
      { max: 10_000, role: 'hardware', phrase: (value) => `a message to a store takes ${value}` },
    ),
    linkJitterMs: ms('Network jitter', 'The most extra time that can be added to a message’s delay, at random.', 0, {
      max: 10_000,
      words: { 0: 'none' },
      role: 'hardware',
      phrase: (value) => `a message can be up to ${value} late`,
    }),
    messageLossProbability: probability('Message loss', 'How likely it is that a message gets lost.', 0, {
      appliesToNew: 'messages',
      role: 'fault',
      phrase: (value) => `${value} of the messages get lost`,
    }),
    messageDuplicationProbability: probability(
      'Message duplication',
      'How likely it is that a message arrives twice.',
      0,
      { role: 'fault', phrase: (value) => `${value} of the messages arrive twice` },
    ),
  }),
  ...group('Deploys', {
    gracePeriodMs: gracePeriodParameter,
    onTerminate: choice(
      'On SIGTERM',
      'What a worker does when a deploy or a scale-in tells it to stop.',
      {
        finish: ['Finish its jobs', 'The worker stops fetching jobs, finishes the ones it has and exits.'],
        ignore: [
          'Ignore the signal',
          'The signal never reaches the worker, so it keeps fetching jobs until it’s killed. Without a grace period, it never stops.',
        ],
        release: [
          'Release its jobs',
          'The worker stops fetching jobs. Shortly before the grace period ends, it releases the unfinished ones, as Sidekiq does.',
        ],
      },
      { unsafe: { ignore: 'the workers ignore SIGTERM' } },
    ),
  }),
];

/** The work-queue world's parameters, in the order of the page. */
export const workQueueParameters: readonly ParameterDescription[] = definitions;

/** The parameters' values, as the processes see them. */
export type Params = ParamsOf<typeof definitions>;

/** A FIFO queue keeps its order. */
export const isFair = ({ fairQueue, fifoGroups }: Params): boolean => fairQueue && fifoGroups === 0;

const USED_IF: { readonly [Name in keyof Params]?: (params: Params) => boolean } = {
  fairQueue: ({ fifoGroups }) => fifoGroups === 0,
  dispatchBurst: ({ dispatchRatePerSecond }) => dispatchRatePerSecond > 0,
  dependencyRatePerSecond: ({ dependencyConcurrency }) => dependencyConcurrency > 0,
};

export const isParameterUsed = (name: string, params: Params): boolean =>
  USED_IF[name as keyof Params]?.(params) ?? true;
