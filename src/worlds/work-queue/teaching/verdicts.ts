import {
  createFixLookup,
  type RunVerdict,
  type VerdictFix,
  type Verdicts,
  withEvidence,
} from '../../../curriculum/verdict.ts';
import { fixTexts } from '../explanations/failures/fixTexts.ts';
import { procedures } from '../explanations/failures/procedures.ts';
import { evidenceByPreset } from './evidence.ts';

const { getFix, getCode } = createFixLookup({ ...procedures, ...fixTexts });

const backoff: VerdictFix = { preset: 'exponential', ...getFix('backoff', { say: 'Wait longer after each failure.' }) };

const idempotency: VerdictFix = {
  preset: 'idempotent',
  ...getFix('idempotent', {
    say: 'Store each result under the job’s key.',
    price: 'Every effect needs a key, and a store that checks it.',
  }),
};

const heartbeats: VerdictFix = {
  preset: 'heartbeat-extends',
  ...getFix('heartbeat', { say: 'Keep renewing the visibility timeout.' }),
};

const visibilityTimeout: RunVerdict['settings'] = { stack: 'sqs-lambda', names: ['visibilityTimeoutMs'] };

const texts: Verdicts = {
  naive: {
    result: '{metric.lost as job} lost',
    tone: 'bad',
    concept: 'At-most-once delivery',
    say: 'The worker deletes each job first, so a failed job exists nowhere. No alarm goes off: an empty queue looks healthy.',
    fix: { preset: 'delete-after', ...getFix('ack-after-work', { price: 'A job can be delivered more than once.' }) },
  },
  'delete-after': {
    result: '{metric.deliveries} deliveries, {metric.lost} lost',
    tone: 'good',
    concept: 'At-least-once delivery',
    say: 'Deleting is the acknowledgement, or *ack*. Until then the queue keeps the job, and delivers it again after a failure: [at least once](at-least-once).',
    fixCode: getCode('ack-after-work'),
  },
  'one-is-not-enough': {
    result: '{metric.ready as job} waiting so far',
    tone: 'bad',
    concept: 'Backlog',
    subject: { kind: 'job', id: 7 },
    say: 'A queue absorbs a burst, but adds no capacity. While jobs arrive faster than they are done, it grows. More workers join at {script.set.atMs}.',
    code: { vendor: 'SQS', say: 'Alarm on `ApproximateAgeOfOldestMessage`' },
  },
  'two-grab-one': {
    result: '{metric.duplicates as duplicate} so far',
    tone: 'bad',
    concept: 'Race condition',
    say: 'Each worker saw a free job and took it. Neither did anything wrong: nothing marked the job as taken, so they [raced](race-conditions).',
    settings: visibilityTimeout,
    fix: {
      preset: 'race',
      say: 'Hide a delivered job for a while.',
      price: 'You have to guess how long the work takes.',
    },
  },
  race: {
    result: 'Done once, this time',
    tone: 'neutral',
    concept: 'Visibility timeout',
    say: 'The queue hides a delivered job until its [visibility timeout](visibility-timeouts), the ring, runs out. This small photo was done in time. A large one would be delivered again.',
    settings: visibilityTimeout,
  },
  'race-large-photo': {
    result: '{metric.duplicates as duplicate}',
    tone: 'bad',
    concept: 'Expired visibility timeout',
    say: 'The timeout ended before the delete arrived, and nobody told the worker. A test with a small photo would have passed.',
    settings: visibilityTimeout,
    fix: idempotency,
  },
  'retry-at-once': {
    result: '{metric.lost as job} lost so far',
    tone: 'bad',
    concept: 'Retry storm',
    say: 'Attempts without a pause are used up while the store is still down. And the store, already in trouble, got {metric.calls as call} for {metric.arrivals as job}.',
    fix: backoff,
  },
  requeue: {
    result: '{metric.lost as job} lost',
    tone: 'bad',
    concept: 'Requeue without delay',
    say: 'Every worker calls the same store, so another worker doesn’t help. Only the time spent in the queue leaves some jobs an attempt.',
    code: { vendor: 'Service Bus', say: '`AbandonMessageAsync` makes a message available again at once' },
    fix: backoff,
  },
  exponential: {
    result: '{metric.completions} done, {metric.lost} lost',
    tone: 'good',
    concept: 'Exponential backoff',
    say: 'With [backoff](exponential-backoff), the same {maxAttempts} attempts outlast the outage. A failed job waits for its retry, each time twice as long as before, up to a cap of {backoffCapMs}.',
    fixCode: getCode('backoff'),
  },
  herd: {
    result: 'p99 latency {metric.timeInSystemP99Ms}',
    tone: 'bad',
    concept: 'Thundering herd',
    say: 'Jobs that fail together wait equally long and return together. The store serves {dependencyConcurrency}, refuses the rest, and is idle until the next wave.',
    code: { vendor: 'Polly', say: 'By default, every caller waits exactly as long as the others' },
    fix: { preset: 'herd-with-jitter', ...getFix('jitter', { say: 'Make each wait random.' }) },
  },
  'herd-with-jitter': {
    result: 'p99 latency {metric.timeInSystemP99Ms}',
    tone: 'good',
    concept: 'Jitter',
    say: 'Jobs that fail together return together: a **thundering herd**. With full [jitter](jitter), each job waits between zero and its backoff delay, so the calls spread out.',
    fixCode: getCode('jitter'),
  },
  poison: {
    result: '{metric.ready as job} blocked so far',
    tone: 'bad',
    concept: 'Poison message',
    say: 'No retry fixes a [poison message](poison-messages). Until the queue gets a delivery limit, job 3 is always first again, and everything behind it waits.',
    code: { vendor: 'SQS FIFO', say: 'It blocks its `MessageGroupId`. There is no limit without a `RedrivePolicy`' },
    fix: {
      preset: 'poison-with-limit',
      ...getFix('dead-letter-queue', {
        say: 'Set a job aside after a few deliveries.',
        price: 'A long outage sets healthy jobs aside too.',
      }),
    },
  },
  'poison-with-limit': {
    result: '{metric.deadLetters} dead letter',
    tone: 'good',
    concept: 'Dead-letter queue',
    say: 'The other jobs move again. Job 3 waits in the [dead-letter queue](dead-letter-queues) with its reason: safe, but not done. Someone needs an alarm for it.',
    settings: { stack: 'service-bus', names: ['maxReceiveCount'] },
    fixCode: getCode('dead-letter-queue'),
  },
  'dead-letters': {
    result: 'All {metric.completions} done',
    tone: 'good',
    concept: 'Redrive',
    say: 'Until the fix is deployed, a redriven job only fails again. And the fix alone moves no dead letter. Read the reasons, fix the cause, and then redrive slowly.',
    ownFix: getFix('redrive'),
  },
  'worker-dies': {
    result: 'Delivered again, {metric.lost} lost',
    tone: 'good',
    concept: 'Failure detection by timeout',
    say: 'A crashed worker can’t tell anyone. The queue only saw that no delete came within the visibility timeout. This is the simplest [failure detection](failure-detection).',
    settings: { stack: 'service-bus', names: ['visibilityTimeoutMs'] },
    code: {
      vendor: 'RabbitMQ',
      say: 'Requeues when the connection closes, or after `consumer_timeout` if it applies',
    },
    fixCode: getCode('ack-after-work'),
  },
  'ack-first': {
    result: '{metric.lost as job} lost',
    tone: 'bad',
    concept: 'At-most-once delivery',
    say: 'The job had left the queue, so no timeout can bring it back. You have to choose: a crash loses a job, or it can duplicate one.',
    code: { vendor: 'RabbitMQ', say: 'An ack before the work. `autoAck` is worse: one crash can lose the backlog' },
    fix: {
      preset: 'worker-dies',
      ...getFix('ack-after-work', { price: 'A crash between the result and the delete causes a duplicate.' }),
    },
  },
  'visibility-too-short': {
    result: '{metric.duplicates as duplicate} so far',
    tone: 'bad',
    concept: 'Duplicate delivery',
    say: 'The delete came too late: the timeout must cover the work and its messages. A longer one makes duplicates rarer, but delays recovery, and never rules them out.',
    settings: visibilityTimeout,
    fix: idempotency,
  },
  idempotent: {
    result: '{metric.recognised as duplicate} ignored so far',
    tone: 'good',
    concept: 'Idempotency',
    say: 'A second worker still does the job, but the album knows its key and ignores the result. [Idempotency](idempotency) doesn’t prevent duplicates. It makes them harmless.',
    fixCode: getCode('idempotent'),
  },
  'heartbeat-extends': {
    result: '{metric.duplicates as duplicate}',
    tone: 'good',
    concept: 'Heartbeat',
    say: 'Each [heartbeat](heartbeats) restarts the timeout; the times don’t add up. A crash ends them, so the job soon returns. A paused worker can still cause a duplicate.',
    fixCode: getCode('heartbeat'),
  },
  'several-at-once': {
    result: '{metric.duplicates as duplicate}',
    tone: 'bad',
    concept: 'Timeout during a batch',
    say: 'The timeout of all {fetchCount} jobs starts at the fetch, so the last ones expire while they wait. Fetch fewer, or set a timeout that covers the whole batch.',
    settings: { stack: 'sqs-lambda', names: ['fetchCount', 'visibilityTimeoutMs'] },
    fixCode: getCode('smaller-batch'),
  },
  'whole-batch': {
    result: '{metric.deadLetters} dead letters',
    tone: 'bad',
    concept: 'Partial batch failure',
    subject: { kind: 'run', entryKind: 'itemDeadLettered' },
    say: 'Nothing was deleted, so the good jobs returned with the poison message until all reached the delivery limit. Report [each job’s result](partial-batch-failures) by itself.',
    settings: { stack: 'sqs-lambda', names: ['batchFailure', 'maxReceiveCount'] },
    fixCode: getCode('partial-batch-response'),
  },
  'deploy-mid-job': {
    result: '{metric.wastedWorkMs} of work lost',
    tone: 'bad',
    concept: 'Grace period',
    say: 'The worker tried to finish, and was killed. For the queue that is a crash: the job waits for its timeout and starts again. Allow more time than your longest job.',
    settings: { stack: 'kubernetes', names: ['gracePeriodMs'] },
    fixCode: getCode('longer-grace-period'),
  },
  'signal-ignored': {
    result: 'Killed during a job',
    tone: 'bad',
    concept: 'Swallowed SIGTERM',
    say: 'The worker never got the signal, so it kept fetching jobs until it was killed. A longer grace period only moves that moment.',
    code: { vendor: 'Docker', say: 'The exec form, `ENTRYPOINT ["./worker"]`, or `exec` in the script' },
  },
  'cloud-tasks-rate': {
    result: '{metric.lost} vs {metric.second.lost} lost',
    tone: 'good',
    concept: 'Rate limiting',
    say: 'Refusals use up attempts, also outside the import. A **token bucket** makes jobs wait instead. But real Cloud Tasks queues this slow have a burst of `10`, so keep the retries.',
    settings: { stack: 'cloud-tasks', names: ['dispatchRatePerSecond'] },
    fixCode: getCode('dispatch-rate'),
  },
  'noisy-tenant': {
    result: 'Wait cut to {metric.second.quietWaitMs}',
    tone: 'good',
    concept: 'Fair queuing',
    say: 'A **fair queue** delivers the jobs of quiet tenants first, and the import gets every worker that is left. SQS must first notice the noisy tenant, which takes time.',
    fixCode: getCode('fair-queue'),
  },
  'defaults-sqs': {
    result: 'Job 1 delivered again',
    tone: 'bad',
    concept: 'Visibility timeout',
    subject: { kind: 'run', entryKind: 'visibilityExpired' },
    say: 'The work outlasts the default of {visibilityTimeoutMs}. And the poison message keeps returning, because there is no dead-letter queue until you set one up.',
    settings: { stack: 'sqs-lambda', names: ['visibilityTimeoutMs', 'maxReceiveCount'] },
    fix: heartbeats,
  },
  'defaults-service-bus': {
    result: 'Job 1 delivered once',
    tone: 'good',
    concept: 'Message lock',
    say: 'The default lock of {visibilityTimeoutMs} outlasts this job. After {maxReceiveCount} deliveries, the poison message will move to the dead-letter queue without any setup.',
    settings: { stack: 'service-bus', names: ['visibilityTimeoutMs', 'maxReceiveCount'] },
  },
  'defaults-pub-sub': {
    result: 'Job 1 delivered again',
    tone: 'bad',
    concept: 'Acknowledgement deadline',
    subject: { kind: 'run', entryKind: 'visibilityExpired' },
    say: 'Unless it is renewed, the job returns every {visibilityTimeoutMs}. Google’s client libraries renew it for you. There is no dead-letter topic until you name one.',
    settings: { stack: 'pub-sub', names: ['visibilityTimeoutMs'] },
    fix: heartbeats,
  },
  'broker-dies': {
    result: '{metric.submissionsFailed as upload} failed so far',
    tone: 'bad',
    concept: 'Single point of failure',
    subject: { kind: 'run', harmId: 'submissionsFailed' },
    say: 'Until the queue restarts, nothing is accepted, delivered or deleted. Workers finish their jobs but can’t delete them, so those will be done again.',
    code: { vendor: 'RabbitMQ', say: 'A replicated queue: `x-queue-type` set to `quorum`' },
  },
  'square-2017': {
    result: '{metric.calls} calls, {metric.lost} lost',
    tone: 'bad',
    concept: 'Retry storm',
    say: 'The store was only slow, but retries without a pause flooded it and ran out within seconds. More attempts are no substitute for backoff.',
    fix: backoff,
  },
  'github-2018-webhooks': {
    result: '{metric.lost as job} expired',
    tone: 'bad',
    concept: 'Message retention',
    say: 'The queue drops jobs older than {retentionMs}, without an error. GitHub lost webhooks in this way. Retention must cover your longest outage and the catching up.',
    settings: { stack: 'sqs-lambda', names: ['retentionMs'] },
  },
  'twilio-2013': {
    result: '{metric.duplicates as duplicate}',
    tone: 'bad',
    concept: 'Non-idempotent retry',
    say: 'The work succeeded, but was never recorded as done, so it ran again. At Twilio, each repeat charged a customer’s credit card.',
    code: { vendor: 'Stripe', say: 'Send the same `Idempotency-Key` header with each retry of a charge' },
    fix: idempotency,
  },
};

export const verdicts: Verdicts = withEvidence(texts, evidenceByPreset);
