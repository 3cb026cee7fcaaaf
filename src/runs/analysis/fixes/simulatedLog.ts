import { HEADROOM } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import type { Harm } from '#engine/simulation/scenarios/harm.ts';
import { getHarmRules } from '#worlds/registry/harms.ts';
import { getAmount, type RunSummary } from './summary.ts';

/* Causes and fixes for an imported log are measured in a simulation of it. This says where those figures could mislead. */

export const GIVEN_UP_KINDS = ['jobLost', 'itemDeadLettered'];

export const isImportedLog = ({ scenario: { start } }: Pick<RunSummary, 'scenario'>): boolean =>
  typeof start === 'object' && start !== null && 'record' in start;

/** A sentence, if the simulation harms another number of jobs than the run that the user saw. */
export function describeLogMismatch(harm: Harm, seen: RunSummary, simulated: RunSummary): readonly string[] {
  const amount = getAmount(simulated, harm);
  if (!isImportedLog(seen) || harm.unit !== 'jobs' || amount === getAmount(seen, harm)) return [];
  const shown = harm.describe(getAmount(seen, harm));
  return [
    `We test causes and fixes in a simulation of your log, which has ${harm.describe(amount)} instead of ${shown}.`,
  ];
}

/** The job that spent the longest in the system. An unfinished job counts until the end of the run. */
type SlowestJob = { readonly durationMs: number; readonly isFinished: boolean };

function findSlowestJob({ world, recorded, scenario }: RunSummary): SlowestJob | undefined {
  const { jobDoneKind, getJobId } = getHarmRules(world.id);
  const openSinceMs = new Map<number | undefined, number>();
  const jobs: SlowestJob[] = [];
  for (const entry of recorded.entries) {
    const jobId = getJobId(entry);
    const sinceMs = openSinceMs.get(jobId);
    if (entry.kind === 'itemCreated') openSinceMs.set(jobId, getEntryMs(entry));
    if (entry.kind === jobDoneKind && sinceMs !== undefined)
      jobs.push({ durationMs: getEntryMs(entry) - sinceMs, isFinished: true });
    if (entry.kind === jobDoneKind || GIVEN_UP_KINDS.includes(entry.kind)) openSinceMs.delete(jobId);
  }
  for (const sinceMs of openSinceMs.values()) jobs.push({ durationMs: scenario.untilMs - sinceMs, isFinished: false });
  return jobs.sort((a, b) => b.durationMs - a.durationMs)[0];
}

/**
 * The slowest job, if a percentile of the finished jobs hides it. An outage hits only a few of a log's jobs, and their
 * retries may be due after the log's end.
 */
export function findHiddenSlowJob(harm: Harm, run: RunSummary): SlowestJob | undefined {
  if (harm.statistic !== 'percentile' || !isImportedLog(run)) return undefined;
  const slowest = findSlowestJob(run);
  return slowest && slowest.durationMs > HEADROOM * getAmount(run, harm) ? slowest : undefined;
}
