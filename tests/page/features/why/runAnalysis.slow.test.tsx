import { act, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, expect, it, vi } from 'vitest';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { Invariants } from '#page/features/details/Invariants/Invariants.tsx';
import { setAnalysisWorkerFactory } from '#page/features/session/analysis/analysisClient.ts';
import { useRunAnalysisQuery } from '#page/features/session/analysis/useRunAnalysisQuery.ts';
import { CanRevealAnswersContext } from '#page/features/session/answerReveal.ts';
import { askWhy } from '#page/features/session/askWhy.ts';
import WeakSpotResults from '#page/features/why/analysis/WeakSpotResults.tsx';
import { Why } from '#page/features/why/Why.tsx';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { closeRunAnalysis, useSidePanel, useWhyQuery } from '#page/state/sidePanel/sidePanel.ts';
import { createLocalWorker } from '#runs/analysis/localWorker.ts';
import { runScenario } from '#runs/analysis/run.ts';
import type { AnalysisResponse } from '#runs/analysis/worker.ts';
import type { Session } from '#runs/playback/session.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { createTestSession, preset, renderWithSession } from '../session/testSession.tsx';

beforeAll(() => Promise.all(['work-queue', 'streams'].map(loadCatalogue)));

const QUESTION = 'Why is it violated? No job is lost';

function Sheet({ onOpen }: { readonly onOpen: (scenario: Scenario, viewMicros?: number) => void }) {
  const query = useRunAnalysisQuery();
  const why = useWhyQuery();
  return (
    <>
      {query && <WeakSpotResults query={query} onOpen={onOpen} />}
      {why && <Why query={why} place="panel" onOpen={onOpen} />}
    </>
  );
}

function renderPanels(id = 'naive') {
  setAnalysisWorkerFactory(() => createLocalWorker(getWorld));
  const session = createTestSession(id);
  const onOpen = vi.fn();
  renderWithSession(
    session,
    <>
      <Invariants />
      <Sheet onOpen={onOpen} />
    </>,
  );
  act(() => session.getState().seek(12_000_000));
  return { session, onOpen };
}

/** The fixes' buttons, once the answer is complete. */
async function findTryButtons(): Promise<HTMLElement[]> {
  await waitFor(() => expect(useSidePanel.getState().why?.isLoading).toBe(false));
  return screen.getAllByRole('button', { name: 'Try it' });
}

it('an answer keeps naming its moment while the playhead moves, and links back to it', async () => {
  const { session } = renderPanels();
  act(() => askWhy(session, { kind: 'run' }));
  act(() => session.getState().seek(3_000_000));
  await userEvent.click(within(screen.getByText(/^Asked at/)).getByRole('button'));
  expect(session.getState().viewMicros).toBe(12_000_000);
});

const runBothSides = (scenario: Scenario) =>
  (['first', 'second'] as const).map((side) => runScenario(getSideScenario(scenario, side), getWorld('work-queue')!));

it('lists a dead-letter queue for a poison message, which violates no invariant, and compares both runs', async () => {
  const { onOpen } = renderPanels('poison');
  await userEvent.click(screen.getByRole('button', { name: 'Why?' }));
  await userEvent.click(await screen.findByRole('button', { name: 'Try it', description: /dead.letter/i }));
  const [before, after] = runBothSides(onOpen.mock.lastCall![0]).map(({ measures }) => measures);
  expect(after!.retries).toBeLessThan(Number(before!.retries));
});

it('lists the fixes for a violation, and each opens a comparison with the effect that it states', async () => {
  const { onOpen } = renderPanels();
  async function askAndList() {
    await userEvent.click(screen.getByRole('button', { name: QUESTION }));
    return findTryButtons();
  }
  const { length } = await askAndList();
  for (let index = 0; index < length; index++) {
    const button = (await askAndList())[index]!;
    const card = button.parentElement!.textContent;
    await userEvent.click(button);
    const [scenario, viewMicros] = onOpen.mock.lastCall!;
    expect(viewMicros).toBe(12_000_000);
    const [before, after] = runBothSides(scenario).map(({ measures }) => Number(measures.lost));
    expect(after).toBeLessThan(before!);
    expect(card).toMatch(new RegExp(`${after || 'No'} lost jobs? \\(was ${before}\\)`));
  }

  const results = runBothSides(onOpen.mock.calls[0]![0]);
  expect(results.map(({ promises }) => promises.find(({ id }) => id === 'noJobLost')!.kept)).toEqual([false, true]);
});

it('opens a valid comparison for a run whose script has a command without a target', async () => {
  const { session, onOpen } = renderPanels('rebalance-loop');
  act(() => session.getState().seek(40_000_000));
  act(() => askWhy(session, { kind: 'run' }));
  const [first] = await findTryButtons();
  await userEvent.click(first!);
  expect(checkScenario(onOpen.mock.lastCall![0], catalogue)).toMatchObject({ ok: true });
});

