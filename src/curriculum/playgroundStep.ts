import type { Setup } from '../worlds/shared/picture/setup.ts';
import { PLAYGROUND_STEP_ID } from './lesson.ts';
import type { ReadStep } from './step.ts';

/**
 * A workshop's last step. A learner gets the playground, and only a wall shows this text, above the dares.
 * It is in no section, so custom lessons can't import it.
 */
export const createPlaygroundStep = ({ preset }: Setup): ReadStep => ({
  kind: 'read',
  id: PLAYGROUND_STEP_ID,
  title: 'Playground',
  preset,
  minutes: 12,
  say: 'Break it, and solve the dares.',
  notes:
    'Each phone plays by itself, and checks its own dares. In a live room, the screen counts the phones that have solved each one. After eight minutes, ask how they did it. *Play on the screen* lets you show one, and the phones then follow the screen.',
  ifRunningLate: 'Leave the dares as homework.',
  sections: [],
});

/** For a workshop with a program, whose learners have already tried their own faults. */
export const createShortPlaygroundStep = (setup: Setup): ReadStep => ({
  ...createPlaygroundStep(setup),
  minutes: 5,
  notes:
    'There is time for one dare, and the others are homework. Each phone plays by itself, and in a live room the screen counts those that have solved each dare. After four minutes, ask one person how they did it. *Play on the screen* lets you show it.',
});
