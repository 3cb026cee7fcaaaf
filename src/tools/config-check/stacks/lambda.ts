import { formatCount } from '#common/format/format.ts';
import type { VendorRow } from '#engine/vendors/row.ts';
import { FAILURES } from '../failures.ts';
import { formatKeys, getField } from '../fields.ts';
import { FIX_CODES } from '../fixCodes.ts';
import type { Facts } from '../reader/types.ts';
import { LINK_MS } from '../replay.ts';
import {
  type Candidate,
  type ConfigProblem,
  type ConfigRule,
  ceilToSeconds,
  type StackCheck,
  time,
  validityRule,
} from '../rule.ts';
import { formatWorstCase, getSafeBatchSize, getWorstCaseMs, HEADROOM, judgeTimeLimit } from '../timeLimit.ts';
import { CONCURRENCY_FIELDS, capRangeRule, reservationRule } from './lambdaConcurrency.ts';
import {
  FIX_RECEIVE_COUNT,
  type Lambda,
  type LambdaSettings,
  replayInvocation,
  replayPoison,
  replayPoisonInBatch,
} from './lambdaReplays.ts';

// From the Lambda Developer Guide: “Configure Lambda function timeout”, “Creating and configuring an Amazon SQS event
// source mapping” and “Lambda parameters for Amazon SQS event source mappings”.
const SAFE_TIMEOUT_MS = 900_000;
const RECOMMENDED_VISIBILITY_FACTOR = 6;
const MAX_BATCH_WITHOUT_WINDOW = 10;
const MAX_BATCH = 10_000;
const MAX_WINDOW_MS = 300_000;
// From the comment on `Timeout` in @aws-sdk/client-lambda 3.1184.0, which is the only source for the first.
const MAX_TIMEOUT_MS = 1_800_000;
const MAX_MANAGED_TIMEOUT_MS = 5_400_000;
// From SQS's API reference, “SetQueueAttributes”.
const MAX_VISIBILITY_MS = 43_200_000;

/** The simulation has no batch window, so the vendor table has no row for it. */
const BATCH_WINDOW: VendorRow = {
  stacks: ['sqs-lambda'],
  setting: 'batchWindowMs',
  keys: ['MaximumBatchingWindowInSeconds', 'maximumBatchingWindow', 'maximum_batching_window_in_seconds'],
  unit: 's',
  default: 0,
  values: { 0: 0 },
  range: { max: MAX_WINDOW_MS },
  source: 'AWS Lambda API Reference, “CreateEventSourceMapping”',
};

const TIMEOUT: VendorRow = {
  ...getField('sqs-lambda', 'jobTimeoutMs').rows[0],
  range: { min: 1_000, max: MAX_MANAGED_TIMEOUT_MS },
};

const getMaxTimeoutMs = (facts: Facts): number =>
  facts.isOnManagedInstances ? MAX_MANAGED_TIMEOUT_MS : MAX_TIMEOUT_MS;

const getInvocationMs = (setup: Lambda): number => getWorstCaseMs(setup.fetchCount, setup);

const getAdvisedVisibilityMs = ({ jobTimeoutMs = 0, batchWindowMs = 0 }: Partial<LambdaSettings>): number =>
  RECOMMENDED_VISIBILITY_FACTOR * jobTimeoutMs + batchWindowMs;

const describeAdvisedVisibility = ({ batchWindowMs = 0 }: Partial<LambdaSettings>): string =>
  `six times the function’s timeout${batchWindowMs > 0 ? ' plus the batch window' : ''}`;

const followAdvice = (setup: Lambda) => ({ visibilityTimeoutMs: getAdvisedVisibilityMs(setup) });

