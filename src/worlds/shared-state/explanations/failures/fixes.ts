import { maxOf } from '#common/utils/math.ts';
import { SILENCING_FAULTS } from '#engine/failures/faults.ts';
import { MINUTE_MS, SECOND_MS, timeoutFor } from '#engine/failures/formulas.ts';
import { STOP_FAULTS } from './jobs.ts';
import { getJobSilenceMs } from './transactions.ts';
import type { SharedStateEvidence, SharedStateFix } from './types.ts';

/* The fixes and limits that several failures share. */

/** Under a shorter idle timeout, an ordinary garbage collection or slow call would cost a transaction. */
const MIN_IDLE_TIMEOUT_MS = 10 * SECOND_MS;
/** Work that needs a longer idle timeout doesn't belong in a transaction, which holds back vacuum while it is open. */
const MAX_IDLE_TIMEOUT_MS = 15 * MINUTE_MS;

/** The idle timeout for transactions that are silent for this long. Undefined if they should not be. */
export function idleTimeoutFor(silenceMs: number): number | undefined {
  const timeoutMs = Math.max(MIN_IDLE_TIMEOUT_MS, timeoutFor(silenceMs));
  return timeoutMs <= MAX_IDLE_TIMEOUT_MS ? timeoutMs : undefined;
}

export const getLongestJobSilenceMs = (run: SharedStateEvidence): number => maxOf(run.periods.map(getJobSilenceMs));

/** Whether a transaction can span a job, under the idle timeout that the run has. */
export function fitsIntoTransaction(run: SharedStateEvidence): boolean {
  const silenceMs = getLongestJobSilenceMs(run);
  const isInTime = run.periods.every(({ idleTimeoutMs }) => idleTimeoutMs === 0 || idleTimeoutMs > silenceMs);
  return isInTime && idleTimeoutFor(silenceMs) !== undefined;
}

/** In repeatable read, an atomic update still fails with error 40001. */
export const ATOMIC_UPDATE: SharedStateFix = {
  id: 'atomic-update',
  changes: { counting: 'atomic', isolation: 'readCommitted' },
};

/** A row lock repeats the job of an app that fails. So where one does, the job must be idempotent. */
export function skipLocked(run: SharedStateEvidence): SharedStateFix {
  const hasFault = run.findFault([...SILENCING_FAULTS, ...STOP_FAULTS]) !== undefined;
  return { id: 'skip-locked', changes: { claiming: 'skipLocked', ...(hasFault && { idempotent: true }) } };
}

export const CONDITIONAL_CLAIM: SharedStateFix = { id: 'conditional-claim', changes: { claiming: 'conditional' } };

export const EXPIRING_CLAIM_ADVICE =
  'Commit each claim with a deadline, work outside any transaction, and renew the deadline meanwhile. Another app can then take over an expired claim, so make the job idempotent.';

/** An app can crash between its result and its last update, so the job must be idempotent too. */
export const expiringClaim = (run: SharedStateEvidence): SharedStateFix => ({
  id: 'expiring-claim',
  changes: { claimTimeoutMs: timeoutFor(getLongestJobSilenceMs(run)), idempotent: true },
});
