import { formatMsInWords } from '#common/format/duration.ts';
import type { ParamOverrides } from '#engine/simulation/kernel/types.ts';
import { getVendorDefault } from '#engine/vendors/lookup.ts';
import type { WorkQueue } from '../model/types.ts';
import { type WorkQueuePreset, workQueueScenario } from './define.ts';

/** One long job (1) and one poison message (2), enough workers, and nobody renews the timeout. */
const shared = {
  workers: 8,
  itemCount: 2,
  arrivalRatePerSecond: 1,
  processingMs: 45_000,
  failAfterMs: 5_000,
  poisonItems: [2],
  lateDeleteAccepted: true,
} as const satisfies ParamOverrides<WorkQueue>;

const sqsTimeoutMs = getVendorDefault('sqs-lambda', 'visibilityTimeoutMs');
const serviceBusLockMs = getVendorDefault('service-bus', 'visibilityTimeoutMs');
const serviceBusDeliveries = getVendorDefault('service-bus', 'maxReceiveCount');
const pubSubDeadlineMs = getVendorDefault('pub-sub', 'visibilityTimeoutMs');

/** How many times the long job is delivered: each visibility timeout that ends before the work does leads to one more. */
const countDeliveries = (timeoutMs: number): number => Math.ceil(shared.processingMs / timeoutMs);
const [bySqs, byServiceBus, byPubSub] = [
  countDeliveries(sqsTimeoutMs),
  countDeliveries(serviceBusLockMs),
  countDeliveries(pubSubDeadlineMs),
] as const;

/** Builds the question about one service; the other two supply the wrong answers. */
function createQuestion(
  service: string,
  timeoutMs: number,
  /** What the client libraries do about it. */
  clients: string,
): Pick<WorkQueuePreset, 'question' | 'answers' | 'shownWhen' | 'headline' | 'untilMs' | 'speed'> {
  const because = `Its default timeout is ${formatMsInWords(timeoutMs)}. Each time the timeout runs out before the work is done, the job is delivered again. ${clients}`;
  const answers = [byServiceBus, bySqs, byPubSub].map((times) => ({
    text: times === 1 ? '1 time.' : `${times} times.`,
    ...(times === countDeliveries(timeoutMs) && { right: true as const, because }),
  }));
  return {
    question: `If nobody renews the timeout, how many times does ${service} deliver a ${shared.processingMs / 1_000}-second job?`,
    answers,
    // By the first completion, the long job has had its last delivery.
    shownWhen: { figure: 'completions', min: 1 },
    headline: 'deliveries',
    untilMs: 400_000,
    speed: 10,
  };
}

export const defaultsSqs = workQueueScenario('defaults-sqs', {
  ...createQuestion('Amazon SQS', sqsTimeoutMs, 'A worker that needs longer has to renew the timeout.'),
  title: 'Defaults of Amazon SQS',
  watch: 'Watch job 1.',
  parameters: { ...shared, visibilityTimeoutMs: sqsTimeoutMs },
  pair: ['defaults-service-bus', 'defaults-pub-sub'],
  expects: [
    { figure: 'deadLetters', atMs: 400_000, max: 0 },
    { figure: 'duplicates', atMs: 400_000, min: bySqs - 1, max: bySqs - 1 },
  ],
});

export const defaultsServiceBus = workQueueScenario('defaults-service-bus', {
  ...createQuestion('Azure Service Bus', serviceBusLockMs, 'Here the work is done in time.'),
  title: 'Defaults of Azure Service Bus',
  watch: 'Watch job 1.',
  parameters: {
    ...shared,
    visibilityTimeoutMs: serviceBusLockMs,
    maxReceiveCount: serviceBusDeliveries,
    returnTo: 'front',
  },
  pair: ['defaults-sqs', 'defaults-pub-sub'],
  expects: [
    { figure: 'deadLetters', atMs: 400_000, min: 1, max: 1 },
    { figure: 'duplicates', atMs: 400_000, max: byServiceBus - 1 },
    {
      figure: 'deliveries',
      atMs: 400_000,
      min: serviceBusDeliveries + byServiceBus,
      max: serviceBusDeliveries + byServiceBus,
    },
  ],
});

export const defaultsPubSub = workQueueScenario('defaults-pub-sub', {
  ...createQuestion(
    'Google Pub/Sub',
    pubSubDeadlineMs,
    'Google’s client libraries renew the timeout automatically, for up to an hour.',
  ),
  title: 'Defaults of Google Pub/Sub',
  watch: 'Watch job 1.',
  parameters: { ...shared, visibilityTimeoutMs: pubSubDeadlineMs },
  pair: ['defaults-sqs', 'defaults-service-bus'],
  expects: [
    { figure: 'deadLetters', atMs: 400_000, max: 0 },
    { figure: 'duplicates', atMs: 400_000, min: byPubSub - 1, max: byPubSub - 1 },
  ],
});
