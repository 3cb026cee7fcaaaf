import { packageCommand } from '#common/package/packageCommand.ts';
import { formatList } from '#common/utils/text.ts';
import { MICROS_PER_SECOND, microsToMs } from '#engine/simulation/kernel/time.ts';
import type { ProgramWarning } from '#engine/simulation/programs/protocol.ts';
import { withDisplayNamesCapitalised } from '#engine/simulation/scenarios/names.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { createProgramLinks } from '#page/state/programLink.ts';
import { REAL_SERVICES } from '#runs/export/exportable.ts';
import { ABOUT_LEVEL, findDiagnosis } from '#runs/grader/programs/diagnosis.ts';
import { describeFailure, type EvidenceCard, formatCard, getEvidence } from '#runs/grader/programs/evidenceCards.ts';
import type { ProgramRun } from '#runs/grader/programs/levels.ts';
import { formatFileAndLine, locateLine } from '#runs/grader/programs/listing.ts';
import {
  describeRuleWarnings,
  formatWarningPlace,
  isRuleWarning,
  mergeRuleWarnings,
} from '#runs/grader/programs/ruleWarnings.ts';
import type { LevelGuide, ProgramGuide } from '#runs/grader/programs/servedFile.ts';
import type { CodeError } from '#runs/grader/ruleCodeError.ts';
import { findCauseHint } from '#worlds/common/programs/causeHint.ts';
import {
  type CountTable,
  countRuns,
  getNoun,
  type Harm,
  type Level,
  type Program,
  showsOnlyTable,
} from '#worlds/common/programs/program.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { withCommandPrefix } from '../commandPrefix.ts';
import { indent } from '../output.ts';
import { type Grade, type LevelGrade, passesAll, toWarnings } from './grade.ts';
import type { ProgramFile } from './language.ts';

const MAX_EVIDENCE_ROWS = 20;
const MIN_PLACE_WIDTH = 'line 10'.length;

/** A program chooses some of the text, which must not steer the terminal. */
export const toPlainLine = (text: string): string => text.replace(/\p{Cc}/gu, ' ');

export const formatMistake = ({ name, commandPrefix }: ProgramFile, { sentence, line }: CodeError, code = ''): string =>
  toPlainLine(`${formatFileAndLine(name, code, line)}: ${withCommandPrefix(sentence, commandPrefix)}`);

/** The level that the learner has reached. */
const getCurrentLevel = (grade: Grade): LevelGrade => grade.find(({ status }) => status !== 'passed') ?? grade.at(-1)!;

/** Undefined until a level has failed its first run, or all have passed theirs. */
export function describeFirstRuns(grade: Grade): string | undefined {
  const failed = grade.find(({ status, runs }) => status === 'failed' && runs === 1);
  if (failed !== undefined) return `${failed.level.title} fails its first run.`;
  return grade.every(({ runs }) => runs > 0) ? 'Each level passes its first run.' : undefined;
}

const hasReachedMilestone = (grade: Grade, entry: LevelGrade): boolean =>
  entry.level.milestone !== undefined && passesAll(grade.slice(0, grade.indexOf(entry) + 1));

function formatRules({ idea, rules = [] }: LevelGuide): readonly string[] {
  if (rules.length === 0) return [];
  const items = rules.map(({ name, text, section }) => `- ${name} (${section}): ${text}`);
  return [idea, 'Rules, with their place in the paper:', ...items];
}

function formatFailedLevel(program: Program, guide: ProgramGuide | undefined, entry: LevelGrade): readonly string[] {
  const { level, shownRun } = entry;
  const texts = guide?.levels[level.id] ?? level;
  const diagnosis = findDiagnosis(getWorld(program.world)!, (guide ?? program).starter, shownRun!);
  const heading = `✗ ${level.title}: ${diagnosis ?? texts.brief}`;
  const rules = formatRules(texts);
  const failure = formatFailure(program, shownRun!);
  if (diagnosis !== undefined)
    return [heading, ...indent([...failure.slice(1), `${ABOUT_LEVEL}:`, ...indent([texts.brief, ...rules])])];
  return [heading, ...indent(rules.length === 0 ? failure : [...rules, 'What happened:', ...failure])];
}

