import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, test } from 'vitest';
import { JobCard } from '#page/features/cards/JobCard.tsx';
import LogEntryCard from '#page/features/cards/logEntry/LogEntryCard.tsx';
import { LogGrid } from '#page/features/details/LogGrid/LogGrid.tsx';
import { CanInjectFaultsContext } from '#page/features/stage/tools/toolStore.ts';
import { useSidePanel } from '#page/state/sidePanel/sidePanel.ts';
import { renderWithSession } from '../session/testSession.tsx';
import { openAt } from './traceLaws.ts';

const findKillButton = () => screen.queryByRole('button', { name: /^Kill/ });

test('a job’s card kills the worker that has the job', async () => {
  const session = await openAt('worker-dies', 5_000, []);
  renderWithSession(session, <JobCard id={1} />);
  await userEvent.click(findKillButton()!);
  expect(session.getState().scenario.script).toMatchObject([{ do: 'crash', target: 'worker-1' }]);
  await expect.poll(findKillButton).toBeNull();
});

test('it offers no kill where faults aren’t allowed', async () => {
  const session = await openAt('worker-dies', 5_000, []);
  renderWithSession(
    session,
    <CanInjectFaultsContext value={false}>
      <JobCard id={1} />
    </CanInjectFaultsContext>,
  );
  expect(screen.getByRole('list', { name: 'Spans' })).toBeVisible();
  expect(findKillButton()).toBeNull();
});

test('the log grid opens an entry by a click and by keyboard', async () => {
  renderWithSession(await openAt('figure-7', 10), <LogGrid />);
  await userEvent.click(document.querySelector('[data-row="6"][data-index="6"]')!);
  expect(useSidePanel.getState().card).toMatchObject({ kind: 'logEntry', index: 6, term: 2 });
  await userEvent.keyboard('{ArrowRight}{Enter}');
  expect(useSidePanel.getState().card).toMatchObject({ kind: 'logEntry', index: 7, term: 3 });
});

test('an entry’s card leads to the next entry, and not before the first', async () => {
  renderWithSession(await openAt('figure-7', 10), <LogEntryCard index={1} term={1} />);
  expect(screen.getByRole('button', { name: 'Previous entry' })).toBeDisabled();
  await userEvent.click(screen.getByRole('button', { name: 'Next entry' }));
  expect(useSidePanel.getState().card).toMatchObject({ kind: 'logEntry', index: 2, term: 1 });
});

test.for([
  'sandbox-retries',
  'sandbox-uneven',
  'sandbox-leader',
  'sandbox-exactly-once',
  'sandbox-stream',
  'sandbox-database',
  'sandbox-outbox',
])('a job’s card in %s opens the process that worked on it', async (preset) => {
  const session = await openAt(preset, 8_000, []);
  const { entry } = session
    .getState()
    .queryEventLog({ itemId: 1 })
    .find((row) => row.entry.kind === 'workStarted')!;
  renderWithSession(session, <JobCard id={1} />);
  await userEvent.click(
    screen.getByRole('button', { name: new RegExp(`^Open .*${entry.address.replace('-', '.')}$`) }),
  );
  expect(useSidePanel.getState().card).toMatchObject({ kind: 'process', address: entry.address });
});
