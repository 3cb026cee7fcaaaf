import type { Lesson } from '#engine/curriculum/lesson.ts';

/** Workshop 3. */
export const lesson: Lesson = {
  id: '03-leader-election',
  world: 'leader-election',
  number: 3,
  title: 'Leader election: who is in charge?',
  about: 'Who chooses the machine in charge, and what if it freezes and comes back? Build the election yourself.',
};
