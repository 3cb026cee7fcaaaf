import { describeFinding } from '../../log-parser/findings/describeFinding.ts';
import { getLogFindings, isRepeatFinding } from '../../log-parser/findings/finding.ts';
import type { Diagnosis } from '../../narration/fix.ts';
import { type Harm, SEVERITY } from '../../simulation/scenarios/harm.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { failureNames } from '../../worlds/registry/failureNames.prepared.ts';
import { getAmount, type RunSummary } from './summary.ts';
import { MIN_CHANGE } from './trial.ts';

/* What an imported log shows outranks what its replay does. */

/** These diagnoses have advice instead of fixes, because the simulation can't test a fix for what it leaves out. */
export const diagnoseFindings = (scenario: Scenario): readonly Diagnosis[] =>
  getLogFindings(scenario)
    .map(describeFinding)
    .map(({ failureId, fact, cause, advice }) => ({
      world: scenario.world,
      failure: { id: failureId, ...failureNames[scenario.world]![failureId]! },
      isOnlyPresent: false,
      harm: fact,
      cause,
      advice,
      fixes: [],
      foldedFixes: [],
      rejectedFixes: [],
    }));

export const isUndecidedByLog = (invariantId: string, scenario: Scenario): boolean =>
  invariantId === 'eachJobTakesEffectOnce' && getLogFindings(scenario).some(isRepeatFinding);

/** Puts the findings first. A simulated diagnosis of the same failure joins its finding, which gets its fixes. */
export function leadWithFindings(
  findings: readonly Diagnosis[],
  simulated: readonly Diagnosis[],
): readonly Diagnosis[] {
  const rest = new Set(simulated);
  const leading = findings.map((finding) => {
    const same = [...rest].find(({ failure }) => failure?.id === finding.failure?.id);
    if (same === undefined) return finding;
    rest.delete(same);
    if (same.isOnlyPresent) return finding;
    const cause = `${finding.cause} ${same.harm} In the simulation: ${same.cause}`;
    return { ...same, harm: finding.harm, cause, advice: finding.advice };
  });
  return [...leading, ...rest];
}

/**
 * Whether a harm needs a diagnosis besides the findings. The replay turns repeated and interrupted runs into retries
 * and delays. The simulation leaves those runs out, so a delay is independent of them if it shows there too.
 */
export function isBeyondFindings(harm: Harm, replayed: RunSummary, simulated: RunSummary): boolean {
  if (harm.severity >= SEVERITY.failedJobs || harm.unit === 'backlog') return true;
  return harm.severity > SEVERITY.waste && getAmount(simulated, harm) >= (1 - MIN_CHANGE) * getAmount(replayed, harm);
}
