import { fireEvent, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { OwnColumn } from '../../../src/features/authoring/lessons/OwnColumn.tsx';
import { keepLesson, readLessons } from '../../../src/state/kept.ts';
import { setLessonPosition } from '../../../src/state/lessonPosition.ts';
import { renderIn, sessionOf } from '../panels/withSession.tsx';

beforeEach(async () => {
  localStorage.clear();
  setLessonPosition(undefined);
});

// Other files share this page.
afterAll(() => setLessonPosition(undefined));

const press = (name: string | RegExp) => userEvent.click(screen.getByRole('button', { name }));
const cards = () => readLessons()[0]!.lesson.cards;
const current = () => document.querySelector('[aria-current=step]');

/** A lesson of three cards; the second one stands on the stage. */
function openLesson(): void {
  keepLesson({
    key: 'mine',
    lesson: { format: 1, title: 'Mine', cards: [{ say: 'One' }, { run: { preset: 'naive' } }, { say: 'Three' }] },
  });
  setLessonPosition({ key: 'mine', card: 1 });
  renderIn(sessionOf('naive'), <OwnColumn onClose={() => {}} />);
}

test('when a card is removed, no other one takes its place on the stage', async () => {
  openLesson();
  await press('Change this card');
  await press('Remove');
  expect(cards()).toEqual([{ say: 'One' }, { say: 'Three' }]);
  expect(current()).toBeNull();
});

test('what was removed comes back, also the whole lesson', async () => {
  openLesson();
  await press('Remove');
  expect(document.activeElement).toBe(screen.getByRole('button', { name: 'Undo' }));
  await press('Undo');
  expect(cards()).toHaveLength(3);
  await press('Delete this lesson');
  expect(readLessons()).toEqual([]);
  await press('Bring back “Mine”');
  expect(cards()).toHaveLength(3);
  // What somebody writes is never undone with the cards.
  fireEvent.change(screen.getByLabelText('The lesson’s title'), { target: { value: 'Other' } });
  expect(screen.queryByRole('button', { name: 'Undo' })).toBeNull();
});

test('the keys stay with a card that moves', async () => {
  openLesson();
  await press('Change this card');
  screen.getByRole('button', { name: 'Up' }).focus();
  await userEvent.keyboard('{Enter}');
  expect(cards()[0]).toEqual({ run: { preset: 'naive' } });
  // At the top there is only one way.
  await waitFor(() => expect(document.activeElement).toBe(screen.getByRole('button', { name: 'Down' })));
});

test('what comes after a run speaks of its numbers, and a link in somebody’s words is text', async () => {
  openLesson();
  await press('Change this card');
  fireEvent.change(screen.getByLabelText('What you say after it'), {
    target: { value: 'All {itemCount} were [here](https://example.org).' },
  });
  await screen.findByText('All 20 were [here](https://example.org).');
  expect(document.querySelector('a[href^=https]')).toBeNull();
});

test('a piece of a workshop brings its words, and they can be written anew', async () => {
  openLesson();
  fireEvent.change(screen.getByLabelText('From a workshop'), { target: { value: '04-consensus/partition-3-2' } });
  await press('Add it');
  expect(cards()[2]).toBe('04-consensus/partition-3-2');
  setLessonPosition({ key: 'mine', card: 2 });
  await screen.findByText(/^This time nobody crashes/);
  await press('Change this card');
  await userEvent.click(await screen.findByRole('button', { name: 'Change these words' }));
  expect(cards()[2]).toMatchObject({
    run: { preset: 'partition-3-2' },
    say: expect.stringMatching(/^This time nobody/),
  });
});
