import type { Lesson } from '#engine/curriculum/lesson.ts';

/** Workshop 2. */
export const lesson: Lesson = {
  id: '02-sharing-work',
  world: 'distribution',
  number: 2,
  title: 'Load balancing: who gets the next job?',
  about:
    'Build a load balancer for slow workers, broken workers and overload. Learn round robin, circuit breakers, backpressure and retry budgets.',
};
