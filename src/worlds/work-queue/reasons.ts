import type { Reasons } from '../../narration/why.ts';
import { explainFailedSubmission } from '../shared/jobExplanations.ts';
import { explainBatchFailure } from './reasons/batches.ts';
import { explainDuplicate } from './reasons/duplicates.ts';
import { explainDeadLetter, explainFailure } from './reasons/failures.ts';
import { explainJobStatus } from './reasons/jobStatus.ts';
import { explainExpiry } from './reasons/leases.ts';
import { explainLoss } from './reasons/losses.ts';
import { explainProcess } from './reasons/processes.ts';
import { explainInterruption, explainKill, explainRelease, explainSignalIgnored } from './reasons/stops.ts';
import { isAboutItem } from './runQueries.ts';
import type { WorkQueue } from './types.ts';

/** The work queue's answers to "Why?". */
export const reasons: Reasons<WorkQueue> = {
  entry: {
    jobLost: explainLoss,
    itemDeadLettered: explainDeadLetter,
    effectApplied: explainDuplicate,
    submissionFailed: explainFailedSubmission,
    workFailed: explainFailure,
    visibilityExpired: explainExpiry,
    batchFailed: explainBatchFailure,
    jobsReleased: explainRelease,
    workInterrupted: explainInterruption,
    signalIgnored: explainSignalIgnored,
    crashed: explainKill,
  },
  job(itemId, run) {
    const lost = run.last('jobLost', isAboutItem(itemId));
    if (lost !== undefined) return explainLoss(lost, run);
    const duplicate = run.last('effectApplied', ({ data }) => data.itemId === itemId && data.times > 1);
    if (duplicate !== undefined) return explainDuplicate(duplicate, run);
    const lastMove = run.last(['itemDeadLettered', 'itemEnqueued'], isAboutItem(itemId));
    return lastMove?.kind === 'itemDeadLettered' ? explainDeadLetter(lastMove, run) : explainJobStatus(itemId, run);
  },
  address: explainProcess,
};
