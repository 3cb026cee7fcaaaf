import { readFileSync } from 'node:fs';
import { act, render, screen } from '@testing-library/react';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { type BrowserStore, createBrowserStore } from '#page/features/programs/browserStore.ts';
import { Evidence } from '#page/features/programs/Evidence.tsx';
import { ProgramTools } from '#page/features/programs/ProgramTools.tsx';
import { programModules } from '#page/features/programs/programModules.ts';
import { getVerdict } from '#page/features/programs/verdict.ts';
import { SessionContext } from '#page/features/session/useSession.ts';

const raft = await programModules.get('raft')!.load();
const level = raft.levels[0]!;

beforeEach(() => {
  localStorage.clear();
  vi.stubGlobal('fetch', async () => new Response(readFileSync('node_modules/quickjs-wasi/quickjs.wasm')));
  // A phone with reduced motion.
  vi.stubGlobal('matchMedia', () => Object.assign(new EventTarget(), { matches: true }));
});

async function openPassingRun() {
  const store = createBrowserStore(raft, level.id, undefined);
  vi.spyOn(store, 'grade').mockImplementation(() => store.setResults({ [level.id]: 'passed' }));
  store.edit(level.solution);
  onTestFinished(store.start());
  await expect.poll(() => store.getState().session).toBeDefined();
  return { store, session: store.getState().session! };
}

const renderRun = (store: BrowserStore) =>
  render(
    <SessionContext value={store.getState().session}>
      <ProgramTools store={store} />
      <Evidence store={store}>{null}</Evidence>
    </SessionContext>,
  );

test('with reduced motion, a directed run that passes opens at its end', async () => {
  const { session } = await openPassingRun();
  const { pendingSeekMicros, viewMicros, scenario, playing } = session.getState();
  expect(pendingSeekMicros ?? viewMicros).toBe(msToMicros(scenario.untilMs));
  expect(playing).toBe(false);
});

test('typing after a mistake doesn’t claim that the code is running', async () => {
  const { store } = await openPassingRun();
  const getKind = () => getVerdict(raft, store.getState()).kind;
  store.replaceCode('oops((');
  await expect.poll(getKind).toBe('outdated');
  store.edit('oops(');
  store.edit(`${level.solution}\n`);
  expect(getKind()).toBe('outdated');
  store.run();
  expect(getKind()).toBe('running');
  await expect.poll(getKind).toBe('passed');
});

test('an action gets no verdict or forecast from the recording before it', async () => {
  const { store, session } = await openPassingRun();
  session.getState().seek(0);
  renderRun(store);
  const status = screen.getByRole('status');
  act(() => session.getState().perform({ do: 'crash', target: 'server-1' }));
  expect(status.dataset.status).toBe('running');
  expect(status).not.toHaveTextContent(store.getState().run!.outcome);
  await expect.poll(() => status.dataset.status).toBe('passed');
  expect(status).toHaveTextContent(store.getState().run!.outcome);
});

test('a phone has the level’s goal above the picture', async () => {
  const { store } = await openPassingRun();
  expect(renderRun(store).container).toHaveTextContent(level.goal);
});
