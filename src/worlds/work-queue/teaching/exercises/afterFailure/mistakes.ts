import { formatMs } from '#common/format/duration.ts';
import { sumBy } from '#common/utils/math.ts';
import type { RuleCall } from '../../../../common/exercises/ruleCall.ts';
import type { AfterFailureDecision, Failed } from '../../../model/protocol/rules.ts';

export type RetryCall = RuleCall<{ readonly failed: Failed }, AfterFailureDecision>;

export const getDelayMs = ({ answer }: RetryCall): number => (answer.do === 'retryAfter' ? answer.ms : 0);

const getRetries = (calls: readonly RetryCall[], jobId: number): readonly RetryCall[] =>
  calls.filter(({ question, answer }) => question.failed.job === jobId && answer.do !== 'giveUp');

export const getTotalDelayMs = (calls: readonly RetryCall[], jobId: number): number =>
  sumBy(getRetries(calls, jobId), getDelayMs);

/** How long the rule kept a job alive before it gave up. */
export function describeRetries(calls: readonly RetryCall[], jobId: number): string {
  const retries = getRetries(calls, jobId);
  if (retries.length === 0) return 'Your rule never retried it.';
  const totalMs = getTotalDelayMs(calls, jobId);
  if (totalMs === 0) return 'Your rule retried it without any delay.';
  return `Your rule’s delays for it added up to ${formatMs(totalMs)}.`;
}

export function describeLastRetry(calls: readonly RetryCall[], jobId: number): string | undefined {
  const last = getRetries(calls, jobId).at(-1);
  if (last === undefined) return undefined;
  const delayMs = getDelayMs(last);
  return `Your rule still asked for a retry ${delayMs === 0 ? 'immediately' : `after ${formatMs(delayMs)}`}.`;
}

/** Compares the latest delays of jobs that came back together. */
export function describeSpread(calls: readonly RetryCall[], jobIds: readonly number[]): string | undefined {
  const delays = jobIds.flatMap((jobId) => getRetries(calls, jobId).slice(-1)).map(getDelayMs);
  if (delays.length < 2) return undefined;
  const longestMs = Math.max(...delays);
  const spreadMs = longestMs - Math.min(...delays);
  if (longestMs === 0) return 'Your rule retried each of them immediately.';
  if (spreadMs === 0) return `Your rule gave each the same delay, ${formatMs(longestMs)}.`;
  return `Your rule’s last delays for them differed by at most ${formatMs(Math.ceil(spreadMs))}.`;
}

export function describeLongestDelay(calls: readonly RetryCall[]): string | undefined {
  const longestMs = calls.reduce((longest, call) => Math.max(longest, getDelayMs(call)), 0);
  return longestMs > 0 ? `Your rule’s longest delay was ${formatMs(longestMs)}.` : undefined;
}
