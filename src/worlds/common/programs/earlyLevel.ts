import type { Program } from './program.ts';

/**
 * The program with a level and the one before it in each other's places. Each solution still passes its level and all
 * before it, so grades, hints and edits need no exception for a level that a plan skips.
 */
export function withEarlyLevel(program: Program, levelId: string | undefined): Program {
  const index = program.levels.findIndex(({ id }) => id === levelId);
  const level = program.levels[index];
  if (level?.early === undefined) return program;
  const { wrongEditsOfPrevious, ...answers } = level.early;
  const previous = { ...program.levels[index - 1]!, solution: level.solution, wrongEdits: wrongEditsOfPrevious };
  return { ...program, levels: program.levels.toSpliced(index - 1, 2, { ...level, ...answers }, previous) };
}
