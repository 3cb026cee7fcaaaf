import type { Reasons } from '#engine/narration/why.ts';
import { explainFailedSubmission } from '../../../common/explanations/jobExplanations.ts';
import type { WorkQueue } from '../../model/types.ts';
import { isAboutItem } from '../runQueries.ts';
import { describeCapacity } from './backlog.ts';
import { explainBatchFailure } from './batches.ts';
import { explainDuplicate, explainNoDuplicates } from './duplicates.ts';
import { explainDeadLetter, explainFailure } from './failures.ts';
import { explainJobStatus } from './jobStatus.ts';
import { explainExpiry } from './leases.ts';
import { explainLoss } from './losses.ts';
import { explainProcess } from './processes.ts';
import { explainInterruption, explainKill, explainRelease, explainSignalIgnored } from './stops.ts';
import { getBacklog } from './waitGroups.ts';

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
  backlog: getBacklog,
  background: (run, entry) => ({ cause: entry ? undefined : describeCapacity(run), effect: undefined }),
  meters: { duplicates: explainNoDuplicates },
  latestCase: (metricId, run) => (metricId === 'leasesExpired' ? run.last('visibilityExpired') : undefined),
};