const listCodeWarnings = ({ shownRun }: LevelGrade) => shownRun!.warnings.filter((warning) => !isRuleWarning(warning));

/** The lines that are certain so far. Later runs only add to them. */
export function formatGrade(program: Program, guide: ProgramGuide | undefined, grade: Grade): readonly string[] {
  const lines: string[] = [];
  for (const entry of grade) {
    const { level, status } = entry;
    if (status === 'open') return lines;
    if (status === 'failed' && entry === getCurrentLevel(grade))
      lines.push(...formatFailedLevel(program, guide, entry));
    else lines.push(`${status === 'passed' ? '✓' : '✗'} ${level.title}`);
    if (hasReachedMilestone(grade, entry)) lines.push(...indent([level.milestone!]));
  }
  const pattern = passesAll(grade) ? grade.at(-1)!.shownRun!.pattern : undefined;
  if (pattern !== undefined) lines.push(...indent([pattern.sentence]));
  const ruleWarnings = mergeRuleWarnings(...Object.values(toWarnings(grade)));
  const warnings = [...grade.flatMap(listCodeWarnings), ...ruleWarnings];
  const code = grade[0]?.shownRun?.scenario.code;
  lines.push(...new Set(warnings.map((warning) => `${formatWarningPlace(warning, code)}: ${warning.sentence}`)));
  if (passesAll(grade))
    lines.push(`Your ${getNoun(program)} passes all ${grade.length} levels, in ${countRuns(program.levels)} runs.`);
  if (passesAll(grade) && ruleWarnings.length > 0) lines.push(describeRuleWarnings(ruleWarnings));
  return lines;
}

/** The first line says what went wrong, and the others are its evidence. */
export function formatFailure(program: Program, run: ProgramRun): readonly string[] {
  const harm = run.harms.find((found) => found !== undefined)!;
  const getName = (address: string) => withDisplayNamesCapitalised(getWorld(program.world)!, address);
  const { crash, cards } = getEvidence(run.calls, harm, getName, run.scenario.code);
  const shownCards = showsOnlyTable(harm) ? [] : cards.slice(-MAX_EVIDENCE_ROWS);
  const placeWidth = Math.max(MIN_PLACE_WIDTH, ...shownCards.map(({ place }) => place.length));
  return [
    describeFailure(harm.sentence, crash),
    ...describeReturns(run, harm, getName),
    ...(harm.table ? formatCounts(harm.table) : []),
    ...shownCards.map((card) => formatRow(card, getName(card.process), placeWidth)),
  ];
}

/** The picture shows which processes have stopped, whereas the evidence has only those that touched the harm's subject. */
function describeReturns({ calls }: ProgramRun, harm: Harm, getName: (address: string) => string): readonly string[] {
  const past = calls.filter(({ startMicros }) => startMicros <= harm.atMicros);
  const returns = past.filter(({ kind, text }) => kind === 'exited' && text === '');
  const names = [...new Set(returns.map(({ process }) => getName(process).toLowerCase()))].sort();
  return names.length === 0
    ? []
    : [`Your program returned or exited without an error, which stopped ${formatList(names)}.`];
}

function formatCounts({ title, columns, rows, totals }: CountTable): readonly string[] {
  const nameWidth = Math.max(title.length, ...rows.map(({ name }) => name.length));
  const formatLine = (name: string, cells: readonly (string | number)[]) =>
    [name.padEnd(nameWidth), ...cells.map((cell, index) => String(cell).padStart(columns[index]!.length))].join('  ');
  return [
    formatLine(title, columns),
    ...rows.map(({ name, counts }) => formatLine(name, counts)),
    `Totals: ${totals.join(', ')}.`,
  ];
}

