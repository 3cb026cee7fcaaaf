import type { PlaygroundId } from '../simulation/scenarios/playgroundPreset.ts';
import { PLAYGROUND_STEP_ID } from './lesson.ts';
import type { ReadStep } from './step.ts';

/**
 * An optional step after the shift. A learner gets the playground, and only a projector shows this text, above the dares.
 * It is in no section, so custom lessons can't import it.
 */
export const createPlaygroundStep = (preset: PlaygroundId): ReadStep<PlaygroundId> => ({
  kind: 'read',
  id: PLAYGROUND_STEP_ID,
  title: 'Playground',
  preset,
  minutes: 12,
  say: 'Now try these dares yourself.',
  notes:
    'Everyone plays on their own phone, which checks their dares. After eight minutes, ask people how they did it. To show a solution, press *Play on the screen*. In a live room, the phones follow along, and the screen counts how many people have solved each dare.',
  ifRunningLate: 'Leave the dares as homework.',
  needs: [],
  sections: [],
});

/** For a workshop with a program, whose learners have already tried their own faults. */
export const createShortPlaygroundStep = (preset: PlaygroundId): ReadStep<PlaygroundId> => ({
  ...createPlaygroundStep(preset),
  minutes: 5,
  notes:
    'There’s time for one dare, so leave the others as homework. Everyone plays on their own phone. After four minutes, ask one person how they did it. To show their solution, press *Play on the screen*. In a live room, the screen counts how many people have solved each dare.',
});
