import { render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeEach, expect, test } from 'vitest';
import { SavedRuns } from '../../../src/features/share/SavedRuns.tsx';
import { readDrafts, saveDraft } from '../../../src/state/drafts.ts';

beforeEach(() => localStorage.clear());

function renderWithSavedRuns(count: number): void {
  for (let n = 1; n <= count; n++) saveDraft({ key: `${n}`, title: `Run ${n}`, link: `#/play?r=${n}`, savedAtMs: n });
  render(<SavedRuns title="Current run" link="#/play?s=naive" onOpen={() => {}} />);
}

const getListedTitles = () => screen.getAllByRole('link').map((link) => link.textContent);

test('lists a saved copy first, and drops the oldest of more than twenty', async () => {
  renderWithSavedRuns(20);
  await userEvent.click(screen.getByRole('button', { name: 'Save a copy' }));
  expect(getListedTitles()).toEqual(['Current run', ...Array.from({ length: 19 }, (_, n) => `Run ${20 - n}`)]);
  expect(screen.getByRole('link', { name: 'Current run' })).toHaveAttribute('href', '#/play?s=naive');
});

test('deletes only the chosen run, from the list and from storage', async () => {
  renderWithSavedRuns(3);
  await userEvent.click(screen.getByRole('button', { name: 'Delete Run 2' }));
  expect(getListedTitles()).toEqual(['Run 3', 'Run 1']);
  expect(readDrafts().map(({ title }) => title)).toEqual(['Run 3', 'Run 1']);
});
