import { capitalize } from '#common/utils/text.ts';
import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { getForWorld } from '../ids.ts';
import { lessons } from '../lessons.ts';
import { workshopContents } from './contents.ts';

function getCSharpCheck(world: string): string {
  const steps = getLessonPath(getForWorld(workshopContents, world)).main.map(({ step }) => step);
  const program = steps.find((step) => step.kind === 'program')?.program;
  if (program !== undefined) return `build ${program} ${capitalize(program)}.cs`;
  return `exercise ${steps.find((step) => step.kind === 'code')!.exercise} rule.cs`;
}

/** By lesson id: the command's arguments that create and run the C# starter of its main exercise. */
export const csharpChecks: { readonly [lesson: string]: string } = Object.fromEntries(
  lessons.map(({ id, world }) => [id, getCSharpCheck(world)]),
);
