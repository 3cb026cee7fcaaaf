import { formatDuration } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import type { Diagnosis, FixReport } from '#engine/narration/fix.ts';
import type { RecordedViolation } from '#engine/narration/runHistory.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { isIncompleteReplay, NO_HARM_IN_PART } from '#engine/simulation/log-evidence/incompleteReplay.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { accept, refuse } from '#engine/simulation/scenarios/validation.ts';
import { type FixOptions, findFixes } from '#runs/analysis/fixes/findFixes.ts';
import { isUndecidedByLog } from '#runs/analysis/fixes/logFindings.ts';
import { type RunSummary, summarizeRun } from '#runs/analysis/fixes/summary.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { countDone } from '#tools/log-parser/report/logReport.ts';
import { getHarmRules } from '#worlds/registry/harms.ts';
import { colorVerdict } from './color.ts';
import {
  type CliCommand,
  type CommandContext,
  type LoadedScenario,
  parseInvariantOption,
  RECORDED_RULE_MESSAGE,
} from './context.ts';
import {
  getDiagnosisLines,
  getFixLines,
  getPageLines,
  getRecipeLines,
  type OutputOptions,
  parseOutputOptions,
  toDiagnosisJson,
  toFixJson,
  writeSidesJson,
} from './diagnosisOutput.ts';
import {
  getReplayLines,
  listLogFailures,
  loadWithReport,
  type ReportedLog,
  reportRefusal,
  simulateFixes,
} from './logAnswer.ts';
import { formatItem, indent, type Sink, write, writeLines } from './output.ts';
import { diagnosePlayground } from './playgroundDiagnosis.ts';
import { formatSide, selectSides } from './sides.ts';

type SideAnswer = FixReport & { readonly violations: readonly RecordedViolation[] };

/** Prints a run's worst harm, the failure behind it, and its fixes. */
export const fixesCommand: CliCommand = async (context) => {
  const output = parseOutputOptions(context);
  if (!output.ok) return output;
  const { args, stdout, stderr } = context;
  const showsAll = args.flags.has('--all');
  const { loaded, log } = await loadWithReport(context, output.value.base);
  if (!loaded.ok) {
    if (log === undefined || log.imported !== undefined) return loaded;
    await printLogAnswer(context, log, [], { ...output.value, origin: undefined });
    return log.isViolated ? reportRefusal(context, loaded.problem, 0) : loaded;
  }
  const { world } = loaded.value;
  const invariantOption = parseInvariantOption(context, world);
  if (!invariantOption.ok) return invariantOption;
  const sides = selectSides(context, loaded.value.scenario);
  if (!sides.ok) return sides;
  if (loaded.value.scenario.rule !== undefined) return refuse('SCENARIO', RECORDED_RULE_MESSAGE);
  const invariantId = invariantOption.value;
  const options = sides.value.map((side) => ({
    ...output.value,
    origin: { args, world, side, keepNames: loaded.value.keepNames },
  }));
  if (log !== undefined && !log.isWhatIf) {
    await printLogAnswer(context, log, simulateFixes(log, loaded.value, invariantId), options[0]!);
    return accept(violatesInLog(log, loaded.value, invariantId) ? 0 : 1);
  }
  const answers = sides.value.map(({ scenario }) => {
    const run = summarizeRun(scenario, world);
    const story = invariantId ? undefined : diagnosePlayground(loaded.value, scenario, msToMicros(scenario.untilMs));
    return { ...findAnswer(run, { invariantId, lead: story?.lead, hasDeadlines: showsAll }), story };
  });
  const status = answers[0]!.violations.length > 0 ? 0 : 1;
  if (args.flags.has('--json')) {
    await writeSidesJson(
      stdout,
      answers.map((answer, index) => ({ ...toJson(answer, showsAll, options[index]!), report: log?.report })),
    );
    return accept(status);
  }
  const noViolation = isIncompleteReplay(loaded.value.scenario)
    ? NO_HARM_IN_PART
    : `This run ${invariantId === undefined ? 'violates no guarantee' : `does not violate ${invariantId}`}.`;
  for (const [index, answer] of answers.entries()) {
    const side = sides.value[index]!;
    const notes = answer.violations.length === 0 && answer.failures.length === 0 ? [noViolation] : [];
    if (side.label === undefined) for (const note of notes) stderr.write(`${note}\n`);
    const lines = [
      ...(side.label === undefined ? [] : notes),
      ...getAnswerLines(stdout, answer, side.scenario, showsAll, options[index]!),
      ...(answer.story?.getTableLines() ?? []),
      ...getRecipeLines(
        answer.failures.flatMap((diagnosis) => getListedFixes(diagnosis, showsAll)),
        output.value.stack,
      ),
    ];
    await write(stdout, formatSide(side, index, lines));
  }
  return accept(status);
};

