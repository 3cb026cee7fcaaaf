import { fireEvent, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { SavedRuns } from '#page/features/share/SavedRuns.tsx';
import { readDrafts, readSavedRuns, saveCopy, saveDraft } from '#page/state/drafts.ts';

beforeEach(() => localStorage.clear());
afterEach(() => vi.restoreAllMocks());

const createRun = (key: string, savedAtMs = 0) => ({ key, title: `Run ${key}`, link: '#/play?s=naive', savedAtMs });
const getSavedKeys = () => readSavedRuns().map(({ key }) => key);
const storeOldList = (...keys: string[]) =>
  localStorage.setItem('lockstep.drafts', JSON.stringify(keys.map(createRun)));

function saveDrafts(count: number): void {
  for (let n = 1; n <= count; n++) saveDraft(createRun(`${n}`, n));
}

/** Leaves room only for the keys that are already stored. */
function fillStorage(): void {
  const { setItem } = Storage.prototype;
  vi.spyOn(Storage.prototype, 'setItem').mockImplementation((key, value) => {
    if (localStorage.getItem(key) === null) throw new DOMException('full', 'QuotaExceededError');
    setItem.call(localStorage, key, value);
  });
}

function renderWithSavedRuns(count: number): void {
  saveDrafts(count);
  render(<SavedRuns title="Current run" link="#/play?s=naive" onOpen={() => {}} />);
}

const getListedTitles = () => screen.getAllByRole('link').map((link) => link.textContent);

test('lists a saved copy first, and then the last twenty drafts', async () => {
  renderWithSavedRuns(21);
  await userEvent.click(screen.getByRole('button', { name: 'Save a copy' }));
  expect(getListedTitles()).toEqual(['Current run', ...Array.from({ length: 20 }, (_, n) => `Run ${21 - n}`)]);
  expect(screen.getByRole('link', { name: 'Current run' })).toHaveAttribute('href', '#/play?s=naive');
});

test('keeps every copy until it is deleted', async () => {
  for (let n = 1; n <= 25; n++) saveCopy(createRun(`copy ${n}`));
  renderWithSavedRuns(30);
  expect(getListedTitles()).toHaveLength(25 + 20);
  await userEvent.click(screen.getByLabelText('Delete Run copy 7'));
  expect(getListedTitles()).toHaveLength(24 + 20);
  expect(getSavedKeys()).not.toContain('copy 7');
});

test.each([
  ['has room', () => {}],
  ['is full', fillStorage],
])('keeps an older release’s entries, except a playground’s draft, if the storage %s', (_, prepare) => {
  storeOldList('mjn4x2k0-9zq1c2', 'sandbox-raft');
  prepare();
  saveDrafts(21);
  expect(getSavedKeys()).toContain('mjn4x2k0-9zq1c2');
  expect(getSavedKeys()).not.toContain('sandbox-raft');
});

test('keeps and shows the copies when another tab with an older release replaces the drafts', () => {
  storeOldList('old');
  saveCopy(createRun('new', 1));
  renderWithSavedRuns(1);
  storeOldList('sandbox-raft');
  fireEvent(window, new Event('storage'));
  expect(getListedTitles()).toEqual(['Run new', 'Run old', 'Run sandbox-raft']);
});

test('keeps the entries beside a corrupt one', () => {
  localStorage.setItem('lockstep.drafts', JSON.stringify([null, createRun('old')]));
  saveDrafts(1);
  expect(getSavedKeys()).toEqual(['old', '1']);
});

test('does not list a copy that the browser refused, and says why', async () => {
  renderWithSavedRuns(1);
  fillStorage();
  await userEvent.click(screen.getByRole('button', { name: 'Save a copy' }));
  expect(screen.getByText(/not saved.*full/)).toBeVisible();
  expect(getListedTitles()).toEqual(['Run 1']);
});

test('deletes only the chosen run, from the list and from storage', async () => {
  renderWithSavedRuns(3);
  await userEvent.click(screen.getByRole('button', { name: 'Delete Run 2' }));
  expect(getListedTitles()).toEqual(['Run 3', 'Run 1']);
  expect(readDrafts().map(({ title }) => title)).toEqual(['Run 3', 'Run 1']);
});
