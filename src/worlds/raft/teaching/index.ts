import type { Lesson } from '#engine/curriculum/lesson.ts';

/** Workshop 4. */
export const lesson: Lesson = {
  id: '04-consensus',
  world: 'replicated-queue',
  number: 4,
  title: 'Raft: a queue that survives crashes',
  about:
    'See how Raft makes several servers act as one queue that loses nothing, even if some of them crash. Then build a client for that queue.',
};
