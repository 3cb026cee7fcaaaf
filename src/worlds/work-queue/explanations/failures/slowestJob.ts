import { maxOf } from '#common/utils/math.ts';
import type { TracedHarm } from '#engine/failures/failure.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { durationHarm, SEVERITY } from '#engine/simulation/scenarios/harm.ts';
import type { WorkQueue } from '../../model/types.ts';

/** The longest time from a job's arrival to its first outcome. One stranded job among many is in no percentile. */
export const SLOWEST_JOB: TracedHarm<WorkQueue> = {
  ...durationHarm(
    'slowestJobMs',
    SEVERITY.delay,
    { describe: (time) => `the slowest job takes ${time}`, summarize: (time) => `The slowest job took ${time}` },
    { getFloor: () => 1 },
  ),
  measure(run) {
    const outcomes = [...run.all('effectApplied'), ...run.all('itemDeadLettered'), ...run.all('jobLost')];
    const endsMs = new Map(outcomes.toSorted((a, b) => b.id - a.id).map((end) => [end.data.itemId, getEntryMs(end)]));
    const { untilMs } = run.recorded.scenario;
    return maxOf(run.all('itemCreated').map((job) => (endsMs.get(job.data.itemId) ?? untilMs) - getEntryMs(job)));
  },
};
