import type { Diagnosis, Fix, FixReport } from '#engine/narration/fix.ts';
import { getLogFindings } from '#engine/simulation/log-evidence/finding.ts';
import type { Harm } from '#engine/simulation/scenarios/harm.ts';
import { getReplayOff } from '#engine/simulation/scenarios/logReplay.ts';
import { hasService } from '#engine/simulation/scenarios/services.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { inlineRandomFaults } from '../shrink.ts';
import { findPastActions } from './actionFixes.ts';
import { toCommands } from './changes.ts';
import { findSettingDeadline } from './deadline.ts';
import { diagnoseRun, toUndiagnosed } from './diagnose.ts';
import { isLogReplay, isUnprovenHarm, keepMeasured } from './logEvidence.ts';
import { isBeyondFindings, leadWithLog, listLogTexts } from './logFindings.ts';
import { getAmount, type RunSummary, rankHarms, summarizeRun } from './summary.ts';

const CAVEATS = {
  rule: 'This run follows the recorded decisions of a rule. A changed run would need other decisions, so no change can be tried.',
  notReproduced:
    'That is what the replay of your log shows. The simulation doesn’t reproduce it with the settings that we inferred, so it can’t tell what would have helped.',
};

/** The failures that a playground's story has found, and the catalogue's harm that the first one explains, unless it's an outage. */
export type LeadingDiagnosis = { readonly harm: Harm | undefined; readonly failures: readonly Diagnosis[] };

export type FixOptions = {
  /** It takes the place of the search for failures. */
  readonly lead?: LeadingDiagnosis | undefined;
  /** Asks about the harm that measures this invariant, instead of the worst. */
  readonly invariantId?: string | undefined;
  /** Also finds until when each shown fix can be made, which takes dozens of replays. */
  readonly hasDeadlines?: boolean | undefined;
};

/**
 * The run that changes are tried on. An imported log is simulated with the settings read from it. Random faults move
 * into the script, so that each replay meets the same faults.
 */
export function toBaseRun(run: RunSummary): RunSummary {
  const { scenario, world } = run;
  const replayOff = getReplayOff(scenario, world);
  const base: Scenario =
    Object.keys(replayOff).length === 0
      ? inlineRandomFaults(scenario, world)
      : { ...scenario, parameters: { ...scenario.parameters, ...replayOff } };
  return base === scenario ? run : summarizeRun(base, world);
}

/**
 * Finds the fixes for a whole run. Yields the failures with their fixes first. Each later report adds what takes
 * longer: an operator's actions, then the deadlines. What an imported log shows leads each report.
 */
export function* findFixes(original: RunSummary, options: FixOptions = {}): Generator<FixReport> {
  const logTexts = listLogTexts(original.scenario);
  for (const report of findSimulatedFixes(original, options))
    yield { ...report, failures: leadWithLog(logTexts, report.failures) };
}

/** Like `findFixes`, but without what an imported log shows by itself. */
export function findSimulatedFixes(original: RunSummary, options: FixOptions): Generator<FixReport> {
  if (options.lead) return withActions(original, options.lead, options);
  const simulated = getLogFindings(original.scenario).length > 0 ? toBaseRun(original) : undefined;
  const harm = rankHarms(original, options.invariantId).find(
    (other) =>
      !isUnprovenHarm(other, original) && (simulated === undefined || isBeyondFindings(other, original, simulated)),
  );
  return findHarmFixes(original, harm, options, simulated);
}

function* findHarmFixes(
  original: RunSummary,
  harm: Harm | undefined,
  options: FixOptions,
  base: RunSummary | undefined,
): Generator<FixReport> {
  const { scenario, world } = original;
  const report: FixReport = { failures: [], actions: [] };
  if (harm === undefined) return yield report;
  const summarize = (other: Harm) => `${other.summarize(getAmount(original, other))}.`;
  const run = scenario.rule === undefined ? (base ?? toBaseRun(original)) : undefined;
  if (run === undefined || getAmount(run, harm) === 0)
    return yield { ...report, failures: keepMeasured(original, [toUntried(original, harm)]) };
  const replayOff = toCommands(getReplayOff(scenario, world));
  const query = { known: run, whole: run, harm, summary: summarize(harm) };
  const failures = keepMeasured(original, diagnoseRun(query, original, summarize)).map((diagnosis) =>
    mapFixes(diagnosis, (fix) => ({ ...fix, commands: [...replayOff, ...fix.commands] })),
  );
  // A log doesn't show what an operator could have done, or until when.
  if (isLogReplay(original)) return yield { ...report, failures };
  yield* withActions(run, { harm, failures }, options);
}

/** Yields the failures, then adds an operator's actions, and then the deadlines. */
function* withActions(
  run: RunSummary,
  { harm, failures }: LeadingDiagnosis,
  options: FixOptions,
): Generator<FixReport> {
  yield { failures, actions: [] };
  if (harm === undefined) return;
  const baseline = { run, harm, invariantId: options.invariantId };
  const report = { failures, actions: hasService(run.scenario) ? [] : findPastActions(baseline) };
  yield report;
  // A meter may show a peak that is over by the run's end.
  if (!options.hasDeadlines || getAmount(run, harm) === 0) return;
  // The deadlines are those of the first harm.
  const [first, ...others] = failures;
  const fixes = first!.fixes.map((fix) => ({ ...fix, deadline: findSettingDeadline(baseline, fix.changes) }));
  yield { ...report, failures: [{ ...first!, fixes }, ...others] };
}

/** The diagnosis of a harm that no change can be tried on: the run follows a rule, or its log can't be reproduced. */
export function toUntried(run: RunSummary, harm: Harm): Diagnosis {
  const caveat = run.scenario.rule === undefined ? CAVEATS.notReproduced : CAVEATS.rule;
  return toUndiagnosed(run.world.id, `${harm.summarize(getAmount(run, harm))}.`, caveat);
}

const mapFixes = (diagnosis: Diagnosis, map: (fix: Fix) => Fix): Diagnosis => ({
  ...diagnosis,
  fixes: diagnosis.fixes.map(map),
  foldedFixes: diagnosis.foldedFixes.map(map),
});
