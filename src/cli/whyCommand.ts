import { formatDuration } from '#common/format/duration.ts';
import type { Diagnosis } from '#engine/narration/fix.ts';
import type { Answer, WhySubject } from '#engine/narration/why.ts';
import { plainText } from '#engine/narration/wording.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { isIncompleteReplay, NO_HARM_IN_PART } from '#engine/simulation/log-evidence/incompleteReplay.ts';
import { isAddress } from '#engine/simulation/scenarios/addresses.ts';
import type { Checked, Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { accept, describeValue, refuse } from '#engine/simulation/scenarios/validation.ts';
import { explain, LOG_QUESTION } from '#runs/analysis/explain.ts';
import { describeLogReport } from '#tools/log-parser/report/describeReport.ts';
import type { CliCommand, CommandContext, LoadedScenario } from './context.ts';
import {
  type CommandOutputOptions,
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
  findGateObstacle,
  getReplayLines,
  listLogFailures,
  loadWithReport,
  type ReportedLog,
  reportRefusal,
  simulateFixes,
} from './logAnswer.ts';
import { parseDurationOption } from './options.ts';
import { formatItem, indent, write, writeLines } from './output.ts';
import { diagnosePlayground } from './playgroundDiagnosis.ts';
import { formatSide, selectSides } from './sides.ts';

/** Explains a run's worst harm, or the state of a process, a job or an invariant at a given time. */
export const whyCommand: CliCommand = async (context) => {
  const output = parseOutputOptions(context);
  if (!output.ok) return output;
  const { values, flags } = context.args;
  const isAboutReplay = values.has('--about') || values.has('--at');
  const { loaded, log } = await loadWithReport(context, isAboutReplay ? undefined : output.value.base);
  if (log !== undefined && !isAboutReplay && (!loaded.ok || !log.isWhatIf))
    return explainLog(context, log, loaded, output.value);
  if (!loaded.ok) return loaded;
  const { scenario, world, keepNames } = loaded.value;
  const atOption = values.get('--at');
  const at = parseDurationOption('--at', atOption ?? String(scenario.untilMs), 0, scenario.untilMs);
  if (!at.ok) return at;
  const sides = selectSides(context, scenario);
  if (!sides.ok) return sides;
  const aboutOption = values.get('--about');
  const atMicros = msToMicros(at.value);
  const subjects = getCandidateSubjects(aboutOption, atOption !== undefined, world);
  const answers = sides.value.map((side) => {
    const lead =
      aboutOption === undefined ? diagnosePlayground(loaded.value, side.scenario, atMicros)?.lead : undefined;
    if (lead === undefined) return findAnswer(subjects, atMicros, side.scenario, world);
    const traced = lead.harm && findAnswer([{ kind: 'run', harmId: lead.harm.id }], atMicros, side.scenario, world);
    return { kind: 'trouble' as const, question: 'What went wrong?', steps: [], ...traced, failures: lead.failures };
  });
  const options = sides.value.map((side) => ({
    ...output.value,
    origin: { args: context.args, world, side, keepNames },
  }));
  const noHarm = isIncompleteReplay(scenario)
    ? NO_HARM_IN_PART
    : `Nothing went wrong in ${atOption === undefined ? 'this run' : `the first ${formatDuration(atMicros)}`}.`;
  const isAnswered = answers.some((answer) => answer !== undefined);
  const isJson = flags.has('--json');
  // An empty answer about a misspelled name would look like a healthy run.
  const isKnownSubject = subjects.every((subject) => subject.kind !== 'address' || isAddress(world, subject.id));
  if (isJson && (isAnswered || isKnownSubject))
    await writeSidesJson(
      context.stdout,
      answers.map((answer, index) => ({ ...toJson(answer, options[index]!), report: log?.report })),
    );
  if (!isAnswered)
    return refuse('--about', aboutOption === undefined ? noHarm : describeNothingFound(aboutOption, at.value, world));
  if (isJson) return accept(0);
  const noAnswer = aboutOption === undefined ? noHarm : `There is nothing to explain about ${aboutOption}.`;
  for (const [index, answer] of answers.entries())
    await write(
      context.stdout,
      formatSide(sides.value[index]!, index, answer ? getAnswerLines(answer, options[index]!) : [noAnswer]),
    );
  return accept(0);
};

/** The report is the answer. The replay only adds fixes. */
async function explainLog(
  context: CommandContext,
  log: ReportedLog,
  loaded: Checked<LoadedScenario>,
  output: CommandOutputOptions,
): Promise<Checked<number>> {
  const { args, stdout } = context;
  const { report, imported } = log;
  if (!loaded.ok && imported !== undefined) return loaded;
  const run = loaded.ok ? loaded.value : undefined;
  const sides = run && selectSides(context, run.scenario);
  if (sides?.ok === false) return sides;
  const simulated = run ? simulateFixes(log, run) : [];
  const options = {
    ...output,
    origin: run && { args, world: run.world, side: { scenario: run.scenario }, keepNames: run.keepNames },
  };
  const failures = listLogFailures(log, simulated);
  const isAnswered = failures.length > 0;
  if (args.flags.has('--json')) {
    const { omissions, opening } = describeLogReport(report);
    const steps = [...omissions, ...opening].map((text) => ({ text, entryIds: [] }));
    const answer: Answer = { kind: 'trouble', question: LOG_QUESTION, steps, failures };
    await writeSidesJson(stdout, [{ ...toJson(isAnswered ? answer : undefined, options), report }]);
  } else {
    const lines = [
      ...indent(simulated.flatMap((diagnosis) => getFailureLines(diagnosis, options))),
      ...getFirstRecipeLines(simulated, options),
    ];
    await writeLines(stdout, getReplayLines(context, log, lines));
  }
  if (!loaded.ok) return log.isViolated ? reportRefusal(context, loaded.problem, 0) : loaded;
  return isAnswered ? accept(0) : refuse('SCENARIO', findGateObstacle(log) ?? 'The log shows nothing to explain.');
}

/** In the order in which they are tried. */
function getCandidateSubjects(
  aboutOption: string | undefined,
  hasMoment: boolean,
  world: World,
): readonly WhySubject[] {
  if (aboutOption === undefined)
    return hasMoment ? [{ kind: 'noLeader' }, { kind: 'run' }] : [{ kind: 'run' }, { kind: 'noLeader' }];
  if (/^\d+$/.test(aboutOption)) return [{ kind: 'job', id: Number(aboutOption) }];
  if (world.checkers.some(({ id }) => id === aboutOption)) return [{ kind: 'promise', id: aboutOption }];
  return [{ kind: 'address', id: aboutOption }];
}

function findAnswer(
  subjects: readonly WhySubject[],
  atMicros: Micros,
  scenario: Scenario,
  world: World,
): Answer | undefined {
  for (const about of subjects) {
    const answer = [...explain(scenario, world, { about, atMicros, knownMicros: atMicros })].at(-1);
    if (answer !== undefined) return answer;
  }
  return undefined;
}

/** What a log shows is already among the steps. */
const withoutSteps = (diagnosis: Diagnosis, steps: Answer['steps']): Diagnosis => ({
  ...diagnosis,
  harm: steps.reduce((harm, { text }) => harm.replace(text, ''), diagnosis.harm).trim(),
});

const getFailureLines = (diagnosis: Diagnosis, options: OutputOptions): readonly string[] => [
  ...getDiagnosisLines(diagnosis).filter((line) => line !== ''),
  ...(diagnosis.explanation === undefined ? [] : [`Why: ${diagnosis.explanation}`]),
  ...diagnosis.fixes.slice(0, 1).flatMap((fix) => formatItem('Fix:', getFixLines(fix, options))),
  ...getPageLines(diagnosis, options),
];

const getFirstRecipeLines = (failures: readonly Diagnosis[], { stack }: OutputOptions): readonly string[] =>
  getRecipeLines(
    failures.flatMap(({ fixes }) => fixes.slice(0, 1)),
    stack,
  );

const getAnswerLines = (
  { question, steps, failures = [], action }: Answer,
  options: OutputOptions,
): readonly string[] => [
  question,
  ...indent([
    ...steps.map(({ text }, index) => `${index + 1}. ${plainText(text)}`),
    ...failures.flatMap((diagnosis) => getFailureLines(withoutSteps(diagnosis, steps), options)),
    ...(action === undefined ? [] : formatItem('Now:', getFixLines(action, options))),
  ]),
  ...getFirstRecipeLines(failures, options),
];

/** A healthy run has no answer. */
const toJson = (answer: Answer | undefined, options: OutputOptions) => ({
  question: answer?.question ?? null,
  steps: (answer?.steps ?? []).map(({ text }) => plainText(text)),
  failures: (answer?.failures ?? []).map((diagnosis) => toDiagnosisJson(diagnosis, options)),
  ...(answer?.action && { action: toFixJson(answer.action, options) }),
});

function describeNothingFound(aboutOption: string, atMs: number, { processes, checkers }: World): string {
  const main = processes.find(({ isMain }) => isMain) ?? processes[0]!;
  const process = `a process (${main.countParameter === undefined ? main.kind : `${main.kind}-1`})`;
  const problem = checkers.some(({ id }) => id === aboutOption) ? 'is not violated' : 'finds nothing to explain';
  return `--about ${describeValue(aboutOption)} ${problem} at ${atMs} ms: expected ${process}, the number of a job, or a violated guarantee`;
}
