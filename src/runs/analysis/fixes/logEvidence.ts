import type { Diagnosis } from '#engine/narration/fix.ts';
import { findJobEvidence, isRetryUnproven } from '#engine/simulation/log-evidence/errorGroup.ts';
import { getLogFindings } from '#engine/simulation/log-evidence/finding.ts';
import type { Harm } from '#engine/simulation/scenarios/harm.ts';
import { getReplayOff } from '#engine/simulation/scenarios/logReplay.ts';
import { getHarmRules } from '#worlds/registry/harms.ts';
import { GIVEN_UP_KINDS, isImportedLog } from './simulatedLog.ts';
import { getAmount, type RunSummary } from './summary.ts';
import { type Baseline, getGain, isHelpful, MIN_CHANGE, type Trial } from './trial.ts';

/* A log gets a fix only for what it measures: retries that helped, a backlog, or overlapping runs. */

const MEASURED_FAILURE_IDS: readonly string[] = [
  ...['retry-storm', 'backoff-too-short', 'too-few-attempts'],
  ...['burst', 'backlog', 'queueing', 'no-spare-workers'],
  'visibility-too-short',
];

/** Whether the run follows a log to its end. After a change of the settings, it is the user's own experiment. */
export function isLogReplay({ scenario, world }: Pick<RunSummary, 'scenario' | 'world'>): boolean {
  const names = Object.keys(getReplayOff(scenario, world));
  const endsReplay = scenario.script.some((entry) => entry.do === 'set' && names.includes(String(entry.parameter)));
  return names.length > 0 && !endsReplay;
}

function listJobIds({ world, recorded }: RunSummary, kinds: readonly string[]): ReadonlySet<number> {
  const { getJobId } = getHarmRules(world.id);
  return new Set(recorded.entries.flatMap((entry) => (kinds.includes(entry.kind) ? (getJobId(entry) ?? []) : [])));
}

/** Whether a simulation can save this job only by assuming that its retry succeeds. */
export const isUnprovenJob = ({ scenario }: RunSummary, jobId: number): boolean =>
  isRetryUnproven(findJobEvidence(scenario, jobId));

const countsGivenUpJobs = ({ outcome }: Harm): boolean => outcome === 'lost' || outcome === 'failed';

/** Whether a harm consists of failed jobs that no retry is shown to help: all given-up jobs, or most of a backlog. */
export function isUnprovenHarm(harm: Harm, run: RunSummary): boolean {
  if (!isImportedLog(run)) return false;
  if (countsGivenUpJobs(harm)) {
    const givenUpIds = [...listJobIds(run, GIVEN_UP_KINDS)];
    return givenUpIds.length > 0 && givenUpIds.every((id) => isUnprovenJob(run, id));
  }
  if (harm.unit !== 'backlog') return false;
  const endedIds = listJobIds(run, [getHarmRules(run.world.id).jobDoneKind, ...GIVEN_UP_KINDS]);
  const waitingIds = [...listJobIds(run, ['workFailed'])].filter((id) => !endedIds.has(id) && isUnprovenJob(run, id));
  return waitingIds.length > getAmount(run, harm) / 2;
}

/** A trial's result if the unproven jobs that it saves are given up after all. */
export function withoutAssumedRetries(baseline: Baseline, trial: Trial): Trial {
  const { run: before, harm, focus } = baseline;
  if (!isImportedLog(before) || !isHelpful(trial) || !countsGivenUpJobs(harm) || focus !== undefined) return trial;
  const givenUpIds = listJobIds(trial.run, GIVEN_UP_KINDS);
  const savedIds = [...listJobIds(before, GIVEN_UP_KINDS)].filter((id) => !givenUpIds.has(id));
  const count = savedIds.filter((id) => isUnprovenJob(before, id)).length;
  if (count === 0) return trial;
  const amounts = new Map(trial.run.amounts).set(harm.id, getAmount(trial.run, harm) + count);
  const run = { ...trial.run, amounts, work: trial.run.work.map((done) => done - count) };
  const gain = getGain(baseline, run);
  return { ...trial, run, gain, outcome: gain >= MIN_CHANGE ? 'helps' : 'noEffect' };
}

/** For a log's replay, only the diagnoses with a fix for something that the log measures. */
export function keepMeasured(seen: RunSummary, diagnoses: readonly Diagnosis[]): readonly Diagnosis[] {
  if (!isLogReplay(seen)) return diagnoses;
  const lacksTimeout = getLogFindings(seen.scenario).some(({ lacksVisibilityTimeout }) => lacksVisibilityTimeout);
  return diagnoses
    .filter(({ failure }) => !lacksTimeout || failure?.id !== 'visibility-too-short')
    .filter(({ failure, fixes }) => fixes.length > 0 && MEASURED_FAILURE_IDS.includes(failure?.id ?? ''))
    .map(({ harm, ...diagnosis }) => ({ ...diagnosis, harm: harm && `In the replay: ${harm}` }));
}
