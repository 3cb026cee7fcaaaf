// Unlike jsdom's, it can be read.
import { File } from 'node:buffer';
import { act, cleanup, render, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import type { CustomCard, CustomLesson } from '#engine/simulation/scenarios/customLesson.ts';
import CustomLessonPage from '#page/features/authoring/lessons/CustomLessonPage.tsx';
import { openCard } from '#page/features/authoring/lessons/customCards.ts';
import PlayerPage from '#page/features/player/PlayerPage.tsx';
import { importWork } from '#page/features/work/storedWork.ts';
import { getLoadedPreset, loadCatalogue } from '#page/state/catalogues.ts';
import { setLessonState } from '#page/state/lessonPosition.ts';
import { readLessons, saveLesson } from '#page/state/savedLessons.ts';
import * as files from '#page/state/saveFile.ts';
import * as sessions from '#runs/playback/session.ts';
import { openDetails } from './controls.ts';

const ANSWERS = [{ text: 'תור SQS ריק', right: true }, { text: 'base*2^n*jitter' }] as const;
const QUESTION = 'מה יקרה עם SQS היום?';

const panel = () => within(screen.getByRole('region', { name: 'Guide' }));
const press = async (name: string | RegExp) => userEvent.click(await screen.findByRole('button', { name }));
const getRuns = () => readLessons()[0]!.lesson.cards.map((card) => (card as CustomCard).run);

/** Opens the first step in the player, and returns its session. */
async function play(key: string, fields: Pick<CustomLesson, 'cards' | 'lang'>, isInLesson = true) {
  const createSession = vi.spyOn(sessions, 'createSession');
  const lesson: CustomLesson = { format: 1, title: 'שיעור על SQS', ...fields };
  saveLesson({ key, lesson });
  await openCard(lesson, { key, card: 0 });
  if (!isInLesson) setLessonState({});
  render(<PlayerPage query={new URLSearchParams(location.hash.split('?')[1])} />);
  await screen.findByRole(
    ...((isInLesson ? ['navigation', { name: 'Steps' }] : ['region', { name: 'Guide' }]) as ['region', object]),
  );
  return createSession.mock.results[0]!.value as sessions.Session;
}

beforeAll(() => Promise.all([loadCatalogue('work-queue'), import('#page/features/player/lessonComponents.ts')]));

beforeEach(() => {
  localStorage.clear();
  vi.stubGlobal('matchMedia', (query: string) => ({
    matches: query.includes('min-width'),
    addEventListener: () => {},
    removeEventListener: () => {},
  }));
});
afterEach(() => {
  history.replaceState(null, '', location.pathname);
  localStorage.clear();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

const TWO_RUNS = [{ run: { preset: 'naive' } }, { run: { preset: 'poison' } }];

test('text that is written to a step’s run is saved, unless it is invalid', async () => {
  const session = await play('mine', { cards: TWO_RUNS });
  act(() => session.getState().write({ question: QUESTION, answers: ANSWERS }));
  expect(getRuns()).toMatchObject([{ preset: 'naive', question: QUESTION, answers: ANSWERS }, { preset: 'poison' }]);
  act(() => session.getState().write({ title: '' }));
  expect(getRuns()[0]).not.toHaveProperty('title');
});

test('text changes neither someone else’s lesson, nor a step whose run isn’t open', async () => {
  let session = await play('link-1', { cards: TWO_RUNS });
  act(() => session.getState().write({ title: 'Mine' }));
  cleanup();
  vi.restoreAllMocks();
  session = await play('mine', { cards: TWO_RUNS });
  act(() => session.getState().open(getLoadedPreset('worker-dies')!));
  act(() => session.getState().write({ title: 'Mine' }));
  expect(readLessons().map(({ lesson }) => lesson.cards)).toEqual([TWO_RUNS, TWO_RUNS]);
});

test('a change to a step’s run can still be saved after another step was selected', async () => {
  const session = await play('mine', { cards: TWO_RUNS });
  await openDetails('Lesson editor');
  act(() => void session.getState().perform({ do: 'crash', target: 'worker-1' }));
  await press(new RegExp(`^${getLoadedPreset('poison')!.title}`));
  await waitFor(() => expect(session.getState().scenario.preset).toBe('poison'));
  act(() => session.getState().write({ title: 'Another step' }));
  await press('Save it in that step');
  const script = expect.arrayContaining([expect.objectContaining({ do: 'crash', target: 'worker-1' })]);
  expect(getRuns()).toMatchObject([{ script }, { preset: 'poison' }]);
  expect(screen.queryByRole('button', { name: 'Save it in that step' })).toBeNull();
});

test('only the author’s texts have the lesson’s language, and each finds its own direction', async () => {
  const run = { preset: 'naive', question: QUESTION, answers: ANSWERS };
  await play('link-1', { lang: 'he', cards: [{ run, say: 'שלום SQS עולם' }] });
  const expectHebrew = async (text: string) =>
    expect(await screen.findByText(text)).toSatisfy((element: Element) => element.matches('[dir=auto][lang=he]'));
  for (const text of ['שיעור על SQS', 'שלום SQS עולם']) await expectHebrew(text);
  expect(panel().getByText(getLoadedPreset('naive')!.title).closest('[lang=he]')).toBeNull();
  await press('Place your bet');
  for (const text of [QUESTION, ANSWERS[0].text]) await expectHebrew(text);
});

test('a released lesson whose language is no language tag still has its runs', async () => {
  await play('link-1', { lang: 'Hebrew', cards: TWO_RUNS });
  await panel().findByText(getLoadedPreset('naive')!.question!);
});

test.each([
  ['link-site-our lesson', { answers: ANSWERS }],
  ['mine', { question: QUESTION, answers: ANSWERS }],
])('the take-home of %s brings the lesson, the bet and the place to another browser', async (key, texts) => {
  const saveFile = vi.spyOn(files, 'saveFile').mockImplementation(() => {});
  await play(key, { lang: 'he', cards: [{ run: { preset: 'naive', ...texts } }, { say: 'Talk about it.' }] });
  await press(ANSWERS[0].text);
  expect(localStorage.getItem('lockstep.bet.naive')).toBeNull();
  await press(/^Steps/);
  await userEvent.click(await screen.findByRole('menuitem', { name: 'Skip this step' }));
  await press('Save my take-home');
  await userEvent.click(await within(await screen.findByRole('dialog')).findByRole('button', { name: /^Save my/ }));
  const stack = screen.queryByRole('button', { name: /^Something else/ });
  if (stack) await userEvent.click(stack);
  const html = saveFile.mock.calls[0]![1] as string;
  const page = new DOMParser().parseFromString(html, 'text/html');
  const question = 'question' in texts ? QUESTION : getLoadedPreset('naive')!.question;
  const authored = [...page.querySelectorAll('[dir=auto][lang=he]')].map(({ textContent }) => textContent);
  expect(authored).toEqual(['שיעור על SQS', 'Talk about it.', question, ANSWERS[0].text]);
  expect(page.body.textContent).not.toContain('Where you were wrong');

  cleanup();
  localStorage.clear();
  expect(await importWork(new File([html], 'take-home.html'))).toHaveProperty('value.added.bet', 1);
  render(<CustomLessonPage name={undefined} query={new URLSearchParams({ kept: key })} />);
  await screen.findByRole('button', { name: 'Continue at step 2' });
});

test('an author’s run doesn’t lead on to our library or workshop', async () => {
  const run = { preset: 'naive', question: QUESTION, answers: ANSWERS };
  const session = await play('link-1', { cards: [{ run }] }, false);
  await press(ANSWERS[0].text);
  act(() => session.getState().seek(session.getState().untilMicros));
  await press('Take over from here');
  expect(session.getState().isPlayground).toBe(true);
});
