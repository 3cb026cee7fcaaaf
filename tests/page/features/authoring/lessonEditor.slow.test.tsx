import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterAll, beforeEach, expect, test } from 'vitest';
import type { RunStep } from '#engine/curriculum/step.ts';
import { loadCustomContent } from '#page/features/authoring/lessons/customSteps.ts';
import { LessonEditor } from '#page/features/authoring/lessons/LessonEditor.tsx';
import { loadSection } from '#page/features/authoring/lessons/sections.ts';
import { setLessonPosition } from '#page/state/lessonPosition.ts';
import { readLessons, saveLesson } from '#page/state/savedLessons.ts';
import { workshops } from '../../../engine/curriculum/support/workshops.ts';
import { createTestSession, renderWithSession } from '../session/testSession.tsx';

beforeEach(async () => {
  localStorage.clear();
  setLessonPosition(undefined);
});

// Other test files share this module state.
afterAll(() => setLessonPosition(undefined));

const click = (name: string | RegExp) => userEvent.click(screen.getByRole('button', { name }));
const cards = () => readLessons()[0]!.lesson.cards;
const current = () => document.querySelector('[aria-current=step]');

/** Renders a lesson of three cards, with the second one current. */
function openLesson(): void {
  saveLesson({
    key: 'mine',
    lesson: { format: 1, title: 'Mine', cards: [{ say: 'One' }, { run: { preset: 'naive' } }, { say: 'Three' }] },
  });
  setLessonPosition({ key: 'mine', card: 1 });
  renderWithSession(createTestSession('naive'), <LessonEditor />);
}

test('removing the current card leaves no card selected', async () => {
  openLesson();
  await click('Remove');
  expect(cards()).toEqual([{ say: 'One' }, { say: 'Three' }]);
  expect(current()).toBeNull();
});

test('removing a card or deleting the lesson can be undone', async () => {
  openLesson();
  await click('Remove');
  expect(document.activeElement).toBe(screen.getByRole('button', { name: 'Undo' }));
  await click('Undo');
  expect(cards()).toHaveLength(3);
  await click('Delete this lesson');
  expect(readLessons()).toEqual([]);
  await click('Bring back “Mine”');
  expect(cards()).toHaveLength(3);
  // Editing text clears the undo, which would otherwise discard the edit.
  fireEvent.change(screen.getByLabelText('The lesson’s title'), { target: { value: 'Other' } });
  expect(screen.queryByRole('button', { name: 'Undo' })).toBeNull();
});

test('a lesson that was deleted before a reload can be restored, with its versions', async () => {
  const toVersion = (title: string) => ({
    code: JSON.stringify({ format: 1, title, cards: [{ say: 'Hi' }] }),
    savedAtMs: 1,
  });
  localStorage.setItem('lockstep.lesson.gone.versions', JSON.stringify([toVersion('Last'), toVersion('Earlier')]));
  renderWithSession(createTestSession('naive'), <LessonEditor />);
  for (const name of ['Deleted lessons', 'Delete', 'Undo', 'Restore']) await click(name);
  expect(readLessons()).toMatchObject([{ key: 'gone', lesson: { title: 'Last' } }]);
  for (const name of ['Versions', 'Restore']) await click(name);
  expect(readLessons()).toMatchObject([{ key: 'gone', lesson: { title: 'Earlier' } }]);
});

test('the focus follows a moved card', async () => {
  openLesson();
  screen.getByRole('button', { name: 'Up' }).focus();
  await userEvent.keyboard('{Enter}');
  expect(cards()[0]).toEqual({ run: { preset: 'naive' } });
  // At the top, only Down remains.
  await waitFor(() => expect(document.activeElement).toBe(screen.getByRole('button', { name: 'Down' })));
});

test('new words are selected for typing, and go after the current card', async () => {
  openLesson();
  await click('Add words');
  const field = screen.getByLabelText<HTMLTextAreaElement>('What you say');
  expect(document.activeElement).toBe(field);
  await userEvent.keyboard('Two and a half');
  expect(cards().slice(2)).toEqual([{ say: 'Two and a half' }, { say: 'Three' }]);
});

