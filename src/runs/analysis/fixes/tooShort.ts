import type { Attempt, RunEvidence } from '#engine/failures/evidence.ts';
import { HEADROOM } from '#engine/failures/formulas.ts';
import type { Harm } from '#engine/simulation/scenarios/harm.ts';
import { getHarmRules } from '#worlds/registry/harms.ts';
import { getParametersBefore } from './changes.ts';
import type { RunSummary } from './summary.ts';
import { toEvidence } from './toEvidence.ts';

/* Whether a replay ends before it can show what a change does. */

/** A job that has been in work for this share of the run holds up every measure of waiting. */
const LONG_JOB_SHARE = 0.25;

/** What had not ended when the replay did: the first job, a long job, or a timer that the change moves. */
export type Unfinished = 'firstJob' | 'longJob' | 'shorterTimer' | 'longerTimer';

type Replayed = { readonly harm: Harm; readonly before: RunSummary; readonly after: RunSummary };

/** Why a replay that shows no effect doesn't refute the change. Undefined if it does. */
export function findWhyNotRefuted({ harm, before, after }: Replayed): Unfinished | undefined {
  if (endsWithinFirstJob(after)) return 'firstJob';
  const evidence = toEvidence(after);
  const isLong = (job: Attempt) =>
    outlastsRun(job, after) || job.toMs - job.fromMs >= LONG_JOB_SHARE * after.scenario.untilMs;
  if (measuresJobWaits(harm, after) && getJobsInWork(evidence).some(isLong)) return 'longJob';
  // A timer starts with the fault, and the recovery after it takes time too.
  const leftMs = evidence.faults.flatMap(({ hasEnded, durationMs }) => (hasEnded ? [] : durationMs));
  const shortened = getChangedDurations(before, after).filter(({ fromMs, toMs }) => toMs < fromMs);
  return shortened.some(({ toMs }) => leftMs.some((ms) => HEADROOM * toMs > ms)) ? 'shorterTimer' : undefined;
}

/** A timeout that is longer than the run never fires in it. That confirms nothing while the job it waits for goes on. */
export function findWhyNotConfirmed({ before, after }: Replayed): Unfinished | undefined {
  const lengthMs = after.scenario.untilMs;
  // A duration of 0 turns its timer off.
  const couldFire = (ms: number) => ms > 0 && ms < lengthMs;
  if (!getChangedDurations(before, after).some(({ fromMs, toMs }) => couldFire(fromMs) && toMs > lengthMs))
    return undefined;
  return getJobsInWork(toEvidence(after)).some((job) => outlastsRun(job, after)) ? 'longerTimer' : undefined;
}

function endsWithinFirstJob(run: RunSummary): boolean {
  const jobMs = getHarmRules(run.world.id).getJobMs?.(run.scenario.parameters) ?? 0;
  return run.work.every((done) => done === 0) && jobMs >= run.scenario.untilMs;
}

/** The attempts that the end of the run cut off. Those of a paused worker were due earlier, and don't count. */
const getJobsInWork = ({ attempts, endMs }: RunEvidence): readonly Attempt[] =>
  attempts.filter(({ end, fromMs, workMs }) => end === undefined && fromMs + workMs > endMs);

const outlastsRun = ({ workMs }: Attempt, run: RunSummary): boolean => workMs >= run.scenario.untilMs;

/** In a world with leaders, the durations measure elections and requests, which no job holds up. */
const measuresJobWaits = ({ unit }: Harm, { world }: RunSummary): boolean =>
  unit === 'backlog' || (unit === 'ms' && getHarmRules(world.id).leaderKind === undefined);

/** Compares the settings with which the two runs end. */
function getChangedDurations(before: RunSummary, after: RunSummary) {
  const from = getParametersBefore(before.scenario, Infinity);
  const to = getParametersBefore(after.scenario, Infinity);
  return before.world.parameters.flatMap((parameter) => {
    const [fromMs, toMs] = [Number(from[parameter.name]), Number(to[parameter.name])];
    return parameter.kind === 'number' && parameter.unit === 'ms' && fromMs !== toMs ? { fromMs, toMs } : [];
  });
}
