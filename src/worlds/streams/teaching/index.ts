import type { Lesson } from '#engine/curriculum/lesson.ts';

/** Workshop 5. */
export const lesson: Lesson = {
  id: '05-streams',
  world: 'streams',
  number: 5,
  title: 'Streams: who reads what, and how far?',
  about:
    'Consumers share a log, as in Kafka, Kinesis and Event Hubs. Which records are duplicated, and which are lost?',
};
