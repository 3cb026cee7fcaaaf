import type { Harm, Level, Program } from './program.ts';

/** Replaces a level's hint if the harm has a known cause that the level doesn't teach. */
export function findCauseHint({ levels }: Program, level: Level, harm: Harm | undefined): string | undefined {
  const cause = harm?.cause;
  if (cause === undefined || level.teaches === undefined || level.teaches.includes(cause.id)) return undefined;
  const teacher = levels.find(({ teaches }) => teaches?.includes(cause.id));
  if (teacher !== undefined) return `${cause.sentence} Fix that first, with the rules of “${teacher.title}”.`;
  return `${cause.sentence} Fix that first.`;
}