function formatRow(card: EvidenceCard, name: string, placeWidth: number): string {
  const seconds = (card.atMicros / MICROS_PER_SECOND).toFixed(1);
  return `${seconds.padStart(6)} s  ${name}  ${card.place.padEnd(placeWidth)}  ${formatCard(card)}`;
}

export const createRunLinks = (program: Program, level: Level, scenario: Scenario) =>
  createProgramLinks(getWorld(program.world)!, program, { level, scenario, code: scenario.code! });

/** Undefined if the program is too long for a link. */
export function createLink(program: Program, level: Level, scenario: Scenario, base = ''): string | undefined {
  const links = createRunLinks(program, level, scenario);
  return links.ok ? base + links.value.full : undefined;
}

/** What the served tab would offer: the hint, and the run. */
export function formatNextSteps(
  program: Program,
  guide: ProgramGuide | undefined,
  grade: Grade,
  base: string | undefined,
): string {
  const current = getCurrentLevel(grade);
  const { hint } = guide?.levels[current.level.id] ?? current.level;
  const link = base && createLink(program, current.level, current.shownRun!.scenario, base);
  const offer = link
    ? `Watch it: ${link}`
    : 'Add --watch to see your program run in your browser, where you can kill its processes.';
  if (passesAll(grade)) return offer;
  const causeHint = findCauseHint(program, current.level, current.shownRun!.harms.find(Boolean));
  if (causeHint !== undefined) return `Hint: ${causeHint}\n${offer}`;
  return `General hint for ${current.level.title} (not based on your code): ${hint}\n${offer}`;
}

/** Undefined unless the program passes, and can be exported. */
export function findExportOffer(
  { program: { id }, name, commandPrefix = packageCommand }: ProgramFile,
  grade: Grade,
): string | undefined {
  const service = REAL_SERVICES.get(id);
  if (service === undefined || !passesAll(grade)) return undefined;
  const operand = /^[\w./-]+$/.test(name) ? name : `"${name}"`;
  return `To run it on ${service}, use this command: ${commandPrefix} export ${id} ${operand} my-${id}`;
}

function toFailureJson({ level, shownRun }: LevelGrade) {
  const { harms, scenario } = shownRun!;
  const index = harms.findIndex(Boolean);
  const harm = harms[index];
  if (harm === undefined) return null;
  return {
    seed: scenario.seed,
    check: level.checks[index]!.title,
    atMs: microsToMs(harm.atMicros),
    sentence: harm.sentence,
    ...(harm.cause && { cause: { ...harm.cause, isTaught: level.teaches?.includes(harm.cause.id) ?? false } }),
  };
}

const toWarningJson = ({ caller, ...warning }: ProgramWarning, code = '') => ({
  ...warning,
  ...locateLine(code, warning.line),
  ...(caller !== undefined && { caller: locateLine(code, caller) }),
});

const toRulesJson = ({ brief, idea, rules }: LevelGuide) => rules && { brief, idea, rules };

/** The output of `--json`, for a program that could be run. */
export const toJson = (
  { program, name }: ProgramFile,
  grade: Grade,
  base: string | undefined,
  guide?: ProgramGuide,
) => ({
  program: program.id,
  file: name,
  passed: passesAll(grade),
  levels: grade.map((entry) => ({
    id: entry.level.id,
    title: entry.level.title,
    ...toRulesJson(guide?.levels[entry.level.id] ?? entry.level),
    ...(hasReachedMilestone(grade, entry) && { milestone: entry.level.milestone }),
    passed: entry.status === 'passed',
    runs: entry.runs,
    failure: toFailureJson(entry),
    warnings: [...listCodeWarnings(entry), ...(toWarnings(grade)[entry.level.id] ?? [])].map((warning) =>
      toWarningJson(warning, entry.shownRun!.scenario.code),
    ),
    link: createLink(program, entry.level, entry.shownRun!.scenario, base) ?? null,
  })),
});
