import { sort } from 'd3-array';
import type { RunEvidence } from '#engine/failures/evidence.ts';
import type { Detection, Failure } from '#engine/failures/failure.ts';
import { HEADROOM } from '#engine/failures/formulas.ts';
import { RunHistory } from '#engine/narration/runHistory.ts';
import { SEVERITY } from '#engine/simulation/scenarios/harm.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { getExplanations } from '#worlds/registry/explanations.ts';
import { getHarmRules } from '#worlds/registry/harms.ts';
import { EXTREME_WAIT_ID } from './jobSpans.ts';
import { findOnsetMs, withoutEarlierJobs } from './onset.ts';
import { getExampleQuestions } from './questions.ts';
import { getAmount } from './summary.ts';
import type { Suspect } from './suspects.ts';
import { toEvidence } from './toEvidence.ts';
import { type Baseline, getGain } from './trial.ts';
import { findTriggers, findUnnamed, replayWithout } from './trigger.ts';

const WITHOUT_EARLIER_JOBS = 'That leaves out the jobs that ran with earlier settings.';

/** A failure that a run shows. */
export type Match = Detection & { readonly failure: Failure };

function findVictims({ run, harm, focus }: Baseline) {
  const { reasons } = getExplanations(run.world.id);
  if (reasons.findVictims === undefined) return undefined;
  const history = new RunHistory(run.recorded);
  const explained = focus?.case ?? getExampleQuestions(harm, run, history)[0];
  return explained && reasons.findVictims(explained.about, history);
}

/** The failures that are present and can explain a harm, the specific ones first. */
export function detect(
  baseline: Baseline,
  evidence = toEvidence(baseline.run, { onsetMs: findOnsetMs(baseline), victims: findVictims(baseline) }),
): readonly Match[] {
  const { run, harm, focus } = baseline;
  const measured = focus?.unit === 'ms' ? focus : harm;
  const delayMs = measured.unit === 'ms' ? getAmount(run, measured) : 0;
  const { harms, getMode, extremeWait } = getHarmRules(run.world.id);
  // An invariant can be violated before the harm that measures it has any size.
  const measuring = harms.filter(({ invariantIds }) => invariantIds?.includes(harm.id));
  // One extreme wait can have the cause of any long wait.
  const isExtremeWait = harm.id === EXTREME_WAIT_ID;
  const harmIds = [isExtremeWait ? extremeWait!.harmId : harm.id, ...measuring.map(({ id }) => id)];
  const mode = getMode?.(run.scenario.parameters);
  const earliestMs = focus?.fromMs ?? 0;
  const matches = getExplanations(run.world.id).failures.flatMap((failure) => {
    if (mode !== undefined && !failure.modes?.includes(mode)) return [];
    const harmId = harmIds.find((id) => failure.harms.includes(id));
    const detection = harmId === undefined ? undefined : failure.detect(evidence, harmId);
    if (detection === undefined) return [];
    const { expectedDelayMs = Infinity, overAtMs = Infinity } = detection;
    const fitsHarm = delayMs <= HEADROOM * expectedDelayMs && overAtMs >= earliestMs;
    return fitsHarm ? { ...detection, failure } : [];
  });
  return sort(
    matches,
    ({ failure }) => !(isExtremeWait && failure.strandsJobs),
    ({ failure }) => failure.isGeneral === true,
  );
}

/** Like `detect`, but a failure may blame only one of `triggers`. The detectors read `run`. */
export function detectTriggered(
  baseline: Baseline,
  triggers: readonly ScenarioEntry[],
  onsetMs: number,
  run = baseline.run,
): readonly Match[] {
  const evidence = toEvidence(run, { triggers, onsetMs, victims: findVictims(baseline) });
  return detect(baseline, evidence).filter(({ fault }) => fault === undefined || triggers.includes(fault.command));
}

/** Like `detect`, but a failure may blame only a fault that passes the removal test, and bystanders are dropped. */
export function findMatches(
  baseline: Baseline,
  onsetMs: number,
): { matches: readonly Match[]; triggers: readonly Suspect[] } {
  const run = withoutEarlierJobs(baseline, onsetMs);
  const evidence = toEvidence(run, { onsetMs, victims: findVictims(baseline) });
  const present = detect(baseline, evidence);
  const isUndisturbed =
    evidence.faults.length === 0 && run.recorded.entries.every(({ kind }) => kind !== 'parameterChanged');
  if (present.length > 0 && isUndisturbed) return { matches: present, triggers: [] };
  const triggers = findTriggers(baseline);
  const entries = triggers.flatMap(({ entry }) => entry ?? []);
  const outages = findOutages(baseline, evidence, triggers);
  const isBystander = ({ failure, cause }: Match) =>
    outages.some(({ trigger, spared }) => {
      const isSilent = findUnnamed([trigger], cause).length > 0;
      return isSilent && detect({ run: spared, harm: baseline.harm }).some((other) => other.failure === failure);
    });
  const matches = detectTriggered(baseline, entries, onsetMs, run).filter((match) => !isBystander(match));
  if (run === baseline.run) return { matches, triggers };
  // The harm's size counts all jobs, so a cause that counts fewer says so.
  const ofAllJobs = detectTriggered(baseline, entries, onsetMs).map(({ cause }) => cause);
  const qualify = (match: Match) =>
    ofAllJobs.includes(match.cause) ? match : { ...match, cause: `${match.cause} ${WITHOUT_EARLIER_JOBS}` };
  return { matches: matches.map(qualify), triggers };
}

/**
 * The crashes and pauses that haven't ended, and without which no job would wait. A failure that the `spared` run has too
 * is a bystander: it doesn't explain why jobs wait for a process that is down.
 */
function findOutages(baseline: Baseline, evidence: RunEvidence, triggers: readonly Suspect[]) {
  const { harm, focus } = baseline;
  const isWait = harm.severity < SEVERITY.wrongData && harm.unit !== 'count' && harm.unit !== 'flag';
  if (!isWait || focus !== undefined) return [];
  const lasting = evidence.findFaults(['crash', 'pause']).filter(({ hasEnded }) => !hasEnded);
  return triggers.flatMap((trigger) => {
    const isLasting = lasting.some(({ command }) => command === trigger.entry);
    const spared = isLasting ? replayWithout(baseline, [trigger]) : undefined;
    return spared !== undefined && getGain(baseline, spared) === 1 ? { trigger, spared } : [];
  });
}
