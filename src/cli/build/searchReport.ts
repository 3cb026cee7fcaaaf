import { formatMs } from '#common/format/duration.ts';
import { formatCount, formatCounted } from '#common/format/format.ts';
import { MICROS_PER_SECOND, microsToMs } from '#engine/simulation/kernel/time.ts';
import { getLevelScenario } from '#runs/grader/programs/levels.ts';
import { locateLine } from '#runs/grader/programs/listing.ts';
import type { CodeError } from '#runs/grader/ruleCodeError.ts';
import type { SearchProgress } from '#runs/grader/search/findBug.ts';
import type { FaultStep } from '#worlds/common/programs/faultPlan.ts';
import type { Program } from '#worlds/common/programs/program.ts';
import { indent } from '../output.ts';
import type { Bug, FileSearchResult, SearchOptions } from './fileSearch.ts';
import type { ProgramFile } from './language.ts';
import { createLink, formatFailure, formatMistake } from './report.ts';

/* What `build --find-bugs` prints. */

export const SEARCH_OFFER = 'The levels can miss a bug. Add --find-bugs to test your server under random faults.';

export const describeSearch = ({ maxRuns, seed }: SearchOptions): string =>
  `Searching for bugs in up to ${formatCounted(maxRuns, 'run')} with random faults (--seed ${seed}) …`;

export function describeProgress({ runs, simulatedMs, shrinking }: SearchProgress, maxRuns: number): string {
  if (shrinking !== undefined)
    return `Found a bug. Shrinking its plan from ${formatCounted(shrinking.fromMoves, 'move')} to ${shrinking.moves} …`;
  return `${formatCount(runs)} of ${formatCounted(maxRuns, 'run')}, ${formatMs(simulatedMs)} of simulated time`;
}

export const countPassedRuns = ({ runs, skippedRuns, bug }: FileSearchResult): number =>
  runs - skippedRuns - (bug ? 1 : 0);

/** Without a `run`, the link has no recording, so the page runs the code. */
function createPlanLink(program: Program, { plan, run }: Pick<Bug, 'plan' | 'run'>, code: string, base?: string) {
  const level = program.search!.toLevel(plan);
  const scenario = run?.scenario ?? { ...getLevelScenario(program, level, plan.seed), code };
  return createLink(program, level, scenario, base);
}

function formatStep({ atMicros, text }: FaultStep): string {
  const time = atMicros === undefined ? '' : `${(atMicros / MICROS_PER_SECOND).toFixed(1)} s`;
  return `${time.padStart(8)}  ${text}`;
}

function explainBug(file: ProgramFile, { run, mistake, sentence }: Bug, code: string): readonly string[] {
  if (run !== undefined) return formatFailure(file.program, run);
  return [mistake === undefined ? sentence : formatMistake(file, mistake, code)];
}

function formatBug(file: ProgramFile, bug: Bug, { runs, code }: FileSearchResult, base?: string): readonly string[] {
  const link = base && createPlanLink(file.program, bug, code, base);
  const steps = bug.steps.length === 0 ? [] : ['What leads to it:', ...bug.steps.map(formatStep)];
  return [
    `✗ Found a bug in run ${formatCount(runs)}.`,
    ...indent([...steps, 'What happened:', ...explainBug(file, bug, code)]),
    link ? `Watch it: ${link}` : 'To search in your browser and watch the run, use --watch and press “Find bugs”.',
  ];
}

function formatSkippedRuns(file: ProgramFile, result: FileSearchResult, base?: string): readonly string[] {
  const { skippedRuns, firstSkipped, code } = result;
  if (firstSkipped === undefined) return [];
  const link = base && createPlanLink(file.program, firstSkipped, code, base);
  return [
    `No check had failed before the limit, but a bug may be what drove your server there. ${skippedRuns === 1 ? 'The run' : 'The first such run'} ended like this:`,
    ...indent([formatMistake(file, firstSkipped.reason, code)]),
    link ? `Watch it: ${link}` : 'For a link to this run, add --base with the address of your Lockstep site.',
  ];
}

function describeNoBug(result: FileSearchResult): string {
  const passedRuns = countPassedRuns(result);
  const passed = `${formatCounted(passedRuns, 'run')} passed, in ${formatMs(result.simulatedMs)} of simulated time`;
  if (result.skippedRuns === 0) return `✓ Found no bug: ${passed}.`;
  const stopped = `${formatCounted(result.skippedRuns, 'run')} stopped at one of Lockstep’s limits`;
  return passedRuns === 0 ? `No run finished: ${stopped}.` : `The search is inconclusive: ${stopped}, and ${passed}.`;
}

function formatNoBug(file: ProgramFile, result: FileSearchResult, base?: string): readonly string[] {
  const { text, sources } = file.program.search!.method;
  const method = [
    'This proves nothing about rarer schedules. To try others, raise --runs or change --seed.',
    text,
    ...sources.map(({ name, url }) => `${name}: ${url}`),
  ];
  return [describeNoBug(result), ...indent(result.skippedRuns > 0 ? formatSkippedRuns(file, result, base) : method)];
}

export const formatSearch = (
  file: ProgramFile,
  result: FileSearchResult,
  base: string | undefined,
): readonly string[] => (result.bug ? formatBug(file, result.bug, result, base) : formatNoBug(file, result, base));

const toStepJson = ({ atMicros, kind, text }: FaultStep) => ({
  atMs: atMicros === undefined ? null : microsToMs(atMicros),
  kind,
  text,
});

const toMistakeJson = ({ sentence, line }: CodeError, code: string) => ({
  sentence,
  ...(line && locateLine(code, line)),
});

function toBugJson(program: Program, bug: Bug, code: string, base: string | undefined) {
  const { property, atMicros, sentence, mistake, steps, plan } = bug;
  return {
    check: property,
    atMs: microsToMs(atMicros),
    ...toMistakeJson(mistake ?? { sentence }, code),
    steps: steps.map(toStepJson),
    plan,
    link: createPlanLink(program, bug, code, base) ?? null,
  };
}

/** The field `search` of `--json`. */
export function toSearchJson(program: Program, result: FileSearchResult, base: string | undefined) {
  const { seed, maxRuns, runs, skippedRuns, firstSkipped, simulatedMs, bug, code } = result;
  return {
    seed,
    maxRuns,
    runs,
    passedRuns: countPassedRuns(result),
    skippedRuns,
    skipReason:
      firstSkipped === undefined
        ? null
        : {
            ...toMistakeJson(firstSkipped.reason, code),
            plan: firstSkipped.plan,
            link: createPlanLink(program, firstSkipped, code, base) ?? null,
          },
    simulatedMs,
    bug: bug === undefined ? null : toBugJson(program, bug, code, base),
  };
}
