import { act, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, expect, it, vi } from 'vitest';
import type { Json } from '#engine/simulation/kernel/types.ts';
import Game from '#page/features/game/Game.tsx';
import { setAnalysisWorkerFactory } from '#page/features/session/analysis/analysisClient.ts';
import { useRunAnalysisQuery } from '#page/features/session/analysis/useRunAnalysisQuery.ts';
import { startAgain } from '#page/features/timeline/startAgain.ts';
import RunAnalysis from '#page/features/why/analysis/RunAnalysis.tsx';
import { getLoadedPreset, loadCatalogue } from '#page/state/catalogues.ts';
import { closeRunAnalysis } from '#page/state/sidePanel/sidePanel.ts';
import { createLocalWorker } from '#runs/analysis/localWorker.ts';
import type { Session } from '#runs/playback/session.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { createTestSession, renderWithSession } from '../session/testSession.tsx';

beforeAll(() => loadCatalogue('work-queue'));

function Sheet() {
  const query = useRunAnalysisQuery();
  return query && <RunAnalysis query={query} onOpen={() => {}} />;
}

const onClose = vi.fn();

async function startRound(): Promise<Session> {
  setAnalysisWorkerFactory(() => createLocalWorker(getWorld));
  // The clock must advance, because invariants are checked as time passes.
  let clockMs = 0;
  const session = createTestSession('on-call-square-2017', {}, () => (clockMs += 20));
  renderWithSession(
    session,
    <>
      <Game onOpen={() => {}} onShare={() => {}} onClose={onClose} />
      <Sheet />
    </>,
  );
  screen.getByText('No job is lost');
  await userEvent.click(screen.getByRole('button', { name: 'Start' }));
  screen.getByText('You can act twice');
  return session;
}

/** Plays until the given time, or until the run pauses. */
function playTo(session: Session, seconds: number): void {
  while (session.getState().playing && session.getState().viewMicros < seconds * 1_000_000)
    act(() => session.getState().advance(50));
}
const setParameter = (session: Session, parameter: string, value: Json) =>
  act(() => session.getState().setParameter(parameter, value));

it('shows how much too late an action was, and marks it in its row', async () => {
  const session = await startRound();
  playTo(session, 15);
  setParameter(session, 'retryStrategy', 'exponential');
  screen.getByText('You can act once more');
  playTo(session, 60);
  expect(session.getState().viewMicros).toBeLessThan(20_000_000);
  expect(onClose).toHaveBeenCalled();
  // Backoff saves every job until 13.2 s, and a deadline is rounded down to a second.
  const sheet = await screen.findByRole('region', { name: '2 s too late' });
  expect(sheet).toHaveTextContent('You did this: Retry strategy: Exponential backoff, at 15 s.');
  expect(screen.getByText('you').closest('li')).toHaveTextContent(/Retry strategy.*Works if done within/);
  await userEvent.click(screen.getByRole('button', { name: 'Try again' }));
  expect(session.getState().scenario).toEqual(getLoadedPreset('on-call-square-2017'));
  expect(sheet).not.toBeInTheDocument();
  closeRunAnalysis();
});

it('allows only two actions, and shows how much time was left', async () => {
  const session = await startRound();
  playTo(session, 11);
  setParameter(session, 'maxReceiveCount', 20);
  setParameter(session, 'workers', 13);
  screen.getByText('Let’s see …');
  const { scenario } = session.getState();
  setParameter(session, 'workers', 14);
  expect(session.getState().scenario).toEqual(scenario);
  playTo(session, 60);
  // The limit saves every job until 15.8 s.
  await screen.findByRole('region', { name: 'Saved, 4 s before it was too late' });
  closeRunAnalysis();
});

it('counts a swipe across three links as one action', async () => {
  const session = await startRound();
  playTo(session, 5);
  act(() => session.getState().performAll([1, 2, 3].map((n) => ({ do: 'cut', from: 'broker', to: `worker-${n}` }))));
  expect(screen.getByText('You can act once more')).toBeInTheDocument();
});

it('hides the fixes when the round starts again', async () => {
  const session = await startRound();
  playTo(session, 60);
  const retry = await screen.findByRole('button', { name: 'Try again' });
  act(() => startAgain(session));
  expect(retry).not.toBeInTheDocument();
});
