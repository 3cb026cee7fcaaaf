import type { Lesson } from '../../../curriculum/lesson.ts';

/** Workshop 3. */
export const lesson: Lesson = {
  id: '03-leader-election',
  world: 'leader-election',
  number: 3,
  title: 'Leader election: who is in charge?',
  about: 'One machine is in charge: who chooses it, and what if it was only paused? Build the election.',
};
