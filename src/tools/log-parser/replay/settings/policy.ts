import { formatDuration } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { createBackoff } from './backoff.ts';

/** The few settings that decide a what-if, in the form in which users check and correct them. */
export type QueuePolicy = {
  readonly workers: number;
  /** 0 for no limit. */
  readonly maxAttempts: number;
  /** The wait before the first retry. */
  readonly delayMs: number;
  /** Each wait is this many times as long as the one before. */
  readonly factor: number;
};

/** Which values the log gives no evidence for. */
export type Assumptions = { readonly [field in keyof QueuePolicy]: boolean };

export function getPolicy({ workers, maxAttempts, backoffBaseMs = 0, backoffFactor = 1 }: Parameters): QueuePolicy {
  const factor = Number(backoffFactor);
  return {
    workers: Number(workers),
    maxAttempts: Number(maxAttempts),
    delayMs: Math.round(Number(backoffBaseMs) * factor),
    factor,
  };
}

/** Applies the user's corrections to inferred settings. */
export function applyPolicy(settings: Parameters, edits: Partial<QueuePolicy>): Parameters {
  const { workers, maxAttempts, delayMs, factor } = { ...getPolicy(settings), ...edits };
  const { backoffBaseMs, backoffFactor, backoffCapMs, ...withoutBackoff } = settings;
  if (edits.delayMs === undefined && edits.factor === undefined) return { ...settings, workers, maxAttempts };
  if (delayMs > 0)
    return { ...settings, workers, maxAttempts, ...createBackoff(delayMs, factor, Number(backoffCapMs ?? 0)) };
  return { ...withoutBackoff, workers, maxAttempts, ...(backoffBaseMs !== undefined && { retryStrategy: 'requeue' }) };
}

export const describeMaxDelay = (maxDelayMs: number | undefined): string =>
  maxDelayMs === undefined ? '' : `, up to ${formatDuration(maxDelayMs * 1_000)}`;

/** A log may announce a delay without containing the retry, so "no delay" could contradict it. */
const UNMEASURED_DELAY = 'we couldn’t measure the delay between them, so the simulation has none';

/** "3 workers · 3 attempts (assumed) · 2 s between them" */
export function describePolicy(settings: Parameters, assumed: Assumptions, maxDelayMs: number | undefined): string {
  const { workers, maxAttempts, delayMs, factor } = getPolicy(settings);
  const delay = delayMs === 0 ? 'no delay' : formatDuration(delayMs * 1_000);
  const jitter = settings.jitter === undefined ? '' : `, with ${settings.jitter} jitter`;
  const growth = `each wait ${factor === 2 ? 'twice' : `${factor} times`} the last${describeMaxDelay(maxDelayMs)}`;
  const parts: readonly (readonly [keyof QueuePolicy, string | false])[] = [
    ['workers', formatCounted(workers, 'worker')],
    ['maxAttempts', maxAttempts === 0 ? 'unlimited attempts' : formatCounted(maxAttempts, 'attempt')],
    ['delayMs', maxAttempts !== 1 && `${delay} between them${jitter}`],
    ['factor', maxAttempts !== 2 && maxAttempts !== 1 && factor > 1 && growth],
  ];
  const markAssumed = (field: keyof QueuePolicy, text: string) =>
    field === 'delayMs' && delayMs === 0 ? UNMEASURED_DELAY : `${text} (assumed)`;
  return parts.flatMap(([field, text]) => (text ? [assumed[field] ? markAssumed(field, text) : text] : [])).join(' · ');
}
