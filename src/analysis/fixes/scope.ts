import type { AnswerPeriod, Scope } from '../../narration/fix.ts';
import { microsToMs, msToMicros } from '../../simulation/kernel/time.ts';
import type { Micros } from '../../simulation/kernel/types.ts';
import type { Harm } from '../../simulation/scenarios/harm.ts';
import type { Scenario, World } from '../../simulation/scenarios/types.ts';
import { type Focus, getAmount, type RunSummary, summarizeRun, trySummarizeRun } from './summary.ts';

/* Limits a run to the period that a question with a scope is about. */

/** A period goes on for this share of its length after the case that is asked about, to include its consequences. */
const AFTERMATH_SHARE = 0.25;
/** While a harm goes on, fixes are replayed for this share of the period's length beyond its end. */
const OUTLOOK_SHARE = 0.5;

/** The period of a case that ended at `atMicros`, or that still goes on at the run's end. */
export function summarizeAround(scenario: Scenario, world: World, atMicros: Micros, scope: Scope): RunSummary {
  const lengthMs = microsToMs(scope.lengthMicros);
  const untilMs = Math.min(scenario.untilMs, microsToMs(atMicros) + AFTERMATH_SHARE * lengthMs);
  const script = scenario.script.filter(({ atMs }) => atMs <= untilMs);
  return summarizeRun({ ...scenario, untilMs, script }, world, {
    sinceMs: Math.max(0, Math.floor(untilMs - lengthMs)),
  });
}

/** The period of an invariant's violation, or else the last one. Without a scope, the whole run. */
export function summarizeInScope(
  scenario: Scenario,
  world: World,
  scope: Scope | undefined,
  invariantId?: string,
): RunSummary {
  if (scope === undefined) return summarizeRun(scenario, world);
  const recent = summarizeAround(scenario, world, msToMicros(scenario.untilMs), scope);
  const violation = recent.recorded.broken.find(({ id }) => id === invariantId);
  return violation === undefined ? recent : summarizeAround(scenario, world, violation.atMicros, scope);
}

/** The same period, and a while after it in which nobody acts. A fix such as a health check needs that time to show. */
const withOutlook = (scenario: Scenario, { lengthMicros }: Scope): Scenario => ({
  ...scenario,
  untilMs: Math.ceil(scenario.untilMs + OUTLOOK_SHARE * microsToMs(lengthMicros)),
});

/** Undefined if the whole run counts. */
export const getAnswerPeriod = (seen: RunSummary, replayed: RunSummary): AnswerPeriod | undefined =>
  seen.sinceMs === undefined
    ? undefined
    : {
        sinceMicros: msToMicros(seen.sinceMs),
        knownMicros: msToMicros(seen.scenario.untilMs),
        untilMicros: msToMicros(replayed.scenario.untilMs),
      };

/** The longer run on which fixes are judged, if a harm grows in it. Undefined if the harm is over, or without a scope. */
export function findOutlook(run: RunSummary, measured: Harm | Focus, scope: Scope | undefined): RunSummary | undefined {
  const { scenario, world, sinceMs } = run;
  const focus = 'measure' in measured ? measured : undefined;
  const outlook = scope && trySummarizeRun(withOutlook(scenario, scope), world, { sinceMs, focus });
  return outlook && getAmount(outlook, measured) > getAmount(run, measured) ? outlook : undefined;
}
