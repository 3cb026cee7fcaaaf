import { beforeEach, expect, test } from 'vitest';
import { forgetLesson, keepLesson, readLessons } from '../../src/state/kept.ts';

beforeEach(() => localStorage.clear());

const lesson = (title: string) => ({ format: 1 as const, title, cards: ['01-work-queues/naive'] });
const titles = () => readLessons().map((one) => one.lesson.title);

test('of the lessons that came by links the oldest leave, and one’s own stay', () => {
  keepLesson({ key: 'mine', lesson: lesson('Mine') });
  for (let n = 1; n <= 25; n++) keepLesson({ key: `link-${n}`, lesson: lesson(`Link ${n}`) });
  expect(titles()).toHaveLength(21);
  expect(titles()).toContain('Mine');
  expect(titles()[0]).toBe('Link 25');
});

test('a lesson that this version can’t read is not shown, and not lost', () => {
  localStorage.setItem('lockstep.lessons', JSON.stringify([{ key: 'later', lesson: { format: 2 } }]));
  keepLesson({ key: 'mine', lesson: lesson('Mine') });
  expect(titles()).toEqual(['Mine']);
  expect(localStorage.getItem('lockstep.lessons')).toContain('"later"');
  forgetLesson('mine');
  expect(localStorage.getItem('lockstep.lessons')).toContain('"later"');
  // React asks again and again whether it is the same list.
  expect(readLessons()).toBe(readLessons());
});