test('a full lesson refuses another card, and stays as it is', async () => {
  const full = Array.from({ length: 40 }, (_, index) => ({ say: `Card ${index}` }));
  saveLesson({ key: 'mine', lesson: { format: 1, title: 'Mine', cards: full } });
  renderWithSession(createTestSession('naive'), <LessonEditor />);
  await click('Add words');
  screen.getByText(/^Nothing was added/);
  expect(cards()).toEqual(full);
});

test('someone else’s lesson is edited as a copy, and a new lesson leaves the others alone', async () => {
  const theirs = { key: 'link-1', lesson: { format: 1, title: 'Theirs', cards: [{ say: 'One' }] } } as const;
  saveLesson(theirs);
  setLessonPosition({ key: theirs.key, card: 0 });
  renderWithSession(createTestSession('naive'), <LessonEditor />);
  expect(screen.queryByRole('textbox')).toBeNull();
  await click('Edit a copy');
  fireEvent.change(screen.getByLabelText('What you say'), { target: { value: 'Mine' } });
  await click('New lesson');
  await click('Add this run');
  expect(readLessons().map(({ lesson }) => lesson.cards)).toMatchObject([
    [{ run: { preset: 'naive' } }],
    [{ say: 'Mine' }],
    theirs.lesson.cards,
  ]);
});

test('sections and words stay in the order in which they were added', async () => {
  openLesson();
  const sections = ['01-work-queues/naive', '04-consensus/partition-3-2'];
  for (const value of sections) {
    fireEvent.change(screen.getByLabelText('From a workshop'), { target: { value } });
    await click('Add it');
  }
  await click('Add words');
  expect(cards().slice(2)).toEqual([...sections, { say: 'Your words' }, { say: 'Three' }]);
});

test.each(workshops)(
  'names the steps of $lesson.id that it leaves out, and links to the run sheet',
  async ({ lesson, main }) => {
    renderWithSession(createTestSession('naive'), <LessonEditor />);
    fireEvent.change(screen.getByLabelText('From a workshop'), { target: { value: `${lesson.id}/*` } });
    await click('Add it');
    const { origins } = await loadCustomContent(readLessons()[0]!.lesson);
    const importedIds = [...origins!.keys()].map((id) => id.replace(/^\d+-/, ''));
    const omitted = main.filter(({ step }) => !importedIds.includes(step.id));
    const note = screen.getByRole('note');
    expect(note.textContent.match(/(?<=“).+?(?=”)/g)).toEqual(omitted.map(({ step }) => step.title));
    expect(within(note).getByRole('link')).toHaveAttribute('href', `#/run-sheet/${lesson.id}`);
  },
);

test('Undo can’t discard what another tab has written since', async () => {
  openLesson();
  await click('Remove');
  localStorage.setItem(
    'lockstep.lesson.mine.code',
    JSON.stringify(JSON.stringify({ format: 1, title: 'From another tab', cards: cards() })),
  );
  fireEvent(window, new StorageEvent('storage'));
  expect(screen.queryByRole('button', { name: 'Undo' })).toBeNull();
});

async function addAndEditSection(section: string, name: RegExp): Promise<void> {
  openLesson();
  fireEvent.change(screen.getByLabelText('From a workshop'), { target: { value: section } });
  await click('Add it');
  expect(cards()[2]).toBe(section);
  await userEvent.click(await screen.findByRole('button', { name }));
  await userEvent.click(await screen.findByRole('button', { name: 'Change these words' }));
}

test('editing a goal’s section yields a plain bet', async () => {
  await addAndEditSection('04-consensus/partition-3-2', /^Who leads\?.*Workshop 4$/);
  expect(cards()[2]).toMatchObject({ run: { preset: 'partition-3-2' } });
  expect(cards()[2]).not.toHaveProperty('say');
});

test('a workshop section is added with its text, which can then be edited', async () => {
  await addAndEditSection('04-consensus/split-vote', /^Equal timeouts.*Workshop 4$/);
  const { say } = (await loadSection('04-consensus/split-vote'))!.steps[0] as RunStep;
  expect(cards()[2]).toMatchObject({
    run: { preset: 'split-vote' },
    say: expect.stringContaining(say.slice(0, 12)),
  });
});
