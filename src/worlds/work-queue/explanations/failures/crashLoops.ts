import { sumBy } from '#common/utils/math.ts';
import { cacheByRun } from '#engine/failures/cacheByRun.ts';
import { formatProcesses, timeLink } from '#engine/narration/wording.ts';
import { formatTimes } from './failedAttempts.ts';
import { MIN_DELIVERIES } from './retryFixes.ts';
import type { WorkQueueAttempt, WorkQueueEvidence } from './types.ts';

/* A poison message that crashes its worker reports no failure. Only the pattern of the crashes shows it. */

export type CrashLoop = {
  readonly jobId: number;
  readonly crashes: readonly WorkQueueAttempt[];
  /** One of its attempts ended in another way. */
  readonly hasSurvivor: boolean;
};

/** A kill at the end of a grace period is the planned stop's doing. */
const endsInCrash = ({ end }: WorkQueueAttempt): boolean => end?.kind === 'crashed' && end.data.stop === undefined;

function findCrashLoop(run: WorkQueueEvidence, jobId: number): CrashLoop | undefined {
  const attempts = run.attempts.filter((attempt) => attempt.jobId === jobId);
  const crashes = attempts.filter(endsInCrash);
  const hasSurvivor = attempts.some((attempt) => attempt.end !== undefined && !endsInCrash(attempt));
  const loop = { jobId, crashes, hasSurvivor };
  // A job that got through after a few crashes was only unlucky.
  if (hasSurvivor) return crashes.length > MIN_DELIVERIES ? loop : undefined;
  if (crashes.length >= MIN_DELIVERIES) return loop;
  // Two crashes of one worker may be that worker's own fault.
  const crashedTwoWorkers = new Set(crashes.map(({ address }) => address)).size > 1;
  const isStillRunning = attempts.length > crashes.length;
  return crashedTwoWorkers && !isStillRunning ? loop : undefined;
}

/** The jobs that the crashes follow. There are none if the workers crash as often without them. */
export const getCrashLoops = cacheByRun((run: WorkQueueEvidence): readonly CrashLoop[] => {
  const jobIds = new Set(run.attempts.filter(endsInCrash).map(({ jobId }) => jobId));
  const loops = [...jobIds].flatMap((jobId) => findCrashLoop(run, jobId) ?? []);
  const crashCount = run.findFaults('crash', { target: 'worker' }).length;
  const explainsMostCrashes = sumBy(loops, ({ crashes }) => crashes.length) > crashCount / 2;
  return explainsMostCrashes ? loops : [];
});

export const crashesWorkers = (run: WorkQueueEvidence, jobId: number): boolean =>
  getCrashLoops(run).some((loop) => loop.jobId === jobId);

export function describeCrashLoop({ jobId, crashes, hasSurvivor }: CrashLoop, run: WorkQueueEvidence): string {
  const workers = formatProcesses([...new Set(crashes.map(({ address }) => address))], run.name);
  const pattern = hasSurvivor
    ? 'Its delivery ended in a crash'
    : 'It never finished, and its delivery ended in a crash';
  return `Job ${jobId} looks like a poison message that crashes its worker. ${pattern} ${formatTimes(crashes.length)}, on ${workers}, first ${timeLink(crashes[0]!.end!)}.`;
}
