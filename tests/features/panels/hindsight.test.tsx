import { act, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it, vi } from 'vitest';
import { findFixes } from '../../../src/analysis/hindsight/findFixes.ts';
import { createFixViewBuilder } from '../../../src/analysis/hindsight/fixView.ts';
import { createLocalWorker } from '../../../src/analysis/localWorker.ts';
import { runScenario } from '../../../src/analysis/run.ts';
import type { AnalysisResponse } from '../../../src/analysis/worker.ts';
import { closeAsked } from '../../../src/features/panels/Hindsight/asking.ts';
import Hindsight from '../../../src/features/panels/Hindsight/Hindsight.tsx';
import { useHindsightQuery } from '../../../src/features/panels/Hindsight/hindsightStore.ts';
import { type SavedNews, searchSaved } from '../../../src/features/panels/Hindsight/search.ts';
import { workWith } from '../../../src/features/panels/labWorker.ts';
import { AnswersContext } from '../../../src/features/panels/opening.ts';
import { Promises } from '../../../src/features/panels/Promises/Promises.tsx';
import type { Session } from '../../../src/playback/session.ts';
import { getSideScenario } from '../../../src/simulation/scenarios/compare.ts';
import type { Scenario } from '../../../src/simulation/scenarios/types.ts';
import { worldOf } from '../../../src/worlds/index.ts';
import { preset, renderIn, sessionOf } from './withSession.tsx';

const QUESTION = 'What would have saved it? No job is lost';

function Sheet({ onOpen }: { readonly onOpen: (scenario: Scenario, viewMicros?: number) => void }) {
  const asked = useHindsightQuery();
  return asked && <Hindsight asked={asked} isSheet={false} onOpen={onOpen} />;
}

function show() {
  workWith(() => createLocalWorker(worldOf));
  const session = sessionOf('naive');
  const onOpen = vi.fn();
  renderIn(
    session,
    <>
      <Promises />
      <Sheet onOpen={onOpen} />
    </>,
  );
  act(() => session.getState().seek(12_000_000));
  return { session, onOpen };
}

it('lists what would have saved a broken run, and each row opens it beside one that keeps the promise', async () => {
  const { session, onOpen } = show();
  await userEvent.click(screen.getByRole('button', { name: QUESTION }));
  const sheet = await screen.findByRole('region', { name: 'What would have saved it?' });
  await within(sheet).findByText(/^Each of these alone keeps/);
  const rows = within(sheet).getAllByRole('button', { name: /until|from the start/ });
  expect(rows.length).toBeGreaterThan(0);
  for (const row of rows) {
    await userEvent.click(row);
    const [scenario, viewMicros] = onOpen.mock.lastCall!;
    expect(viewMicros).toBe(12_000_000);
    const [before, after] = (['first', 'second'] as const).map((side) => {
      const { promises } = runScenario(getSideScenario(scenario, side), worldOf('work-queue')!);
      return promises.find(({ id }) => id === 'noJobLost')!.kept;
    });
    expect([before, after], row.textContent!).toEqual([false, true]);
  }

  // Where a band fades, a press shows how much is still saved.
  for (const late of await within(sheet).findAllByRole('button', { name: /Lost: \d+ → \d+, if done at/ })) {
    await userEvent.click(late);
    const [scenario, viewMicros] = onOpen.mock.lastCall!;
    expect(viewMicros).toBe(session.getState().untilMicros);
    const [before, after] = (['first', 'second'] as const).map(
      (side) => runScenario(getSideScenario(scenario, side), worldOf('work-queue')!).measures.lost,
    );
    expect(late).toHaveAccessibleName(expect.stringContaining(`Lost: ${before} → ${after}, if done at`));
  }

  // In another run it is no answer; back in this one it is.
  const here = session.getState().scenario;
  act(() => session.getState().open(sessionOf('exponential').getState().scenario));
  expect(screen.queryByRole('region', { name: 'What would have saved it?' })).toBeNull();
  act(() => session.getState().open(here));
  await userEvent.click(
    within(screen.getByRole('region', { name: 'What would have saved it?' })).getByRole('button', { name: 'Close' }),
  );
  expect(screen.queryByRole('region', { name: 'What would have saved it?' })).toBeNull();
});

it('is not asked before the run has shown what it asks', async () => {
  const session = sessionOf('naive');
  renderIn(
    session,
    <AnswersContext value={() => false}>
      <Promises />
    </AnswersContext>,
  );
  act(() => session.getState().seek(12_000_000));
  await waitFor(() => screen.getByRole('button', { name: 'Why is it broken? No job is lost' }));
  expect(screen.queryByRole('button', { name: QUESTION })).toBeNull();
  closeAsked();
});

