import { formatExactMs } from '#common/format/duration.ts';
import { timeoutFor } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { EXPIRING_CLAIM_ADVICE, expiringClaim, getLongestJobSilenceMs } from './fixes.ts';
import { describeInterruption, findOpenJobs, formatInterruption, STOP_KINDS } from './jobs.ts';
import type { SharedStateEvidence, SharedStateFailure } from './types.ts';

/* A claim that expires too soon, or too late. */

/** The latest claim on a job before an entry, and what then took the job from its app. */
function findClaim(itemId: number, beforeId: number, run: SharedStateEvidence) {
  const claim = run.last('rowCommitted', ({ id, data }) => id < beforeId && data.itemId === itemId);
  if (claim?.data.row?.status !== 'taken') return undefined;
  const isInterruption = ({ id, address }: { id: number; address: string }) =>
    address === claim.data.by && id > claim.id && id < beforeId;
  return { claim, interruption: run.first([...STOP_KINDS, 'programRestarted'], isInterruption) };
}

export const claimTooShort: SharedStateFailure = {
  id: 'claim-too-short',
  harms: ['duplicates', 'duplicatesIgnored'],
  detect(run, harmId) {
    const repeats = [...run.all('effectApplied', ({ data }) => data.times > 1), ...run.all('duplicateRecognised')];
    const expiry = run.first('claimExpired', ({ data }) =>
      repeats.some((repeat) => repeat.data.itemId === data.itemId),
    );
    const found = expiry && findClaim(expiry.data.itemId, expiry.id, run);
    if (expiry === undefined || found === undefined) return undefined;
    const { claim, interruption } = found;
    const { claimTimeoutMs, processingMs } = run.getParametersAt(getEntryMs(expiry));
    const silenceMs = getLongestJobSilenceMs(run);
    const app = run.name(claim.data.by);
    const state = interruption
      ? `${app} had saved the result, and ${formatInterruption(interruption)} before it could mark the row`
      : `${app} still had it`;
    return {
      cause: `A claim lasts ${formatExactMs(claimTimeoutMs)}, and a job takes ${formatExactMs(processingMs)}. The claim on job ${expiry.data.itemId} expired ${timeLink(expiry)}, although ${state}. So it was taken again.`,
      explanation: `An app marks a job as taken, and that mark expires after ${formatExactMs(claimTimeoutMs)}. ${interruption ? `One app did its job, but ${describeInterruption(interruption)} before it could say so` : 'One app needed longer than that'}. So the job looked free, and was done again.`,
      fixes: [
        claimTimeoutMs < timeoutFor(silenceMs) &&
          !interruption && { id: 'longer-claim', changes: { claimTimeoutMs: timeoutFor(silenceMs) } },
        harmId === 'duplicates' && { id: 'idempotent', changes: { idempotent: true } },
      ],
      advice: EXPIRING_CLAIM_ADVICE,
    };
  },
};

export const claimTooLong: SharedStateFailure = {
  id: 'claim-too-long',
  harms: ['overdue'],
  detect(run) {
    const { claimTimeoutMs } = run.getParametersAt(run.endMs);
    const orphan = findOpenJobs(run)
      .map(({ data }) => findClaim(data.itemId, Infinity, run))
      .find((found) => found?.interruption);
    if (claimTimeoutMs === 0 || orphan?.interruption === undefined) return undefined;
    const { claim, interruption } = orphan;
    return {
      cause: `${run.capitalisedName(claim.data.by)} marked job ${claim.data.itemId} as taken, and ${formatInterruption(interruption)}. No other app may take it for ${formatExactMs(claimTimeoutMs)}.`,
      explanation: `An app marked a job as taken, and ${describeInterruption(interruption)} before finishing it. That mark lasts ${formatExactMs(claimTimeoutMs)}, and the job has to wait until then for another app.`,
      fixes: [claimTimeoutMs > timeoutFor(getLongestJobSilenceMs(run)) && expiringClaim(run)],
      advice: EXPIRING_CLAIM_ADVICE,
    };
  },
};
