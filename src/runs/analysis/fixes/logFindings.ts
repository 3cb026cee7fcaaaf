import type { Diagnosis } from '#engine/narration/fix.ts';
import { describeLog, type LogText } from '#engine/simulation/log-evidence/describeLog.ts';
import { getErrorGroups } from '#engine/simulation/log-evidence/errorGroup.ts';
import { getLogFindings, isRepeatFinding } from '#engine/simulation/log-evidence/finding.ts';
import { type Harm, SEVERITY } from '#engine/simulation/scenarios/harm.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { failureNames } from '#worlds/registry/failureNames.prepared.ts';
import { toUndiagnosed } from './diagnose.ts';
import { getAmount, type RunSummary } from './summary.ts';
import { MIN_CHANGE } from './trial.ts';

/* What an imported log shows outranks what its replay does. */

const LOG_WORLD = 'work-queue';

/** Empty unless the scenario is an imported log in which something went wrong. */
export const listLogTexts = (scenario: Scenario): readonly LogText[] =>
  describeLog(getErrorGroups(scenario), getLogFindings(scenario));

export const isUndecidedByLog = (invariantId: string, scenario: Scenario): boolean =>
  invariantId === 'eachJobTakesEffectOnce' && getLogFindings(scenario).some(isRepeatFinding);

/** It has advice instead of fixes, because the simulation can't test a fix for what it leaves out. */
export const toDiagnosis = ({ failureId, fact, cause = '', advice }: LogText): Diagnosis => ({
  ...toUndiagnosed(LOG_WORLD, fact, cause),
  failure: failureId && { id: failureId, ...failureNames[LOG_WORLD]![failureId]! },
  advice,
});

/** The log's findings, with the simulation's fixes for them, and then the other simulated failures. Unnamed ones go last. */
export function leadWithLog(texts: readonly LogText[], simulated: readonly Diagnosis[]): readonly Diagnosis[] {
  if (texts.length === 0) return simulated;
  const findings = texts.filter(({ failureId }) => failureId !== undefined).map(toDiagnosis);
  const isSame = (a: Diagnosis, b: Diagnosis) => a.failure?.id === b.failure?.id;
  const withFixes = findings.map((finding) => {
    const { fixes, foldedFixes, rejectedFixes } = simulated.find((other) => isSame(finding, other)) ?? finding;
    return { ...finding, fixes, foldedFixes, rejectedFixes };
  });
  const others = simulated.filter((other) => !findings.some((finding) => isSame(finding, other)));
  const counts = texts.flatMap(({ failureId, fact }) => (failureId === undefined ? fact : []));
  const unnamed = counts.length > 0 ? [toDiagnosis({ fact: counts.join(' ') })] : [];
  const isUnnamed = ({ failure }: Diagnosis) => Number(failure === undefined);
  return [...withFixes, ...others, ...unnamed].toSorted((a, b) => isUnnamed(a) - isUnnamed(b));
}

/**
 * Whether a harm needs a diagnosis besides the findings. The replay turns repeated and interrupted runs into retries
 * and delays. The simulation leaves those runs out, so a delay is independent of them if it shows there too.
 */
export function isBeyondFindings(harm: Harm, replayed: RunSummary, simulated: RunSummary): boolean {
  if (harm.severity >= SEVERITY.failedJobs || harm.unit === 'backlog') return true;
  return harm.severity > SEVERITY.waste && getAmount(simulated, harm) >= (1 - MIN_CHANGE) * getAmount(replayed, harm);
}
