import { render, screen } from '@testing-library/react';
import { beforeEach, expect, test, vi } from 'vitest';
import { linkToLesson, toReadersLesson } from '#engine/simulation/scenarios/customLesson.ts';
import CustomLessonPage from '#page/features/authoring/lessons/CustomLessonPage.tsx';
import { followCustomLesson } from '#page/features/authoring/lessons/presentedLesson.ts';
import { getLessonPosition, setLessonPosition } from '#page/state/lessonPosition.ts';
import { readLessons, saveLesson } from '#page/state/savedLessons.ts';

beforeEach(() => {
  localStorage.clear();
  setLessonPosition(undefined);
});

const LESSON = { format: 1, title: 'Where did invoice 17 go?', cards: [{ say: 'Talk about it.' }] };

function renderNamedLesson(name: string, response: Response) {
  const fetchMock = vi.fn(async (_: URL) => response);
  vi.stubGlobal('fetch', fetchMock);
  render(<CustomLessonPage name={name} query={new URLSearchParams()} />);
  return fetchMock;
}

test('fetches a lesson by name from the site’s lessons folder', async () => {
  const fetchMock = renderNamedLesson('invoice', Response.json(LESSON));
  await screen.findByRole('heading', { name: LESSON.title });
  expect(String(fetchMock.mock.calls[0]![0])).toMatch(/\/lessons\/invoice\.json$/);
  await expect.poll(() => readLessons().map(({ key }) => key)).toEqual(['link-site-invoice']);
});

test.each([
  ['is missing', new Response('', { status: 404 }), 'This site has no lesson "invoice"'],
  ['is the page itself', new Response('<html>', { headers: { 'content-type': 'text/html' } }), 'has no lesson'],
  ['is broken', new Response('{"format": 1,'), 'lessons/invoice.json'],
  ['is no lesson', Response.json({ format: 3 }), 'is 3: expected the number 1'],
])('shows an error if the lesson file %s', async (_, response, sentence) => {
  renderNamedLesson('invoice', response);
  expect((await screen.findByText(new RegExp(sentence))).textContent).toContain('expected');
});

test('an author who opens their own link keeps the notes that the link omits', async () => {
  const lesson = { ...LESSON, format: 1 as const, cards: [{ say: 'Talk about it.', notes: 'Wait for the last row.' }] };
  saveLesson({ key: 'mine', lesson });
  const link = linkToLesson(toReadersLesson(lesson))!;
  render(<CustomLessonPage name={undefined} query={new URLSearchParams(link.slice(link.indexOf('?')))} />);
  await screen.findByRole('heading', { name: LESSON.title });
  expect(readLessons()).toEqual([{ key: 'mine', lesson }]);
});

test('a participant follows the presenter’s lesson, unless they are in their own', () => {
  const own = { id: 'own-a', link: linkToLesson({ ...LESSON, format: 1 })! };
  followCustomLesson(own, undefined);
  expect(getLessonPosition()).toEqual({ key: 'link-wall-own-a' });
  expect(readLessons()).toHaveLength(1);
  followCustomLesson(undefined, undefined);
  expect(getLessonPosition()).toBeUndefined();
  // The presenter's next run changes the URL, which must not lose the participant's own position.
  followCustomLesson(own, { key: 'mine', card: 2 });
  expect(getLessonPosition()).toEqual({ key: 'mine', card: 2 });
});
