import type { Lesson } from '#engine/curriculum/lesson.ts';

/** Workshop 1. */
export const lesson: Lesson = {
  id: '01-work-queues',
  world: 'work-queue',
  number: 1,
  title: 'Work queues: what happens to a failed job?',
  about:
    'Build a worker. Learn at-least-once delivery, visibility timeouts, backoff, jitter, dead-letter queues and idempotency.',
};
