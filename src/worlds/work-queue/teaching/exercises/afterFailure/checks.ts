import { formatMs } from '#common/format/duration.ts';
import { sumBy } from '#common/utils/math.ts';
import type { CheckFailure } from '#engine/narration/entries.ts';
import { formatEntryTime, getEntriesOfKind } from '#engine/narration/entries.ts';
import type { RecordedRun } from '#engine/narration/runHistory.ts';
import { formatOrdinal } from '#engine/narration/wording.ts';
import type { EntryOf } from '#engine/simulation/kernel/types.ts';
import { getCallsUntil, withMistake } from '../../../../common/exercises/ruleCall.ts';
import { findFirstUnfinishedJob, getEntryJobId } from '../../../../common/exercises/unfinishedJobs.ts';
import { REFUSED_REASON } from '../../../model/protocol/worker.ts';
import type { WorkQueue } from '../../../model/types.ts';
import {
  describeLastRetry,
  describeLongestDelay,
  describeRetries,
  describeSpread,
  getDelayMs,
  getTotalDelayMs,
  type RetryCall,
} from './mistakes.ts';

type Failure = EntryOf<WorkQueue, 'workFailed'>;
type Call = EntryOf<WorkQueue, 'callArrived'>;

/** More calls than this within `HERD_WINDOW_MICROS` are a thundering herd. Good jitter leads to at most seven. */
const MAX_CALLS_PER_WINDOW = 8;
const HERD_WINDOW_MICROS = 200_000;

const gaveUp = ({ data }: Failure): boolean => data.decision === 'giveUp';

/**
 * Full jitter can draw several short delays in a row, so no limit on attempts saves every job in every run. This many
 * jobs may be unlucky, if each had `MIN_ATTEMPTS` attempts with delays between them.
 */
const MAX_UNLUCKY_JOBS = 3;
const MIN_ATTEMPTS = 5;

/** Fails at the first job that the rule gave up, unless bad luck explains it. */
function findFirstGiveUp(run: RecordedRun<WorkQueue>, calls: readonly RetryCall[]): CheckFailure | undefined {
  const giveUps = getEntriesOfKind(run, 'workFailed').filter(gaveUp);
  const isHasty = (entry: Failure) =>
    entry.data.attempt < MIN_ATTEMPTS || getTotalDelayMs(calls, getEntryJobId(entry)) === 0;
  const areTooMany = giveUps.length > MAX_UNLUCKY_JOBS;
  const last = areTooMany ? giveUps[0] : giveUps.find(isHasty);
  if (last === undefined) return undefined;
  const down = getEntriesOfKind(run, 'outageBegan').findLast(({ id }) => id < last.id);
  const back = down && getEntriesOfKind(run, 'outageEnded').find(({ id }) => id > down.id);
  const why =
    down !== undefined && back !== undefined && back.id > last.id
      ? `The store was down for ${formatMs((back.atMicros - down.atMicros) / 1_000)} and came back ${formatEntryTime(back)}.`
      : last.data.reason === REFUSED_REASON
        ? 'The store was busy with other jobs.'
        : 'The last attempt hit a transient failure.';
  const retries = describeRetries(getCallsUntil(calls, last.atMicros), getEntryJobId(last));
  const verdict = areTooMany
    ? `${giveUps.length} jobs became dead letters.`
    : `Allow at least ${MIN_ATTEMPTS} attempts, with delays.`;
  return { atMicros: last.atMicros, because: `${describeGiveUp(last)} ${retries} ${why} ${verdict}` };
}

const describeGiveUp = (last: Failure): string =>
  `The worker gave up on job ${getEntryJobId(last)} after ${last.data.attempt} ${last.data.attempt === 1 ? 'attempt' : 'attempts'}, ${formatEntryTime(last)}.`;

export function checkPoisonJobDeadLettered(
  run: RecordedRun<WorkQueue>,
  calls: readonly RetryCall[],
): CheckFailure | undefined {
  const broken = run.scenario.parameters.poisonItems;
  const failures = getEntriesOfKind(run, 'workFailed');
  const wronglyGivenUp = failures.find((entry) => gaveUp(entry) && !broken.includes(getEntryJobId(entry)));
  if (wronglyGivenUp !== undefined)
    return {
      atMicros: wronglyGivenUp.atMicros,
      because: `${describeGiveUp(wronglyGivenUp)} It was not a poison message.`,
    };
  const deadLettered = new Set(getEntriesOfKind(run, 'itemDeadLettered').map(getEntryJobId));
  const last = failures.findLast(
    (entry) => broken.includes(getEntryJobId(entry)) && !deadLettered.has(getEntryJobId(entry)),
  );
  if (last === undefined) return findFirstUnfinishedJob(run, broken);
  const tooLate = failures.find((entry) => gaveUp(entry) && getEntryJobId(entry) === getEntryJobId(last));
  if (tooLate !== undefined) {
    const because = `${describeGiveUp(tooLate)} That was too late: its visibility timeout had run out, so it was delivered again.`;
    return { atMicros: tooLate.atMicros, because };
  }
  const count = failures.filter((entry) => getEntryJobId(entry) === getEntryJobId(last)).length;
  const because = `Job ${getEntryJobId(last)} can never succeed. It failed for the ${formatOrdinal(count)} time ${formatEntryTime(last)}, and your rule still hadn’t given up on it after ${run.scenario.untilMs / 1_000} s.`;
  return withMistake({ atMicros: last.atMicros, because }, describeLastRetry(calls, getEntryJobId(last)));
}

