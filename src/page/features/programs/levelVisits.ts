import { type Level, listPlayableLevels, type Program } from '#worlds/common/programs/program.ts';

/** The furthest level that the user has opened. `code` is what they brought along from the level before. */
export type LevelVisit = { readonly level: Level; readonly code?: string };

type Progress = {
  readonly level: Level;
  readonly code: string;
  readonly ranCode?: string;
  readonly furthestVisit?: LevelVisit;
};

/** The levels before the one that the page started with count as opened too. */
export function hasOpened(program: Program, { level, furthestVisit }: Progress, wanted: Level): boolean {
  const levels = listPlayableLevels(program);
  // A found run comes after all levels, like free play.
  const getRank = (ranked: Level) => levels.indexOf(ranked.plan === undefined ? ranked : program.freePlay);
  return getRank(wanted) <= getRank(furthestVisit?.level ?? level);
}

/** After a change of level. A search can start in any level, so its find doesn't skip the unopened ones. */
export function getFurthestVisit(program: Program, before: Progress, { level, code }: Progress): LevelVisit {
  if (level.plan === undefined && !hasOpened(program, before, level)) return { level, code };
  return before.furthestVisit ?? { level: before.level };
}

/** The code hasn't changed since the user first opened this level. */
export const isCarriedOver = ({ level, ranCode, furthestVisit }: Progress): boolean =>
  furthestVisit?.level === level && furthestVisit.code === ranCode;
