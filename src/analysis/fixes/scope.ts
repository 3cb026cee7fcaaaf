import type { AnswerPeriod, Scope } from '../../narration/fix.ts';
import { RunHistory } from '../../narration/runHistory.ts';
import { msToMicros } from '../../simulation/kernel/time.ts';
import type { Scenario, World } from '../../simulation/scenarios/types.ts';
import { getPeriod, instant, type Span } from './period.ts';
import { getHarmSpan } from './questions.ts';
import { findWorstHarm, type RunSummary, summarizeRun } from './summary.ts';

/* Limits a run to the period that a question with a scope is about. */

/** The period around one case. */
export function summarizeAround(scenario: Scenario, world: World, span: Span, { lengthMicros }: Scope): RunSummary {
  const { sinceMs, untilMs } = getPeriod(span, lengthMicros, msToMicros(scenario.untilMs));
  const script = scenario.script.filter(({ atMs }) => atMs <= untilMs);
  return summarizeRun({ ...scenario, untilMs, script }, world, { sinceMs });
}

/** The period of an invariant's violation, or else of the worst recent harm. Without a scope, the whole run. */
export function summarizeInScope(
  scenario: Scenario,
  world: World,
  scope: Scope | undefined,
  invariantId?: string,
): RunSummary {
  if (scope === undefined) return summarizeRun(scenario, world);
  const recent = summarizeAround(scenario, world, instant(msToMicros(scenario.untilMs)), scope);
  const violation = recent.recorded.broken.find(({ id }) => id === invariantId);
  const harm = findWorstHarm(recent);
  const span = violation ? instant(violation.atMicros) : harm && getHarmSpan(harm, new RunHistory(recent.recorded));
  const isInPeriod = span === undefined || span.fromMicros === msToMicros(scenario.untilMs);
  return isInPeriod ? recent : summarizeAround(scenario, world, span, scope);
}

/** Undefined if the whole run counts. */
export const getAnswerPeriod = (seen: RunSummary, replayed: RunSummary): AnswerPeriod | undefined =>
  seen.sinceMs === undefined
    ? undefined
    : {
        sinceMicros: msToMicros(seen.sinceMs),
        knownMicros: msToMicros(seen.scenario.untilMs),
        untilMicros: msToMicros(replayed.scenario.untilMs),
      };
