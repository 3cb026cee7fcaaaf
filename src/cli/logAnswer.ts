import { formatCount, formatCounted } from '#common/format/format.ts';
import type { PageId } from '#engine/failures/failureTexts.ts';
import type { Diagnosis } from '#engine/narration/fix.ts';
import { quote } from '#engine/simulation/log-evidence/describeFinding.ts';
import { describeLog } from '#engine/simulation/log-evidence/describeLog.ts';
import { suggestsVisibilityTimeout } from '#engine/simulation/log-evidence/finding.ts';
import { isIncompleteReplay } from '#engine/simulation/log-evidence/incompleteReplay.ts';
import type { Problem, Scenario } from '#engine/simulation/scenarios/types.ts';
import { accept } from '#engine/simulation/scenarios/validation.ts';
import { findSimulatedFixes } from '#runs/analysis/fixes/findFixes.ts';
import { leadWithLog, toDiagnosis } from '#runs/analysis/fixes/logFindings.ts';
import { summarizeRun } from '#runs/analysis/fixes/summary.ts';
import type { ImportedLog } from '#tools/log-parser/index.ts';
import { listUndoneJobs } from '#tools/log-parser/replay/history/failedJobs.ts';
import { describeLogReport, type ErrorText } from '#tools/log-parser/report/describeReport.ts';
import { countUndone, type LogReport } from '#tools/log-parser/report/logReport.ts';
import { failureNames } from '#worlds/registry/failureNames.prepared.ts';
import { type CommandContext, type LoadedScenario, loadScenarioOperand } from './context.ts';
import { describeReplay, printLogSummary } from './logOverview.ts';
import { formatLogReport, replaceControls } from './logReport.ts';
import { indent } from './output.ts';

/* How `why`, `fixes` and `run` answer for a log's file: from its report, to which a simulation may add fixes. */

export type ReportedLog = {
  readonly report: LogReport;
  /** Undefined if it was refused. */
  readonly imported: ImportedLog | undefined;
  /** `--set` or `--vary` asks about a changed run, which the log's jobs don't decide. */
  readonly isWhatIf: boolean;
  readonly isViolated: boolean;
};

/**
 * Loads the SCENARIO operand. With `base`, the site's URL, a log's report is printed as soon as it is read, unless the
 * output is JSON. Otherwise its summary goes to stderr.
 */
export async function loadWithReport(context: CommandContext, base?: string) {
  const { args, stdout, stderr } = context;
  let log = undefined as ReportedLog | undefined;
  const loaded = await loadScenarioOperand(context, undefined, (name, result) => {
    const { report } = result;
    if (report === undefined) return;
    const isWhatIf = result.ok && (args.pairs.has('--set') || args.pairs.has('--vary'));
    log = {
      report,
      imported: result.ok ? result : undefined,
      isWhatIf,
      isViolated: !isWhatIf && countUndone(report) > 0,
    };
    if (base === undefined || args.flags.has('--json')) return printLogSummary(stderr, name, result);
    stdout.write(formatLogReport(report, { name, base, showsAll: args.flags.has('--all') }));
    if (isWhatIf)
      stdout.write(`\nSimulation with your settings\n${result.overview.cut ?? ''}`.trimEnd().concat('\n\n'));
  });
  return { loaded, log };
}

/** Why a log in which nothing has failed can't pass, if it can't. The report has already said what it left out. */
export function findGateObstacle({ report, imported, isWhatIf }: ReportedLog): string | undefined {
  if (report.isIncomplete)
    return 'The result is incomplete, because the part of the log that we left out may hide a failure.';
  const unplayedCount = isWhatIf && imported ? countUndone(report) - listUndoneJobs(imported.played).length : 0;
  if (unplayedCount <= 0) return undefined;
  return `The result is incomplete, because the simulation leaves out ${formatCounted(unplayedCount, 'job')} that failed in the log.`;
}

