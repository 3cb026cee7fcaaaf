import type { LessonPath } from '#engine/curriculum/lessonPath.ts';
import type { ProgramStep } from '#engine/curriculum/step.ts';
import type { ProgramId } from '#engine/simulation/programs/programId.ts';

export const listBuildSteps = ({ main }: LessonPath): readonly ProgramStep[] =>
  main.flatMap(({ step }) => (step.kind === 'program' && step.task === 'build' ? [step] : []));

/** The program that people build on the main path. A plan may build none, or only show its starter. */
export const findBuiltProgram = (path: LessonPath): ProgramId | undefined => listBuildSteps(path)[0]?.program;
