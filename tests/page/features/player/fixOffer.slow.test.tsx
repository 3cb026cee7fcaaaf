import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { Invariants } from '#page/features/details/Invariants/Invariants.tsx';
import { WhyLink } from '#page/features/player/guide/verdictParts.tsx';
import { setAnalysisWorkerFactory } from '#page/features/session/analysis/analysisClient.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { useSidePanel } from '#page/state/sidePanel/sidePanel.ts';
import { createLocalWorker } from '#runs/analysis/localWorker.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { createTestSession, preset, renderWithSession } from '../session/testSession.tsx';
import { open, setUpPlayer } from './player.tsx';

beforeAll(() => Promise.all(['work-queue', 'leader-election', 'replicated-queue'].map(loadCatalogue)));
setUpPlayer();
beforeEach(() => setAnalysisWorkerFactory(() => createLocalWorker(getWorld)));

/** Presses the first *Why?*, if there is one. */
async function leadsToFixes(container: HTMLElement): Promise<boolean> {
  const [why] = within(container).queryAllByRole('button', { name: /^Why/ });
  if (why === undefined) return false;
  await userEvent.click(why);
  await waitFor(() => expect(useSidePanel.getState().why?.isLoading).toBe(false));
  return (useSidePanel.getState().why!.answer?.failures ?? []).some(({ fixes }) => fixes.length > 0);
}

it.each([
  { name: 'a failure', id: 'poison', hasFixes: true },
  { name: 'a normal failover', id: 'kill-the-coordinator-scripted', hasFixes: false },
  { name: 'a trade-off that violates a guarantee', id: 'cap-stale', hasFixes: true },
  { name: 'a fix that works', id: 'paused-zombie-fenced', hasFixes: false },
  { name: 'a failure that is shown by one event', id: 'defaults-sqs', hasFixes: true },
])('Why? at the verdict of $name leads to fixes: $hasFixes', async ({ id, hasFixes }) => {
  open(`s=${id}&t=${preset(id).untilMs}`);
  await waitFor(() => expect(document.querySelector('[data-verdict]')).not.toBeNull());
  expect(await leadsToFixes(screen.getByRole('region', { name: 'Guide' }))).toBe(hasFixes);
});

describe.each([
  { place: 'the guarantees', content: <Invariants /> },
  { place: 'a run without a written verdict', content: <WhyLink /> },
])('Why? in $place', ({ content }) => {
  it.each([
    { name: 'a healthy run', id: 'elect', hasFixes: false },
    { name: 'a poison message, which violates no guarantee', id: 'poison', hasFixes: true },
    { name: 'a lost job', id: 'naive', hasFixes: true },
  ])('leads to fixes for $name: $hasFixes', async ({ id, hasFixes }) => {
    const session = createTestSession(id);
    session.getState().seek(msToMicros(preset(id).untilMs));
    renderWithSession(session, content);
    expect(await leadsToFixes(document.body)).toBe(hasFixes);
  });
});