it('shows no fix before the run has answered its question', async () => {
  setAnalysisWorkerFactory(() => createLocalWorker(getWorld));
  const session = createTestSession('naive');
  renderWithSession(
    session,
    <CanRevealAnswersContext value={() => false}>
      <Invariants />
      <Sheet onOpen={() => {}} />
    </CanRevealAnswersContext>,
  );
  act(() => session.getState().seek(12_000_000));
  await userEvent.click(await screen.findByRole('button', { name: QUESTION }));
  await waitFor(() => expect(useSidePanel.getState().why?.isLoading).toBe(false));
  expect(useSidePanel.getState().why!.answer!.failures![0]!.fixes).not.toEqual([]);
  expect(screen.queryByRole('button', { name: 'Try it' })).toBeNull();
});

it('shows where a single fault violates an invariant, and a click plays that run', async () => {
  setAnalysisWorkerFactory(() => createLocalWorker(getWorld));
  const session = createTestSession('exponential', { untilMs: 6_000 });
  const onOpen = vi.fn();
  renderWithSession(
    session,
    <>
      <Invariants />
      <Sheet onOpen={onOpen} />
    </>,
  );
  await userEvent.click(screen.getByRole('button', { name: 'Fault sweep' }));
  const sheet = await screen.findByRole('region', { name: 'Fault sweep' });
  await within(sheet).findByText(/^Red marks/);
  const [red] = within(sheet).getAllByRole('button', { name: /violates “No duplicate effects”$/ });
  await userEvent.click(red!);
  const [scenario, viewMicros] = onOpen.mock.lastCall!;
  expect(viewMicros).toBeGreaterThan(0);
  const { promises } = runScenario(scenario, getWorld('work-queue')!);
  expect(promises.find(({ id }) => id === 'eachJobTakesEffectOnce')!.kept).toBe(false);

  await userEvent.click(within(sheet).getByRole('radio', { name: 'Freeze' }));
  const next = screen.getByRole('region', { name: 'Fault sweep' });
  await within(next).findByText(/^Red marks/);
  expect(within(next).getByRole('radio', { name: 'Freeze' })).toBeChecked();
  closeRunAnalysis();
});

/** Runs the weak-spot search on a run that survives any single crash, then starts the multi-fault search. */
async function startMultiFaultSearch(session: Session) {
  renderWithSession(
    session,
    <>
      <Invariants />
      <Sheet onOpen={(scenario) => session.getState().open(scenario)} />
    </>,
  );
  await userEvent.click(screen.getByRole('button', { name: 'Fault sweep' }));
  await userEvent.click(await screen.findByRole('button', { name: 'Try several faults together' }));
}

it('tries several faults if a single one is harmless, and opens the shrunk failing run', async () => {
  setAnalysisWorkerFactory(() => createLocalWorker(getWorld));
  const session = createTestSession('idempotent', {
    parameters: { ...preset('idempotent').parameters, maxAttempts: 1 },
  });
  await startMultiFaultSearch(session);
  await userEvent.click(await screen.findByRole('button', { name: 'Watch the minimal repro' }));
  const { scenario } = session.getState();
  expect(scenario.watch).toMatch(/^It takes /);
  const { promises } = runScenario(scenario, getWorld('work-queue')!);
  expect(promises.some(({ kept }) => kept === false)).toBe(true);
  closeRunAnalysis();
});

it('reports how many runs were tried without a failure, and stops on request', async () => {
  let finishRun = () => {};
  setAnalysisWorkerFactory(() => {
    let emit: (message: AnalysisResponse) => void = () => {};
    return {
      post(message) {
        if (message.kind === 'fuzz') finishRun = () => emit({ kind: 'fuzzed', id: message.id, short: undefined });
        if (message.kind === 'vulnerabilities')
          emit({ kind: 'vulnerabilities', id: message.id, strips: [], isFinal: true });
      },
      listen(onMessage) {
        emit = onMessage;
      },
      stop() {},
    };
  });
  const respond = () => act(finishRun);
  await startMultiFaultSearch(createTestSession('idempotent'));
  respond();
  respond();
  await screen.findByText('2 runs tried …');
  await userEvent.click(screen.getByRole('button', { name: 'Stop' }));
  respond();
  screen.getByText(/^No guarantee was violated in 2 runs/);
  closeRunAnalysis();
});

it('cancels the search when the run changes', async () => {
  const stop = vi.fn();
  setAnalysisWorkerFactory(() => ({ post() {}, listen() {}, stop }));
  const session = createTestSession('exponential');
  renderWithSession(
    session,
    <>
      <Invariants />
      <Sheet onOpen={() => {}} />
    </>,
  );
  await userEvent.click(screen.getByRole('button', { name: 'Fault sweep' }));
  await screen.findByRole('region', { name: 'Fault sweep' });
  act(() => session.getState().perform({ do: 'crash', target: 'worker-1' }));
  await waitFor(() => expect(stop).toHaveBeenCalled());
  expect(screen.queryByRole('region', { name: 'Fault sweep' })).toBeNull();
});
