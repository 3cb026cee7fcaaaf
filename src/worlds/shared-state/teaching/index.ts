import type { Lesson } from '#engine/curriculum/lesson.ts';

/** Workshop 6. */
export const lesson: Lesson = {
  id: '06-shared-state',
  world: 'shared-state',
  number: 6,
  title: 'Shared state: what if two writes overlap?',
  about: 'Apps coordinate through one database. Cause a race condition by hand, then try row locks and an outbox.',
};
