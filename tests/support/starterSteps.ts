import { programs } from '#worlds/registry/programs.ts';
import { workshops } from '../engine/curriculum/support/workshops.ts';

/** The steps that introduce a starter, with their programs and levels. */
export const starterSteps = workshops.flatMap(({ lesson, steps }) =>
  steps.flatMap((step) => {
    if (step.kind !== 'program' || step.task !== 'watch') return [];
    const program = programs.find(({ id }) => id === step.program)!;
    const level = program.levels.find(({ id }) => id === step.levels[0])!;
    return [{ id: program.id, link: `#/learn/${lesson.id}?step=${step.id}`, program, level }];
  }),
);
