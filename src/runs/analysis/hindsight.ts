import type { Answer, Question } from '#engine/narration/why.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { getLogFindings } from '#engine/simulation/log-evidence/finding.ts';
import { hasService } from '#engine/simulation/scenarios/services.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { explain, findAskedHarm } from './explain.ts';
import { findPastActions } from './fixes/actionFixes.ts';
import { toBaseRun, toUntried } from './fixes/findFixes.ts';
import { isLogReplay } from './fixes/logEvidence.ts';
import { getAmount, summarizeRun, trySummarizeRun } from './fixes/summary.ts';

/**
 * Completes the page's answer about a whole run or a guarantee. It adds what an operator could have done, or else the
 * reason why no change can be tried. In a comparison, `scenario` is the side that was asked about.
 */
export function addHindsight(answer: Answer, scenario: Scenario, world: World, question: Question): Answer {
  const { about, knownMicros } = question;
  const isAboutOneCase = about.kind === 'run' ? about.entryKind !== undefined : about.kind !== 'promise';
  if (isAboutOneCase) {
    if (!question.standsForRun) return answer;
    const aboutRun: Question = { ...question, about: { kind: 'run' } };
    const failures = answer.failures ?? [...explain(scenario, world, aboutRun)].at(-1)?.failures ?? [];
    return addHindsight({ ...answer, failures }, scenario, world, aboutRun);
  }
  // A log's findings are their own diagnosis, and it doesn't show what an operator could have done.
  if (getLogFindings(scenario).length > 0 || isLogReplay({ scenario, world })) return answer;
  const untilMs = Math.min(scenario.untilMs, microsToMs(knownMicros));
  const known = summarizeRun({ ...scenario, untilMs }, world);
  const harm = findAskedHarm(about, known);
  if (harm === undefined) return answer;
  const canTryChanges = scenario.rule === undefined && getAmount(toBaseRun(known), harm) > 0;
  if (!canTryChanges) {
    const isDiagnosed = answer.failures?.some(({ fixes }) => fixes.length > 0);
    return isDiagnosed ? answer : { ...answer, failures: [...(answer.failures ?? []), toUntried(known, harm)] };
  }
  // A cloud service's customers can't repair its machines or links.
  if (hasService(scenario)) return answer;
  const whole = untilMs === scenario.untilMs ? known : trySummarizeRun(scenario, world);
  const run = whole && toBaseRun(whole);
  // The whole run may have too many events, or may have outgrown the harm.
  if (run === undefined || getAmount(run, harm) === 0) return answer;
  const actions = findPastActions({ run, harm, invariantId: about.kind === 'promise' ? about.id : undefined });
  // An action against a later fault would give that fault away.
  return { ...answer, pastActions: actions.filter(({ deadline }) => deadline!.fromMicros < knownMicros) };
}