/** Timeouts that are long enough. If the batch is too long for any timeout, it shrinks as well. */
function raiseTimeouts(setup: Lambda, known: Partial<LambdaSettings>, facts: Facts): Partial<LambdaSettings> {
  // A fix relies on a higher limit only if the function already does.
  const usesHigherLimit = facts.isOnManagedInstances || setup.jobTimeoutMs > SAFE_TIMEOUT_MS;
  const ceilingMs = usesHigherLimit ? getMaxTimeoutMs(facts) : SAFE_TIMEOUT_MS;
  const fetchCount =
    getInvocationMs(setup) < ceilingMs
      ? setup.fetchCount
      : Math.min(setup.fetchCount, getSafeBatchSize(ceilingMs, setup));
  const invocationMs = getInvocationMs({ ...setup, fetchCount });
  const enoughMs = Math.min(ceilingMs, ceilToSeconds(HEADROOM * invocationMs));
  const jobTimeoutMs = invocationMs < setup.jobTimeoutMs ? setup.jobTimeoutMs : enoughMs;
  const isVisibleTooSoon = known.visibilityTimeoutMs !== undefined && known.visibilityTimeoutMs < jobTimeoutMs;
  return {
    jobTimeoutMs,
    ...(isVisibleTooSoon && followAdvice({ ...setup, jobTimeoutMs })),
    fetchCount,
  };
}

function getTimeoutCandidates(
  setup: Lambda,
  known: Partial<LambdaSettings>,
  facts: Facts,
): readonly Candidate<LambdaSettings>[] {
  const fetchCount = getSafeBatchSize(setup.jobTimeoutMs, setup);
  const longer = raiseTimeouts(setup, known, facts);
  const candidates: readonly Candidate<LambdaSettings>[] = [
    { changes: { fetchCount }, note: (fixed) => `A full batch then takes ${time(getInvocationMs(fixed))}.` },
    {
      changes: longer,
      note: (fixed) =>
        known.visibilityTimeoutMs === undefined
          ? `The queue’s VisibilityTimeout must be at least ${fixed.jobTimeoutMs / 1_000}, and AWS advises ${getAdvisedVisibilityMs(fixed) / 1_000}.`
          : 'A batch that hangs or fails is then retried later.',
    },
  ];
  // An invocation that needs all of its time passes the check, but is no fix.
  return candidates.filter(({ changes }) => {
    const fixed = { ...setup, ...changes };
    return getInvocationMs(fixed) + 10 * LINK_MS < fixed.jobTimeoutMs;
  });
}

const batchTimeout: ConfigProblem<LambdaSettings> = {
  id: 'batch-timeout',
  title: 'An invocation outlasts its timeout',
  failure: FAILURES.jobTimeoutTooShort,
  createReplay: replayInvocation,
  getCandidates: getTimeoutCandidates,
};

// Many handlers work on their jobs in parallel, so each sentence says that this one doesn't.
const timeLimit: ConfigRule<LambdaSettings> = {
  title: batchTimeout.title,
  judge: ({ values: { jobTimeoutMs, fetchCount: count }, known, jobs }) =>
    judgeTimeLimit(jobs, {
      limitMs: jobTimeoutMs,
      count,
      noun: 'job',
      limit: `the function’s timeout is ${time(jobTimeoutMs)}`,
      describeWork(times) {
        const isEven = times.longestMs === times.usualMs;
        if (count === 1) return `${isEven ? 'A' : 'Your longest'} job takes ${time(times.longestMs)}`;
        const total = isEven ? time(getWorstCaseMs(count, times)) : formatWorstCase(count, times);
        return `One after another, ${formatCount(count)} jobs take ${total}`;
      },
      rule: `An invocation takes ${count === 1 ? 'one job' : `up to ${formatCount(count)} jobs, perhaps one after another`}`,
      problem: batchTimeout,
      consequence: `The queue then ${known.maxReceiveCount === 1 ? 'dead-letters the whole batch' : 'delivers the whole batch again'}.`,
    }),
};

const WITH_ONE_POISON_MESSAGE = 'Breaks with one poison message.';

const noRedrivePolicy: ConfigProblem<LambdaSettings> = {
  id: 'no-redrive-policy',
  title: 'A poison message keeps coming back',
  failure: FAILURES.poisonMessage,
  createReplay: replayPoison,
  getCandidates: () => [
    {
      changes: { maxReceiveCount: FIX_RECEIVE_COUNT },
      note: 'The count belongs in a redrive policy that names a dead-letter queue. Somebody has to look after the dead letters.',
      code: FIX_CODES.deadLetterQueue,
    },
  ],
};

