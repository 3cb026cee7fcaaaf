import type { Reasons } from '../../narration/why.ts';
import { isAboutItem } from './runQueries.ts';
import type { WorkQueue } from './types.ts';
import { deadLettered, jobLost, workFailed } from './whyItEnded.ts';
import { whyItStands } from './whyItStands.ts';
import { whereIs } from './whyItWaits.ts';
import { doneAgain } from './whyTwice.ts';

/** What a work queue can explain. */
export const reasons: Reasons<WorkQueue> = {
  entry: { jobLost, itemDeadLettered: deadLettered, effectApplied: doneAgain, workFailed },
  job(itemId, run) {
    const lost = run.last('jobLost', isAboutItem(itemId));
    if (lost !== undefined) return jobLost(lost, run);
    const again = run.last('effectApplied', (one) => isAboutItem(itemId)(one) && one.data.times > 1);
    if (again !== undefined) return doneAgain(again, run);
    const letter = run.last(['itemDeadLettered', 'itemEnqueued'], isAboutItem(itemId));
    const isDone = run.last('effectApplied', isAboutItem(itemId)) !== undefined;
    return letter?.kind === 'itemDeadLettered' && !isDone ? deadLettered(letter, run) : whereIs(itemId, run);
  },
  address: whyItStands,
};