async function printLogAnswer(
  context: CommandContext,
  log: ReportedLog,
  simulated: readonly Diagnosis[],
  options: OutputOptions,
): Promise<void> {
  const { args, stdout } = context;
  const showsAll = args.flags.has('--all');
  if (args.flags.has('--json')) {
    const answer = { failures: listLogFailures(log, simulated), actions: [] };
    return writeSidesJson(stdout, [{ ...toJson(answer, showsAll, options), report: log.report }]);
  }
  const fixes = simulated.flatMap((diagnosis) => getListedFixes(diagnosis, showsAll));
  const lines = simulated.flatMap((diagnosis) => getFailureLines(diagnosis, showsAll, options));
  await writeLines(stdout, getReplayLines(context, log, [...indent(lines), ...getRecipeLines(fixes, options.stack)]));
}

/** Runs the replay only if the report leaves the answer open. */
function violatesInLog(
  { report, isViolated }: ReportedLog,
  { scenario, world }: LoadedScenario,
  invariantId: string | undefined,
): boolean {
  if (isViolated && (invariantId ?? 'noJobLost') === 'noJobLost') return true;
  if (countDone(report) === report.jobCount) return false;
  return runScenario(scenario, world).promises.some(({ id, kept }) => kept === false && id === (invariantId ?? id));
}

function findAnswer(run: RunSummary, options: FixOptions): SideAnswer {
  const { invariantId, hasDeadlines } = options;
  const violations = run.recorded.broken.filter(({ id }) => id === (invariantId ?? id));
  const isKept = invariantId !== undefined && violations.length === 0 && !isUndecidedByLog(invariantId, run.scenario);
  if (isKept) return { violations, failures: [], actions: [] };
  const reports = findFixes(run, options);
  const first: FixReport = reports.next().value!;
  // Actions and deadlines take many more replays, so they are found only on request, or if there is nothing else to say.
  const isAnswered = first.failures.some(({ fixes, advice }) => fixes.length > 0 || advice !== undefined);
  return { violations, ...((hasDeadlines || !isAnswered ? [...reports].at(-1) : undefined) ?? first) };
}

function formatViolation(
  stdout: Sink,
  { id, title, atMicros }: RecordedViolation,
  { world, parameters }: Scenario,
): string {
  const waiver = getHarmRules(world).getWaiver?.(id, parameters);
  return `${title}: ${colorVerdict(stdout, false, 'violated')} at ${formatDuration(atMicros)}${waiver === undefined ? '' : `. ${waiver}`}`;
}

function getAnswerLines(
  stdout: Sink,
  answer: SideAnswer,
  scenario: Scenario,
  showsAll: boolean,
  options: OutputOptions,
): readonly string[] {
  const { violations, failures, actions } = answer;
  const diagnoses = failures.map((diagnosis) => getFailureLines(diagnosis, showsAll, options));
  const sections = [
    violations.map((violation) => formatViolation(stdout, violation, scenario)),
    ...diagnoses,
    withHeading(
      'What an operator could have done:',
      actions.flatMap((fix) => formatItem('-', getFixLines(fix, options))),
    ),
  ];
  return sections.filter((lines) => lines.length > 0).flatMap((lines, index) => (index === 0 ? lines : ['', ...lines]));
}

const withHeading = (heading: string, lines: readonly string[]): readonly string[] =>
  lines.length === 0 ? [] : [heading, ...indent(lines)];

const getListedFixes = ({ fixes, foldedFixes }: Diagnosis, showsAll: boolean) =>
  showsAll ? [...fixes, ...foldedFixes] : fixes;

function getFailureLines(diagnosis: Diagnosis, showsAll: boolean, options: OutputOptions): readonly string[] {
  const { foldedFixes, rejectedFixes } = diagnosis;
  const [heading, ...rest] = getDiagnosisLines(diagnosis);
  const listed = getListedFixes(diagnosis, showsAll);
  const rejected = rejectedFixes.flatMap(({ title, description, reason }) =>
    formatItem('-', [`${title}. ${description}`, reason]),
  );
  const hint =
    foldedFixes.length === 0 ? [] : [`--all shows ${formatCounted(foldedFixes.length, 'more fix', 'more fixes')}.`];
  return [
    heading!,
    ...indent([
      ...rest,
      ...listed.flatMap((fix, index) => formatItem(`${index + 1}.`, getFixLines(fix, options))),
      ...(showsAll ? withHeading('Tried and rejected:', rejected) : hint),
      ...getPageLines(diagnosis, options),
    ]),
  ];
}

const toJson = (
  { failures, actions }: Pick<FixReport, 'failures' | 'actions'>,
  showsAll: boolean,
  options: OutputOptions,
) => ({
  failures: failures.map((diagnosis) => ({
    ...toDiagnosisJson(diagnosis, options),
    ...(showsAll && {
      foldedFixes: diagnosis.foldedFixes.map((fix) => toFixJson(fix, options)),
      rejectedFixes: diagnosis.rejectedFixes.map(({ title, reason }) => ({ name: title, reason })),
    }),
  })),
  ...((showsAll || actions.length > 0) && { actions: actions.map((fix) => toFixJson(fix, options)) }),
});
