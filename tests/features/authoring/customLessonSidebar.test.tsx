import { fireEvent, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { CustomLessonSidebar } from '../../../src/features/authoring/lessons/CustomLessonSidebar.tsx';
import { setLessonPosition } from '../../../src/state/lessonPosition.ts';
import { readLessons, saveLesson } from '../../../src/state/savedLessons.ts';
import { createTestSession, renderWithSession } from '../panels/testSession.tsx';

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
  renderWithSession(createTestSession('naive'), <CustomLessonSidebar onClose={() => {}} />);
}

test('removing the current card leaves no card selected', async () => {
  openLesson();
  await click('Change this card');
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

test('the focus follows a moved card', async () => {
  openLesson();
  await click('Change this card');
  screen.getByRole('button', { name: 'Up' }).focus();
  await userEvent.keyboard('{Enter}');
  expect(cards()[0]).toEqual({ run: { preset: 'naive' } });
  // At the top, only Down remains.
  await waitFor(() => expect(document.activeElement).toBe(screen.getByRole('button', { name: 'Down' })));
});

test('the text after a run interpolates its metrics, and links in user text are not rendered', async () => {
  openLesson();
  await click('Change this card');
  fireEvent.change(screen.getByLabelText('What you say after it'), {
    target: { value: 'All {itemCount} were [here](https://example.org).' },
  });
  await screen.findByText('All 20 were [here](https://example.org).');
  expect(document.querySelector('a[href^=https]')).toBeNull();
});

test('a workshop section is added with its text, which can then be edited', async () => {
  openLesson();
  fireEvent.change(screen.getByLabelText('From a workshop'), { target: { value: '04-consensus/partition-3-2' } });
  await click('Add it');
  expect(cards()[2]).toBe('04-consensus/partition-3-2');
  setLessonPosition({ key: 'mine', card: 2 });
  await screen.findByText(/^This time nobody crashes/);
  await click('Change this card');
  await userEvent.click(await screen.findByRole('button', { name: 'Change these words' }));
  expect(cards()[2]).toMatchObject({
    run: { preset: 'partition-3-2' },
    say: expect.stringMatching(/^This time nobody/),
  });
});
