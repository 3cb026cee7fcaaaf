import type { ProgramStep } from '#engine/curriculum/step.ts';
import type { Level, Program } from '#worlds/common/programs/program.ts';

export type StepLevels = {
  readonly own: readonly Level[];
  /** The levels that the step expects the code to pass when it begins. */
  readonly earlier: readonly Level[];
  /** All levels up to the step's last. Later ones would give the workshop's next ideas away. */
  readonly reached: readonly Level[];
};

/** The level that the step's plan takes before the previous one. */
export const findEarlyLevel = ({ isEarly, levels }: ProgramStep): string | undefined => isEarly && levels[0];

export function getStepLevels({ levels, freePlay }: Program, step: ProgramStep): StepLevels {
  if (step.task === 'break') return { own: [freePlay], earlier: levels, reached: levels };
  const own = levels.filter(({ id }) => step.levels.includes(id));
  const first = levels.indexOf(own[0]!);
  return { own, earlier: levels.slice(0, first), reached: levels.slice(0, first + own.length) };
}
