import { formatCount } from '#common/format/format.ts';
import type { VendorRow } from '#engine/vendors/row.ts';
import { FAILURES } from '../failures.ts';
import type { Facts, Field } from '../reader/types.ts';
import { type Candidate, type ConfigProblem, type ConfigRule, validityRule } from '../rule.ts';
import type { Lambda, LambdaSettings } from './lambdaReplays.ts';

/* An SQS trigger scales without regard to its function's reserved concurrency. Only its own cap holds it back. */

const MIN_CAP = 2;
const MAX_CAP = 1_000;
const NO_CAP = 0;
/** As Terraform writes it. A reservation of 0 throttles every invocation. */
const NO_RESERVATION = -1;
/** What AWS advises to reserve for a trigger without a cap: https://www.repost.aws/knowledge-center/lambda-sqs-scaling */
const UNCAPPED_CONCURRENCY = 1_000;

const ROWS: readonly VendorRow[] = [
  {
    stacks: ['sqs-lambda'],
    setting: 'reservedConcurrency',
    keys: ['ReservedConcurrentExecutions', 'reservedConcurrency', 'reserved_concurrent_executions'],
    unit: 'count',
    default: NO_RESERVATION,
    values: { 0: 0, '-1': NO_RESERVATION, null: NO_RESERVATION },
    source: 'https://docs.aws.amazon.com/lambda/latest/dg/services-sqs-scaling.html',
  },
  {
    stacks: ['sqs-lambda'],
    setting: 'maximumConcurrency',
    keys: ['ScalingConfig.MaximumConcurrency', 'MaximumConcurrency', 'scaling_config.maximum_concurrency'],
    unit: 'count',
    default: NO_CAP,
    range: { min: MIN_CAP, max: MAX_CAP },
    source: 'https://docs.aws.amazon.com/lambda/latest/dg/API_ScalingConfig.html',
  },
];

export const CONCURRENCY_FIELDS: readonly Field[] = ROWS.map((row) => ({ id: row.setting, rows: [row] }));

/** A trigger without a known cap counts with the lowest, because it gets a result of its own. */
const getOthersConcurrency = ({ otherTriggersCap = 0, otherTriggers = 0 }: Facts): number =>
  Math.max(otherTriggersCap, MIN_CAP * otherTriggers);

function getCandidates(setup: Lambda, _known: unknown, facts: Facts): Candidate<LambdaSettings>[] {
  const { reservedConcurrency = 0, maximumConcurrency = NO_CAP } = setup;
  const others = getOthersConcurrency(facts);
  // At most an even share, so that the fixes of several triggers fit together.
  const evenShare = Math.floor(reservedConcurrency / (1 + (facts.otherTriggers ?? 0)));
  const share = Math.min(evenShare, reservedConcurrency - others);
  const cap = Math.max(MIN_CAP, maximumConcurrency);
  const lowerCap = { changes: { maximumConcurrency: share }, note: 'A backlog then waits in the queue.' };
  const serial =
    reservedConcurrency === 1 && others === 0
      ? ' To keep one at a time instead, use a FIFO queue with one message group.'
      : '';
  const higherReservation = {
    changes: { maximumConcurrency: cap, reservedConcurrency: cap + others },
    note: `More invocations then run at the same time, which your code and its dependencies must allow.${serial}`,
  };
  if (share < MIN_CAP) return [higherReservation];
  return maximumConcurrency === NO_CAP ? [lowerCap] : [lowerCap, higherReservation];
}

const throttled: ConfigProblem<LambdaSettings> = {
  id: 'reserved-concurrency',
  title: 'The trigger outruns the reserved concurrency',
  failure: FAILURES.throttled,
  getCandidates,
};

function describeCap(cap: number, others: number): string {
  if (cap === NO_CAP) return 'the trigger has no maximum concurrency';
  const rest = others > 0 ? `, on top of at least ${formatCount(others)} for its other triggers` : '';
  return `the trigger’s maximum concurrency is ${formatCount(cap)}${rest}`;
}

export const reservationRule: ConfigRule<LambdaSettings> = {
  title: throttled.title,
  judge({ values, known, facts }) {
    const hasReservation = 'reservedConcurrency' in values && known.reservedConcurrency !== NO_RESERVATION;
    if (!hasReservation || facts.isTriggerDisabled) return undefined;
    const passIf = (condition: string) => ({
      margin: `The trigger stays within the reserved concurrency only if ${condition}. The files don’t settle that.`,
    });
    const isUncapped = known.maximumConcurrency === NO_CAP;
    const isStopped = known.reservedConcurrency === 0;
    if (isUncapped && !isStopped) {
      // Provisioned mode excludes a cap, and a FIFO queue has one invocation for each message group.
      if (facts.hasProvisionedPollers) return passIf('that covers 10 invocations for each provisioned poller');
      if (facts.isFifo) return passIf('that covers every active message group, or if you set a maximum concurrency');
    }
    // Often one parameter sets both.
    const isUnresolved = known.reservedConcurrency === undefined || known.maximumConcurrency === undefined;
    if (isUnresolved && isUncapped) return passIf('you give it a maximum concurrency that is no higher');
    if (isUnresolved) return passIf('that covers the maximum concurrency of all its triggers');

    const { reservedConcurrency = 0, maximumConcurrency = NO_CAP } = values;
    const others = getOthersConcurrency(facts);
    const peak = (isUncapped ? UNCAPPED_CONCURRENCY : maximumConcurrency) + others;
    const reservation = `The function’s reserved concurrency is ${formatCount(reservedConcurrency)}`;
    if (peak <= reservedConcurrency) return { margin: `${reservation}, which is enough for the trigger.` };
    const harm =
      known.maxReceiveCount === 0
        ? 'Their messages can wait for a whole visibility timeout, again and again.'
        : 'Each delivery counts, so healthy messages can reach the dead-letter queue although your code never ran for them.';
    const advice = isStopped ? ' To pause the function, disable the trigger instead.' : '';
    return {
      problem: throttled,
      threshold: isStopped ? 'Breaks with any message.' : 'Breaks with a backlog.',
      explanation: `${reservation}, but ${describeCap(maximumConcurrency, others)}. Lambda throttles the extra invocations. ${harm}${advice}`,
    };
  },
};

export const capRangeRule = validityRule<LambdaSettings>(
  'Lambda rejects a maximum concurrency below 2 or above 1,000.',
  ({ values: { maximumConcurrency: cap = NO_CAP } }) => cap !== NO_CAP && (cap < MIN_CAP || cap > MAX_CAP),
  {
    getCandidates({ maximumConcurrency = NO_CAP, reservedConcurrency }) {
      const nearest = maximumConcurrency > MAX_CAP ? MAX_CAP : MIN_CAP;
      const reservation = reservedConcurrency === 1 && { reservedConcurrency: MIN_CAP };
      return [{ changes: { maximumConcurrency: nearest, ...reservation }, note: 'That is the nearest legal value.' }];
    },
  },
);
