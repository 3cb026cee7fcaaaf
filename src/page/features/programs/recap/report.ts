import { capitalize, joinLabel } from '#common/utils/text.ts';
import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
import { withFileNames } from '#runs/grader/programs/listing.ts';
import { describeRuleWarnings } from '#runs/grader/programs/ruleWarnings.ts';
import { isSameCode } from '#runs/grader/programs/sameCode.ts';
import type { CodeError } from '#runs/grader/ruleCodeError.ts';
import { withEarlyLevel } from '#worlds/common/programs/earlyLevel.ts';
import { countRuns, type Level, type Program } from '#worlds/common/programs/program.ts';
import type { FileReport } from '../../../state/fileReports.ts';
import { to } from '../../../state/route.ts';
import { listBuildSteps } from '../../lessons/builtProgram.ts';
import { findEarlyLevel } from '../stepLevels.ts';
import type { DraftGrade, Failure } from './gradeDraft.ts';

export const HEADINGS = {
  failures: 'What it still gets wrong',
  offered: 'Levels to try',
  limitations: 'What passing every level doesn’t guarantee',
};

const OWN_FAULTS_CAVEAT = 'We don’t know whether any code could survive these faults.';

export const STATUS_TEXTS = {
  passed: 'passes',
  uncounted: 'counts only once the levels before it pass',
  failed: 'fails',
  grading: 'being graded',
  open: 'not graded',
};

/** Both addresses are fragments. */
export type ReportItem = {
  readonly title: string;
  readonly sentence: string;
  readonly address: string;
  /** For the notes, which may be read in a browser that doesn't have the draft. */
  readonly portableAddress: string;
};

type LevelStatus = { readonly title: string; readonly address: string; readonly status: keyof typeof STATUS_TEXTS };

/** What a workshop's last page and its take-home say about the learner's program. */
export type ProgramReport = {
  readonly title: string;
  readonly summary: string;
  readonly code: string | undefined;
  /** TypeScript, if absent. */
  readonly language?: FileReport['language'];
  readonly levels: readonly LevelStatus[];
  readonly failures: readonly ReportItem[];
  readonly offered: readonly ReportItem[];
  readonly limitations: readonly string[];
};

/** The levels that no step of the main path builds. */
export function getExtraLevels({ id: programId, levels }: Program, content: WorkshopContent): readonly Level[] {
  const steps = listBuildSteps(getLessonPath(content)).filter(({ program }) => program === programId);
  const built = steps.flatMap((step) => step.levels);
  return levels.filter(({ id }) => !built.includes(id));
}

/** The program with its levels in the order in which a plan has played them. */
export function inPlannedOrder(program: Program, content: WorkshopContent): Program {
  const steps = listBuildSteps(getLessonPath(content)).filter((step) => step.program === program.id);
  return withEarlyLevel(program, steps.map(findEarlyLevel).find(Boolean));
}

/** Undefined for any code but ours. Nothing tells who wrote that, so the report doesn't say. */
function describeOrigin({ starter, levels }: Program, code: string): string | undefined {
  const isSame = (other: string) => isSameCode(other, code);
  if (isSame(starter)) return 'This is still the starter.';
  const solved = levels.findLast(({ solution }) => isSame(solution));
  if (solved !== undefined) return `This code matches our solution up to “${solved.title}”.`;
  const edited = levels.find(({ wrongEdits }) => wrongEdits.some(isSame));
  return edited && `This code matches one of our edits for “${edited.title}”.`;
}

const describeMistake = ({ line, sentence }: CodeError, code: string): string =>
  line === undefined ? capitalize(sentence) : joinLabel(withFileNames(`Line ${line}`, code), sentence);

export const isGrading = ({ isOver, isHeld, isInterrupted, mistake }: DraftGrade): boolean =>
  !isOver && !isHeld && !isInterrupted && mistake === undefined;

/** As in the editor and in a room's record, a level counts only together with all before it. */
const listCountedLevels = ({ levels }: Program, { passed }: DraftGrade): readonly Level[] =>
  levels.filter((_, index) => levels.slice(0, index + 1).every((level) => passed.includes(level)));

