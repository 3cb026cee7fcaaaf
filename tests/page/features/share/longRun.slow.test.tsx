import { render, screen } from '@testing-library/react';
import { afterEach, beforeAll, expect, test, vi } from 'vitest';
import ShareDialog from '#page/features/share/ShareDialog.tsx';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { readDrafts } from '#page/state/drafts.ts';
import { getHistoryEntryId } from '#page/state/historyEntries.ts';
import { openLink } from '#page/state/openLink.ts';
import { startUrlSync } from '#page/state/urlSync.ts';
import { openSession } from '../../../support/librarySession.ts';

/** These compress well, so the link is short, but it unpacks to more than a link may. */
const DRAGS = Array.from({ length: 1_200 }, (_, index) => ({
  do: 'set',
  parameter: 'linkMs',
  value: 10 + (index % 2),
}));

beforeAll(() => loadCatalogue('replicated-queue'));
afterEach(() => {
  vi.useRealTimers();
  localStorage.clear();
  sessionStorage.clear();
  history.replaceState(null, '', '#');
});

function openSynced() {
  const session = openSession('sandbox-raft');
  const context = { entry: getHistoryEntryId(), displayOptions: {}, lesson: undefined };
  return { session, stop: startUrlSync(session, () => context) };
}

test('Share says that a run no longer fits into a link, and offers the file', () => {
  const session = openSession('sandbox-raft');
  session.getState().performAll(DRAGS);
  render(<ShareDialog session={session} start="link" onClose={() => {}} />);
  expect(screen.getByText(/no longer fits into a link/)).toBeInTheDocument();
  expect(screen.getByRole('button', { name: 'Download the file' })).toBeInTheDocument();
  expect(screen.queryByRole('button', { name: 'Copy link' })).toBeNull();
});

test('the address and the draft keep the last link that opens', () => {
  vi.useFakeTimers();
  const { session, stop } = openSynced();
  session.getState().perform({ do: 'crash', target: 'server-1' });
  vi.runOnlyPendingTimers();
  session.getState().performAll(DRAGS);
  stop();
  expect(session.getState().notice).toMatch(/no longer fits into a link/);
  for (const link of [location.hash, readDrafts()[0]!.link])
    expect(openLink(link)).toMatchObject({ value: { scenario: { script: [{ do: 'crash' }] } } });
});

test('visits to a playground share one draft', () => {
  for (const target of ['server-1', 'server-2']) {
    const { session, stop } = openSynced();
    session.getState().perform({ do: 'crash', target });
    stop();
  }
  expect(readDrafts().map(({ link }) => link)).toEqual([expect.stringContaining('crash:server-2')]);
});