/** Fails at the first burst of calls to the store after the outage. */
function findFirstHerd(run: RecordedRun<WorkQueue>, calls: readonly RetryCall[]): CheckFailure | undefined {
  const [back] = getEntriesOfKind(run, 'outageEnded');
  const storeCalls = getEntriesOfKind(run, 'callArrived').filter(({ id }) => id > back!.id);
  const isWithinWindow = (first: Call) => (call: Call) =>
    call.id >= first.id && call.atMicros < first.atMicros + HERD_WINDOW_MICROS;
  const first = storeCalls.find((call) => storeCalls.filter(isWithinWindow(call)).length > MAX_CALLS_PER_WINDOW);
  if (first === undefined) return undefined;
  const jobIds = [...new Set(storeCalls.filter(isWithinWindow(first)).map(getEntryJobId))];
  const count = jobIds.length;
  const { itemCount, dependencyConcurrency } = run.scenario.parameters;
  const who = count === itemCount ? `All ${count} jobs` : `${count} of the ${itemCount} jobs`;
  const { atMicros } = first;
  const because = `${who} came back ${formatEntryTime(first)}, together. The store serves ${dependencyConcurrency} at a time.`;
  return withMistake({ atMicros, because }, describeSpread(getCallsUntil(calls, atMicros), jobIds));
}

function findDelayedJob(run: RecordedRun<WorkQueue>, calls: readonly RetryCall[]): CheckFailure | undefined {
  const failure = findFirstUnfinishedJob(run, getEntriesOfKind(run, 'itemDeadLettered').map(getEntryJobId));
  return failure && withMistake(failure, describeLongestDelay(calls));
}

const SHORT_OUTAGE_MICROS = 6_000_000;

/** In a long outage all jobs use up their attempts, which shows how long those last without good or bad luck. */
function findShortRetryWindow(run: RecordedRun<WorkQueue>, calls: readonly RetryCall[]): CheckFailure | undefined {
  const failures = getEntriesOfKind(run, 'workFailed');
  const giveUps = failures.filter(gaveUp);
  const [first] = giveUps;
  if (first === undefined) return undefined;
  const getWindowMicros = (last: Failure) =>
    last.atMicros - failures.find((entry) => getEntryJobId(entry) === getEntryJobId(last))!.atMicros;
  const meanMicros = sumBy(giveUps, getWindowMicros) / giveUps.length;
  if (meanMicros >= SHORT_OUTAGE_MICROS) return undefined;
  const because = `${describeGiveUp(first)} ${describeRetries(calls, getEntryJobId(first))} On average, a job’s retries lasted ${formatMs(meanMicros / 1_000)}, which doesn’t outlast an outage of ${formatMs(SHORT_OUTAGE_MICROS / 1_000)}.`;
  return { atMicros: first.atMicros, because };
}

export function checkShortOutageSurvived(
  run: RecordedRun<WorkQueue>,
  calls: readonly RetryCall[],
): CheckFailure | undefined {
  const [down] = getEntriesOfKind(run, 'outageBegan');
  const [back] = getEntriesOfKind(run, 'outageEnded');
  if (back!.atMicros - down!.atMicros > SHORT_OUTAGE_MICROS) return findShortRetryWindow(run, calls);
  return checkJobsSurvive(run, calls);
}

/** Well below one doubling, and well above what jitter does to an average. */
const MIN_DELAY_GROWTH = 1.5;

const getMeanDelayMs = (calls: readonly RetryCall[]): number => sumBy(calls, getDelayMs) / calls.length;

/** Compares the jobs' first delays with those of the later half of their attempts. */
export function findMissingBackoff(run: RecordedRun<WorkQueue>, calls: readonly RetryCall[]): CheckFailure | undefined {
  const getAttempt = ({ question }: RetryCall) => question.failed.attempt;
  const delayed = calls.filter((call) => getDelayMs(call) > 0);
  if (delayed.length === 0) {
    const { atMicros, question } = calls[0]!;
    return {
      atMicros,
      because: `Job ${question.failed.job} failed in a long outage. ${describeRetries(calls, question.failed.job)}`,
    };
  }
  const attempts = [...new Set(delayed.map(getAttempt))].sort((a, b) => a - b);
  // With only one delay for each job, there is nothing to compare.
  if (attempts.length === 1) return checkJobsSurvive(run, calls);
  const laterAttempt = attempts[Math.floor(attempts.length / 2)]!;
  const later = delayed.filter((call) => getAttempt(call) >= laterAttempt);
  const firstMs = getMeanDelayMs(delayed.filter((call) => getAttempt(call) === attempts[0]));
  const laterMs = getMeanDelayMs(later);
  if (laterMs >= firstMs * MIN_DELAY_GROWTH) return undefined;
  const because = `The store stayed down, but your rule didn’t back off. Its first delays averaged ${formatMs(firstMs)}, and those from attempt ${laterAttempt} on ${formatMs(laterMs)}. Try doubling them each time.`;
  return { atMicros: later[0]!.atMicros, because };
}

const earliest = (...failures: readonly (CheckFailure | undefined)[]): CheckFailure | undefined =>
  failures.filter((failure) => failure !== undefined).sort((a, b) => a.atMicros - b.atMicros)[0];

export const checkJobsSurvive = (run: RecordedRun<WorkQueue>, calls: readonly RetryCall[]): CheckFailure | undefined =>
  findFirstGiveUp(run, calls) ?? findDelayedJob(run, calls);

export const checkRetriesSpread = (
  run: RecordedRun<WorkQueue>,
  calls: readonly RetryCall[],
): CheckFailure | undefined =>
  earliest(findFirstHerd(run, calls), findFirstGiveUp(run, calls)) ?? findDelayedJob(run, calls);
