import { beforeEach, expect, test } from 'vitest';
import { getLessonDraft, readLessons, saveLesson } from '#page/state/savedLessons.ts';

beforeEach(() => localStorage.clear());

const lesson = (title: string) => ({ format: 1 as const, title, cards: ['01-work-queues/naive'] });
const titles = () => readLessons().map((one) => one.lesson.title);

test('evicts the oldest lessons opened from links, but never the user’s own', () => {
  saveLesson({ key: 'mine', lesson: lesson('Mine') });
  for (let n = 1; n <= 25; n++) saveLesson({ key: `link-${n}`, lesson: lesson(`Link ${n}`) });
  expect(titles()).toHaveLength(21);
  expect(titles()).toContain('Mine');
  expect(titles()[0]).toBe('Link 25');
});

test('hides a lesson in an unknown format, but keeps it in storage', () => {
  localStorage.setItem('lockstep.lessons', JSON.stringify([{ key: 'later', lesson: { format: 2 } }]));
  saveLesson({ key: 'mine', lesson: lesson('Mine') });
  expect(titles()).toEqual(['Mine']);
  expect(localStorage.getItem('lockstep.lessons')).toContain('"later"');
  getLessonDraft('mine').replace(undefined);
  expect(localStorage.getItem('lockstep.lessons')).toContain('"later"');
  // React needs a referentially stable snapshot.
  expect(readLessons()).toBe(readLessons());
});
