import type { RunHistory } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { KernelEntry } from '#engine/simulation/kernel/types.ts';
import { ASSUMED_CRASH, findLoggedOutageStart, getLoggedJobs, isAssumedCrash } from '../importedLog.ts';
import { findOutage } from './failedAttempts.ts';
import type { WorkQueueEvidence, WorkQueueFailure } from './types.ts';

/* Failures are detected in a simulation of an imported log. This drops those that rest on what it had to assume. */

const POISON_IDS: readonly string[] = ['poison-message', 'dead-lettered-poison'];
const OUTAGE_IDS: readonly string[] = ['retry-storm', 'backoff-too-short', 'backoff-too-long', 'waiting-for-recovery'];

/** Names a change of a setting that the importer scripted, because the user didn't make it. */
export function describeScriptedChange(change: KernelEntry<'parameterChanged'>, run: RunHistory): string | undefined {
  if (change.data.name !== 'failureProbability') return undefined;
  const start = findLoggedOutageStart(run as RunHistory<never>, change.atMicros);
  return start && `the assumed outage ${timeLink(start)}`;
}

const hasHelpfulRetries = (run: WorkQueueEvidence): boolean =>
  getLoggedJobs(run).some(
    ({ attempts, evidence }) => evidence === 'retriesHelp' || (attempts.length > 1 && attempts.at(-1)!.end === 'done'),
  );

function isAssumed({ id }: WorkQueueFailure, run: WorkQueueEvidence): boolean {
  if (id === 'too-few-attempts') return !hasHelpfulRetries(run);
  if (OUTAGE_IDS.includes(id)) return !(findOutage(run)?.logged?.hasRecovered ?? hasHelpfulRetries(run));
  return POISON_IDS.includes(id);
}

export const withLogEvidence = (failure: WorkQueueFailure): WorkQueueFailure => ({
  ...failure,
  detect(run, harmId) {
    if (getLoggedJobs(run).length === 0) return failure.detect(run, harmId);
    const detection = isAssumed(failure, run) ? undefined : failure.detect(run, harmId);
    if (detection === undefined) return undefined;
    const { cause, fault, fixes } = detection;
    const blamesAssumedCrash =
      fault?.command.do === 'crash' && fault.addresses.some((address) => isAssumedCrash(run, address, fault.fromMs));
    return {
      ...detection,
      cause: blamesAssumedCrash ? `${cause} ${ASSUMED_CRASH}` : cause,
      // A log doesn't show that its failed jobs were deleted.
      fixes: fixes?.filter((fix) => fix && fix.id !== 'dead-letter-queue'),
    };
  },
});
