import type { ProgramRun } from '#runs/grader/programs/levels.ts';
import type { LevelTexts } from '#runs/grader/programs/servedFile.ts';
import type { Program } from '#worlds/common/programs/program.ts';
import { type Grade, passesAll } from './grade.ts';
import { createRunLinks, formatFailure } from './report.ts';

/* What a workshop gets of a grade, besides its results. */

export const toFailures = (program: Program, grade: Grade): LevelTexts =>
  Object.fromEntries(
    grade
      .filter(({ status }) => status === 'failed')
      .map(({ level, shownRun }) => [level.id, describeRun(program, shownRun!)]),
  );

/** The page asks for the file after each graded run, so each failure is described only once. */
const descriptions = new WeakMap<ProgramRun, string>();

function describeRun(program: Program, run: ProgramRun): string {
  if (!descriptions.has(run)) descriptions.set(run, formatFailure(program, run)[0]!);
  return descriptions.get(run)!;
}

/** Links to the levels' runs, up to the first that fails, in either order of an `early` level. A run whose recording doesn't fit is left out. */
export const toRecordingLinks = (program: Program, grade: Grade): LevelTexts =>
  Object.fromEntries(
    grade
      .filter(
        ({ status, level }, index) => status !== 'open' && passesAll(grade.slice(0, level.early ? index - 1 : index)),
      )
      .flatMap((entry) => {
        const links = createRunLinks(program, entry.level, entry.shownRun!.scenario);
        return links.ok && links.value.full !== links.value.short ? [[entry.level.id, links.value.full]] : [];
      }),
  );