function describeGrade(program: Program, grade: DraftGrade, code: string): string {
  const { levels } = program;
  const passed = listCountedLevels(program, grade);
  const { failures, mistake, isOver, isHeld, warnings = [] } = grade;
  if (isHeld) return 'This code comes from a work file, so it isn’t graded until you run it.';
  if (mistake !== undefined) return `Grading has stopped. ${describeMistake(mistake, code)}`;
  if (isGrading(grade)) return 'Grading is under way, so these results are incomplete.';
  if (!isOver) return 'Grading hasn’t finished, so these results are incomplete.';
  if (passed.length < levels.length) return `It passes ${passed.length} of ${levels.length} levels.`;
  const all = `It passes all ${levels.length} levels, in ${countRuns(levels)} runs`;
  if (failures.length === 0 && warnings.length > 0) return `${all}. ${describeRuleWarnings(warnings)}`;
  return failures.length > 0 ? `${all}, but fails a check with your own faults.` : `${all}.`;
}

/** `code` is undefined without a draft. */
export function createReport(
  program: Program,
  extraLevels: readonly Level[],
  code: string | undefined,
  grade: DraftGrade,
): ProgramReport {
  const { id, levels, limitations } = program;
  const getAddress = (level: Level) => `${to.build(id)}?level=${level.id}`;
  const getTitle = (level: Level) => (extraLevels.includes(level) ? `${level.title} (extra level)` : level.title);

  function toOffer(level: Level): ReportItem {
    const address = getAddress(level);
    return { title: getTitle(level), sentence: level.brief, address, portableAddress: address };
  }

  function toFailure({ level, sentence, hasOwnFaults, links }: Failure): ReportItem {
    return {
      title: hasOwnFaults ? `${level.title}, with your own faults` : getTitle(level),
      sentence: hasOwnFaults ? `${sentence} ${OWN_FAULTS_CAVEAT}` : sentence,
      // A level opens at its failing run anyway, and there the user's edits change the draft.
      address: hasOwnFaults && links ? links.full : getAddress(level),
      portableAddress: links?.short ?? getAddress(level),
    };
  }

  function getStatus(level: Level): LevelStatus['status'] {
    if (grade.passed.includes(level)) return listCountedLevels(program, grade).includes(level) ? 'passed' : 'uncounted';
    if (grade.failures.some((failure) => failure.level === level)) return 'failed';
    return isGrading(grade) ? 'grading' : 'open';
  }

  if (code === undefined)
    return {
      title: program.title,
      summary: `You don’t have a ${id} saved in this browser. If you built one in a file or on another device, keep it with these notes.`,
      code,
      levels: [],
      failures: [],
      offered: levels.map(toOffer),
      limitations: [],
    };
  return {
    title: `Your ${id}`,
    summary: [describeOrigin(program, code), describeGrade(program, grade, code)].filter(Boolean).join(' '),
    code,
    levels: levels.map((level) => ({ title: level.title, address: getAddress(level), status: getStatus(level) })),
    failures: grade.failures.map(toFailure),
    offered: extraLevels.filter((level) => getStatus(level) !== 'failed').map(toOffer),
    limitations,
  };
}

/** The grade that the learner's own computer gave a file. Only a connected file can still get further results. */
export function createFileReport(
  program: Program,
  extraLevels: readonly Level[],
  file: FileReport,
  isConnected: boolean,
): ProgramReport {
  const { name, language, code, results, mistake } = file;
  const passed = program.levels.filter(({ id }) => results[id] === 'passed');
  const failures = program.levels
    .filter(({ id }) => typeof results[id] === 'number')
    .map((level) => ({
      level,
      sentence: file.failures?.[level.id] ?? `Open this level in the tab of ${name} to see why it fails.`,
      hasOwnFaults: false,
      links: undefined,
    }));
  const isOver = passed.length + failures.length === program.levels.length;
  const report = createReport(program, extraLevels, code ?? '', {
    passed,
    failures,
    isOver,
    isInterrupted: !isConnected,
    mistake,
  });
  return { ...report, title: `${report.title} in ${name}`, code, language };
}