const redrivePolicy: ConfigRule<LambdaSettings> = {
  title: noRedrivePolicy.title,
  judge({ values, known: { visibilityTimeoutMs }, facts }) {
    if (facts.isDeadLetterQueue) return undefined;
    if (values.maxReceiveCount > 0)
      return {
        margin: `A poison message goes to the dead-letter queue after delivery ${formatCount(values.maxReceiveCount)}.`,
      };
    return {
      problem: noRedrivePolicy,
      threshold: WITH_ONE_POISON_MESSAGE,
      explanation: `The queue has no redrive policy. A message that always fails returns after each visibility timeout${visibilityTimeoutMs ? ` of ${time(visibilityTimeoutMs)}` : ''}, until the retention period ends and the queue deletes it.`,
    };
  },
};

const wholeBatch: ConfigProblem<LambdaSettings> = {
  id: 'whole-batch',
  title: 'One poison message fails its whole batch',
  failure: FAILURES.wholeBatchRetry,
  createReplay: replayPoisonInBatch,
  getCandidates: () => [
    {
      changes: { batchFailure: 'perJob' },
      note: 'Your function must then return the failed jobs in batchItemFailures.',
      code: FIX_CODES.partialBatchResponse,
    },
  ],
};

const batchFailure: ConfigRule<LambdaSettings> = {
  title: wholeBatch.title,
  judge({ values, known }) {
    if (known.fetchCount === 1) return undefined;
    if (values.batchFailure === 'perJob')
      return { margin: 'A job that fails returns alone, provided that your function reports it in batchItemFailures.' };
    return {
      problem: wholeBatch,
      threshold: WITH_ONE_POISON_MESSAGE,
      explanation: `If one of up to ${formatCount(values.fetchCount)} jobs fails, the queue delivers all of them again. The valid jobs are repeated and can end as dead letters.`,
    };
  },
};

/** A time limit or another trigger may call for another value, of which the reason isn't true. */
const setTo = (
  id: keyof LambdaSettings,
  value: number,
  reason = 'That is the maximum.',
): Candidate<LambdaSettings> => ({
  changes: { [id]: value },
  note: (fixed) => (fixed[id] === value ? reason : ''),
});

const maximumRule = (id: keyof LambdaSettings, max: number, explanation: string) =>
  validityRule<LambdaSettings>(explanation, ({ values }) => Number(values[id]) > max, {
    getCandidates: () => [setTo(id, max)],
  });

const timeoutRangeRule = validityRule<LambdaSettings>(
  'Lambda rejects a timeout above 30 min, or above 90 min on Managed Instances.',
  ({ values, facts }) => values.jobTimeoutMs > getMaxTimeoutMs(facts),
  {
    getCandidates(setup, _, facts) {
      if (!facts.isOnManagedInstances && getInvocationMs(setup) < SAFE_TIMEOUT_MS)
        return [setTo('jobTimeoutMs', SAFE_TIMEOUT_MS, 'Every function can have that.')];
      return [setTo('jobTimeoutMs', getMaxTimeoutMs(facts), 'That is the maximum in AWS’s SDK.')];
    },
  },
);

function noteLongTimeout({ jobTimeoutMs = 0 }: Partial<LambdaSettings>, facts: Facts): string[] {
  if (jobTimeoutMs <= SAFE_TIMEOUT_MS || jobTimeoutMs > getMaxTimeoutMs(facts)) return [];
  const limit = facts.isOnManagedInstances
    ? 'On Managed Instances, an SQS trigger’s invocation may take up to 90 min.'
    : 'AWS’s SDK gives 30 min as the maximum, but its other sources give 15 min. Check that your deploy accepts it.';
  return [`The timeout is above 15 min (900 s). ${limit}`];
}

/** A timeout above the visibility timeout is a finding, whose fix has the same advice. */
function adviseVisibility(known: Partial<LambdaSettings>): string[] {
  const { jobTimeoutMs, visibilityTimeoutMs } = known;
  if (jobTimeoutMs === undefined) return [];
  const advisedMs = getAdvisedVisibilityMs(known);
  const isKnown = visibilityTimeoutMs !== undefined;
  if (isKnown && (visibilityTimeoutMs >= advisedMs || visibilityTimeoutMs < jobTimeoutMs)) return [];
  const advice = `AWS advises a visibility timeout of at least ${describeAdvisedVisibility(known)}, here ${time(advisedMs)}, so that Lambda can retry a throttled batch.`;
  return [isKnown ? `${advice} The queue’s is ${time(visibilityTimeoutMs)}.` : advice];
}

/** What the AWS CLI prints around the attributes. */
const WRAPPERS = ['', 'attributes', 'configuration', 'concurrency', 'eventsourcemappings'];

