import type { Lesson } from '../../../curriculum/lesson.ts';

/** Workshop 4. */
export const lesson: Lesson = {
  id: '04-consensus',
  world: 'replicated-queue',
  number: 4,
  title: 'Raft: a queue that survives crashes',
  about:
    'Consensus with Raft: several servers act as one queue that loses nothing, even if some of them crash. Build its client.',
};
