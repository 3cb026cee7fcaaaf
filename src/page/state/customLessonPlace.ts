import { toCustomLessonId } from './lessonPosition.ts';
import { readStored, writeStored } from './storage.ts';
import { isPlace } from './workshopProgress.ts';

/** A site's lesson has its file's name in its key, with characters that a work file's keys can't have. */
export function getLessonPlaceKey(lessonKey: string): string {
  const id = toCustomLessonId(lessonKey).replace(/[^\w.-]/g, '_');
  return `lockstep.place.${id}`;
}

/** The id of the step at which the user left a custom lesson. */
export const readLessonPlace = (lessonKey: string): string | undefined =>
  readStored(getLessonPlaceKey(lessonKey), isPlace)?.step;

export function saveLessonPlace(lessonKey: string, step: string, isFinished: boolean): void {
  writeStored(getLessonPlaceKey(lessonKey), { stage: 'context', step, isFinished, savedAtMs: Date.now() });
}