/** The status of a command that has finished. With `--fail-on-broken`, it passes only if nothing can hide a failure. */
export function getGateStatus(
  { args, stderr }: CommandContext,
  scenario: Scenario,
  log: ReportedLog | undefined,
  isBroken: boolean,
): number {
  if (!args.flags.has('--fail-on-broken')) return 0;
  if (isBroken || log?.isViolated) return 1;
  // Loading such a replay has already said so.
  if (log === undefined) return isIncompleteReplay(scenario) ? 2 : 0;
  const obstacle = findGateObstacle(log);
  if (obstacle === undefined) return 0;
  stderr.write(`${obstacle}\n`);
  return 2;
}

/** A refused log with undone jobs has a violation's status, not that of bad input. */
export function reportRefusal({ stderr }: CommandContext, { sentence }: Problem, status: number) {
  stderr.write(`${replaceControls(sentence)}\n`);
  return accept(status);
}

/** Rounded timestamps alone can make a job seem to wait this long. */
const MAX_ROUNDING_MS = 1_000;

function hasEvidenceForFixes({ waits, errors, findings }: LogReport): boolean {
  const hasHelpfulRetries = errors.some(({ recoveredCount }) => recoveredCount > 0);
  const hasBacklog = waits !== null && (waits.longestMs > MAX_ROUNDING_MS || waits.waitingCount > 0);
  return hasHelpfulRetries || hasBacklog || findings.some(suggestsVisibilityTimeout);
}

/** Nothing is simulated unless the log measures something that a setting can change. */
export function simulateFixes(
  { report }: ReportedLog,
  { scenario, world }: LoadedScenario,
  invariantId?: string,
): readonly Diagnosis[] {
  if (!hasEvidenceForFixes(report)) return [];
  const [first] = findSimulatedFixes(summarizeRun(scenario, world), { invariantId });
  return first!.failures.filter(({ fixes }) => fixes.length > 0);
}

/** What follows the report. `fixLines` are about the simulated fixes. */
export function getReplayLines({ args }: CommandContext, { imported }: ReportedLog, fixLines: readonly string[]) {
  if (imported === undefined) return [];
  const { notes, lines, workersCaveat = [] } = imported.overview;
  const details = args.flags.has('--all') ? [workersCaveat, lines, notes].flat() : [];
  const about = [...describeReplay(imported), ...details].map(replaceControls);
  return ['', 'Replay', ...indent(about), ...(fixLines.length > 0 ? ['', ...fixLines] : [])];
}

function toErrorDiagnosis({ count, message, sentences }: ErrorText, pageId: PageId): Diagnosis {
  const [world, id] = pageId.split('/') as [string, string];
  const fact = `Your log has ${formatCount(count)}× ${quote(message)}.`;
  const failure = { id, name: failureNames[world]?.[id]?.name ?? id, pageId };
  return { ...toDiagnosis({ fact, cause: sentences }), world, failure };
}

/** For JSON: each failure that the log identifies or a simulation fixes, and one unnamed entry for the other trouble. */
export function listLogFailures(
  { report, imported }: ReportedLog,
  simulated: readonly Diagnosis[],
): readonly Diagnosis[] {
  const { errors, opening, waits } = describeLogReport(report, true);
  const texts = describeLog(imported?.overview.errorGroups ?? [], imported?.overview.findings ?? report.findings);
  const findings = texts.filter(({ failureId }) => failureId !== undefined);
  const failures = [...leadWithLog(findings, simulated)];
  for (const error of errors) {
    const isListed = failures.some(({ failure }) => failure?.pageId === error.pageId);
    if (error.pageId !== null && !isListed) failures.push(toErrorDiagnosis(error, error.pageId as PageId));
  }
  const hasUnnamedError = errors.some(({ pageId }) => pageId === null);
  const isUnexplained = failures.length === 0 && (countUndone(report) > 0 || waits !== undefined);
  if (hasUnnamedError || isUnexplained) failures.push(toDiagnosis({ fact: opening.join(' · '), cause: waits ?? '' }));
  return failures;
}
