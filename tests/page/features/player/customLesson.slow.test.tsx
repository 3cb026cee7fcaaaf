import { act, render, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import type { CustomLesson } from '#engine/simulation/scenarios/customLesson.ts';
import PlayerPage from '#page/features/player/PlayerPage.tsx';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { getLessonPosition } from '#page/state/lessonPosition.ts';
import { readLessons, saveLesson } from '#page/state/savedLessons.ts';
import { openDetails } from './controls.ts';

const CARDS: CustomLesson['cards'] = [
  {
    run: { preset: 'naive' },
    say: 'Count the **thumbnails**.',
    after: 'All {itemCount} were [here](https://example.org).',
  },
  { say: 'Talk about it.' },
  '03-leader-election/rule',
];

/** Opens the playground in a history entry that has this position. */
function open(position: object, query = 's=naive', key = 'link-1'): void {
  saveLesson({ key, lesson: { format: 1, title: 'Invoice 17', by: 'Platform team', cards: CARDS } });
  history.replaceState({ lesson: { key, ...position } }, '', `#/play?${query}`);
  render(<PlayerPage query={new URLSearchParams(query)} />);
}

const panel = () => within(screen.getByRole('region', { name: 'Guide' }));
const press = async (name: string | RegExp) => userEvent.click(await panel().findByRole('button', { name }));

beforeAll(() => Promise.all([loadCatalogue('work-queue'), import('#page/features/player/lessonComponents.ts')]));

beforeEach(() => {
  localStorage.clear();
  // Wide enough for the panel beside the stage.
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
});

test('a reader gets the author’s text, marked as theirs, then the bet, and no editor', async () => {
  open({ card: 0 });
  await panel().findByText('thumbnails');
  panel().getByText('Platform team');
  expect(panel().queryByText(/^All 20/)).toBeNull();
  await press('Place your bet');
  expect(panel().getByRole('button', { name: 'Run it' })).toHaveAttribute('aria-disabled', 'true');
  await openDetails('Events');
  expect(screen.queryByRole('tab', { name: 'Lesson editor' })).toBeNull();
});

test('the text after a run is the verdict’s, without links, and the next words keep the run where it is', async () => {
  open({ card: 0 }, 's=naive&t=30000');
  await panel().findByText('All 20 were [here](https://example.org).');
  expect(document.querySelector('a[href*="example.org"]')).toBeNull();
  const timeline = await screen.findByRole('slider', { name: 'Moment of the run' });
  await waitFor(() => expect(timeline).toHaveValue('30000000'));
  await press('Next');
  await panel().findByText('Talk about it.');
  expect(getLessonPosition()).toEqual({ key: 'link-1', card: 1 });
  expect(timeline).toHaveValue('30000000');
});

test.each([
  { position: { card: 1, isRead: true }, place: '2 of 3' },
  { position: { card: 2, isAfterRun: true, isFinished: true }, place: '3 of 3' },
  { position: { card: 39 }, place: '3 of 3' },
])('a position of version 1.2.0 opens: $position', async ({ position, place }) => {
  open(position);
  expect(await panel().findByRole('navigation', { name: 'Steps' })).toHaveTextContent(place);
});

test('a lesson that is no longer saved leaves its run', async () => {
  open({ key: 'gone', card: 0 });
  await screen.findByText('This run’s lesson is no longer saved in this browser.');
  await panel().findByRole('button', { name: /^Run it without a bet/ });
});

test('the author opens the editor from the lesson, and the player shows each edit', async () => {
  open({ card: 1 }, 's=naive', 'mine');
  await openDetails('Lesson editor');
  await userEvent.type(await screen.findByLabelText('What you say'), ' Now.');
  await press('Back to the guide');
  await panel().findByText('Talk about it. Now.');
  expect(readLessons()[0]!.lesson.cards[1]).toEqual({ say: 'Talk about it. Now.' });
});

test('a link opens the editor', async () => {
  await act(async () => render(<PlayerPage query={new URLSearchParams('s=naive&p=editor')} />));
  await screen.findByRole('heading', { name: 'Lesson editor' });
});
