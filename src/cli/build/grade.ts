import type { ProgramRun } from '#runs/grader/programs/levels.ts';
import { type LevelWarnings, mergeRuleWarnings } from '#runs/grader/programs/ruleWarnings.ts';
import type { LevelResults } from '#runs/grader/programs/servedFile.ts';
import type { Level, Program, RuleWarning } from '#worlds/common/programs/program.ts';

/** `shownRun` is the failing run, or else the first. No seed is tried after a failure. */
export type LevelGrade = {
  readonly level: Level;
  readonly status: 'open' | 'passed' | 'failed';
  readonly runs: number;
  readonly shownRun?: ProgramRun;
  readonly warnings?: readonly RuleWarning[];
};

export type Grade = readonly LevelGrade[];

export const createGrade = ({ levels }: Program): Grade => levels.map((level) => ({ level, status: 'open', runs: 0 }));

/** Each level's first seed comes first, because it shows most failures. */
export function findNextRun(grade: Grade): { readonly level: Level; readonly seed: number } | undefined {
  const next = grade.find(({ runs }) => runs === 0) ?? grade.find(({ status }) => status === 'open');
  return next && { level: next.level, seed: next.runs + 1 };
}

/** `run` is undefined if it passed on another thread, which never gets a first seed. */
export const addRun = (grade: Grade, level: Level, run: ProgramRun | undefined): Grade =>
  grade.map((entry) => {
    if (entry.level !== level) return entry;
    const runs = entry.runs + 1;
    if (run?.harms.some(Boolean)) return { level, status: 'failed', runs, shownRun: run };
    const warnings = mergeRuleWarnings(entry.warnings, run?.warnings);
    return {
      level,
      status: runs === level.seedCount ? 'passed' : 'open',
      runs,
      shownRun: entry.shownRun ?? run,
      warnings,
    };
  });

export const passesAll = (grade: Grade): boolean => grade.every(({ status }) => status === 'passed');

/** Leaves out the levels from the first failure on, whose rules the learner hasn't got to yet. */
export const toWarnings = (grade: Grade): LevelWarnings =>
  Object.fromEntries(
    grade
      .filter(({ warnings = [] }, index) => warnings.length > 0 && passesAll(grade.slice(0, index + 1)))
      .map(({ level, warnings }) => [level.id, warnings]),
  );

export const countGradedRuns = (grade: Grade): number =>
  grade.reduce((sum, { level, status, runs }) => sum + (status === 'open' ? runs : level.seedCount), 0);

export const toResults = (grade: Grade): LevelResults =>
  Object.fromEntries(
    grade
      .filter(({ status }) => status !== 'open')
      .map(({ level, status, runs }) => [level.id, status === 'passed' ? status : runs]),
  );