it('shows where one fault breaks a run that kept its promises, and a press on that moment plays it', async () => {
  workWith(() => createLocalWorker(worldOf));
  const session = sessionOf('exponential', { untilMs: 6_000 });
  const onOpen = vi.fn();
  renderIn(
    session,
    <>
      <Promises />
      <Sheet onOpen={onOpen} />
    </>,
  );
  await userEvent.click(screen.getByRole('button', { name: 'Where is it weak?' }));
  const sheet = await screen.findByRole('region', { name: 'Where is it weak?' });
  await within(sheet).findByText(/^In a red moment/);
  const [red] = within(sheet).getAllByRole('button', { name: /breaks “Each job takes effect once”$/ });
  await userEvent.click(red!);
  const [scenario, viewMicros] = onOpen.mock.lastCall!;
  expect(viewMicros).toBeGreaterThan(0);
  const { promises } = runScenario(scenario, worldOf('work-queue')!);
  expect(promises.find(({ id }) => id === 'eachJobTakesEffectOnce')!.kept).toBe(false);

  await userEvent.click(within(sheet).getByRole('radio', { name: 'Pause' }));
  const next = screen.getByRole('region', { name: 'Where is it weak?' });
  await within(next).findByText(/^In a red moment/);
  expect(within(next).getByRole('radio', { name: 'Pause' })).toBeChecked();
  closeAsked();
});

/** Asks where a run is weak in which no crash does any harm. */
async function askWhereNothingIsRed(session: Session) {
  renderIn(
    session,
    <>
      <Promises />
      <Sheet onOpen={(scenario) => session.getState().open(scenario)} />
    </>,
  );
  await userEvent.click(screen.getByRole('button', { name: 'Where is it weak?' }));
  await userEvent.click(await screen.findByRole('button', { name: 'Try several faults at once' }));
}

it('tries several faults where a single one does no harm, and opens the short run that breaks a promise', async () => {
  workWith(() => createLocalWorker(worldOf));
  const session = sessionOf('idempotent', { parameters: { ...preset('idempotent').parameters, maxAttempts: 1 } });
  await askWhereNothingIsRed(session);
  await userEvent.click(await screen.findByRole('button', { name: 'Watch the short run' }));
  const { scenario } = session.getState();
  expect(scenario.watch).toMatch(/^It takes /);
  const { promises } = runScenario(scenario, worldOf('work-queue')!);
  expect(promises.some(({ kept }) => kept === false)).toBe(true);
  closeAsked();
});

it('says what was tried where several faults did no harm, and stops when told to', async () => {
  let hear: (message: AnalysisResponse) => void = () => {};
  let id = 0;
  workWith(() => ({
    post(message) {
      if (message.kind === 'attack') id = message.id;
      if (message.kind === 'weak') hear({ kind: 'weak', id: message.id, strips: [], isWhole: true });
    },
    listen(onMessage) {
      hear = onMessage;
    },
    stop() {},
  }));
  const answer = () => act(() => hear({ kind: 'attacked', id, short: undefined }));
  await askWhereNothingIsRed(sessionOf('idempotent'));
  answer();
  answer();
  await screen.findByText('2 runs tried …');
  await userEvent.click(screen.getByRole('button', { name: 'Stop' }));
  answer();
  screen.getByText(/^Nothing broke in 2 runs/);
  closeAsked();
});

it('finds the same rows, in the same order, with four workers as with one', async () => {
  let made = 0;
  workWith(() => {
    made++;
    return createLocalWorker(worldOf);
  });
  const cores = vi.spyOn(navigator, 'hardwareConcurrency', 'get').mockReturnValue(8);
  const scenario = preset('paused-zombie');
  const world = worldOf(scenario.world)!;
  const { rows, workers } = await new Promise<SavedNews & { workers: number }>((resolve, reject) => {
    const onNews = (news: SavedNews) => news.isOver && resolve({ ...news, workers: made });
    searchSaved(scenario, world, 'noStaleWriteAccepted', onNews, reject);
  });
  cores.mockRestore();
  expect(workers).toBe(4);
  const alone = [...findFixes(scenario, world, 'noStaleWriteAccepted')];
  expect(alone.length).toBeGreaterThan(2);
  expect(rows).toEqual(alone.map(createFixViewBuilder(scenario, world)));
});

it('ends the search when the run is changed', async () => {
  const stop = vi.fn();
  workWith(() => ({ post() {}, listen() {}, stop }));
  const session = sessionOf('exponential');
  renderIn(
    session,
    <>
      <Promises />
      <Sheet onOpen={() => {}} />
    </>,
  );
  await userEvent.click(screen.getByRole('button', { name: 'Where is it weak?' }));
  await screen.findByRole('region', { name: 'Where is it weak?' });
  act(() => session.getState().perform({ do: 'crash', target: 'worker-1' }));
  await vi.waitFor(() => expect(stop).toHaveBeenCalled());
  expect(screen.queryByRole('region', { name: 'Where is it weak?' })).toBeNull();
});