export const lambda: StackCheck<LambdaSettings> = {
  id: 'sqs-lambda',
  title: 'SQS with Lambda',
  about: 'serverless.yml, or a template of SAM or CloudFormation.',
  fields: [
    { id: TIMEOUT.setting, rows: [TIMEOUT] },
    getField('sqs-lambda', 'fetchCount'),
    { id: BATCH_WINDOW.setting, rows: [BATCH_WINDOW] },
    getField('sqs-lambda', 'batchFailure'),
    getField('sqs-lambda', 'visibilityTimeoutMs'),
    getField('sqs-lambda', 'maxReceiveCount'),
  ],
  optionalGroups: [CONCURRENCY_FIELDS],
  replayOnly: [],
  elsewhere: 'another file may set it',
  spell: ({ keys }, usedKeys) =>
    usedKeys.some((key) => /[a-z]_[a-z]+($|\.)/.test(key)) ? keys.at(-1)!.replace(/^T/, 't') : keys[0]!,
  getClient(prefix, _, { setting }) {
    // Terraform's `dynamic "scaling_config"` has its attributes in a block named `content`.
    const isDynamicCap = setting === 'maximumConcurrency' && prefix.at(-1) === 'content';
    return setting === 'maxReceiveCount' || isDynamicCap || WRAPPERS.includes(prefix.join('')) ? '' : undefined;
  },
  rules: [
    validityRule(
      'Lambda rejects a function timeout above the queue’s visibility timeout.',
      ({ values }) => values.jobTimeoutMs > values.visibilityTimeoutMs,
      {
        failure: FAILURES.visibilityTooShort,
        getCandidates: (setup) => [
          {
            changes: followAdvice(setup),
            follow: followAdvice,
            note(fixed) {
              const atLeast = fixed.visibilityTimeoutMs > getAdvisedVisibilityMs(fixed) ? 'at least ' : '';
              return `AWS advises ${atLeast}${describeAdvisedVisibility(fixed)}. A batch that fails is then retried later.`;
            },
          },
        ],
      },
    ),
    validityRule(
      'Lambda rejects a batch above 10 from a FIFO queue.',
      ({ values, facts }) => facts.isFifo && values.fetchCount > MAX_BATCH_WITHOUT_WINDOW,
      { getCandidates: () => [setTo('fetchCount', MAX_BATCH_WITHOUT_WINDOW)] },
    ),
    validityRule(
      'Lambda rejects a batch above 10 without a batch window.',
      ({ values, facts }) =>
        !facts.isFifo && values.fetchCount > MAX_BATCH_WITHOUT_WINDOW && values.batchWindowMs === 0,
      { getCandidates: () => [{ changes: { batchWindowMs: 1_000 }, note: 'A job may then wait 1 s for its batch.' }] },
    ),
    validityRule(
      'Lambda rejects a batch window for a FIFO queue.',
      ({ values, facts }) => facts.isFifo && values.batchWindowMs > 0,
      { getCandidates: () => [{ changes: { batchWindowMs: 0 }, note: 'You can also remove the key.' }] },
    ),
    validityRule(
      'SQS rejects a dead-letter queue of another type than its queue. Make both FIFO queues, or both standard queues.',
      ({ facts }) => facts.hasMixedQueueTypes,
    ),
    timeoutRangeRule,
    capRangeRule,
    maximumRule('fetchCount', MAX_BATCH, 'Lambda rejects a batch above 10,000.'),
    maximumRule('batchWindowMs', MAX_WINDOW_MS, 'Lambda rejects a batch window above 5 min.'),
    maximumRule('visibilityTimeoutMs', MAX_VISIBILITY_MS, 'SQS rejects a visibility timeout above 12 h.'),
    timeLimit,
    redrivePolicy,
    batchFailure,
    reservationRule,
  ],
  fitTimeLimits: raiseTimeouts,
  getNotes: (known, facts) => [...noteLongTimeout(known, facts), ...adviseVisibility(known)],
  describeAssumptions: (assumed) => `That is so if nothing else sets ${formatKeys(assumed)}.`,
  getNotChecked: () => [
    'Cold starts, the account’s concurrency limit, the time in the batch window, and the order in FIFO queues.',
    'A function that works on the jobs of a batch in parallel.',
    'Duplicate deliveries: your handler must be idempotent.',
  ],
};
