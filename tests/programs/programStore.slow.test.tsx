import { readFileSync } from 'node:fs';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { type BrowserStore, createBrowserStore } from '#page/features/programs/browserStore.ts';
import { readOwnFaults } from '#page/features/programs/ownFaults.ts';
import { programModules } from '#page/features/programs/programModules.ts';
import { keepRunForReload } from '#page/features/programs/reloadedRun.ts';
import { getLoadedWorld } from '#page/state/catalogues.ts';
import { readProgramLink } from '#page/state/programLink.ts';
import { readPassedLevels } from '#page/state/programProgress.ts';
import { parseRoute } from '#page/state/route.ts';

const worker = await programModules.get('worker')!.load();
const raft = await programModules.get('raft')!.load();
const [first, second] = worker.levels;

beforeEach(() => {
  localStorage.clear();
  vi.stubGlobal('fetch', async () => new Response(readFileSync('node_modules/quickjs-wasi/quickjs.wasm')));
});

function start(href?: string, program = worker): BrowserStore {
  const link =
    href === undefined ? undefined : readProgramLink(getLoadedWorld(program.world)!, program, parseRoute(href).query);
  const store = createBrowserStore(program, null, link?.ok ? link.value : undefined);
  onTestFinished(store.start());
  return store;
}

async function waitForSession(store: BrowserStore) {
  await expect.poll(() => store.getState().session).toBeDefined();
  return store.getState().session!;
}

function getLinks(store: BrowserStore) {
  const links = store.createLinks();
  if (!links.ok) throw new Error(links.problem.sentence);
  return links.value;
}

test('a typo keeps the passed levels, and is shared without the earlier code’s tape', async () => {
  const store = start();
  store.replaceCode(first!.solution);
  await expect.poll(() => store.getState().passedLevels).toEqual([first!.id]);
  store.replaceCode('export async function worker( {');
  await expect.poll(() => store.getState().mistake).toBeDefined();
  expect(store.getState().passedLevels).toEqual([first!.id]);
  expect(readPassedLevels(worker.id)).toEqual([first!.id]);
  expect(getLinks(store).full).not.toContain('tape=');
});

test.each(['full', 'short'] as const)('the %s link runs its code only when asked, and stores nothing', async (kind) => {
  const sender = start();
  await waitForSession(sender);
  const store = start(getLinks(sender)[kind]);
  if (kind === 'full') await waitForSession(store);
  store.selectLevel(second!);
  expect(store.getState().ranCode).toBeUndefined();
  store.run();
  await waitForSession(store);
  expect(store.getState().run!.calls).toEqual(sender.getState().run!.calls);
  expect(localStorage.length).toBe(0);
});

test('a restart waits for the new tape, even one that is too long for a link', async () => {
  const polling = 'export async function worker() { while (true) await sleep(30); }';
  localStorage.setItem('lockstep.build.worker.code', JSON.stringify(polling));
  const store = start();
  const session = await waitForSession(store);
  const getStatus = () => session.history().frontier.view.process('worker-1')!.status;
  const waitForTape = () =>
    expect.poll(() => store.getState().run!.scenario.script).toEqual(session.getState().scenario.script);
  expect(store.getState().run!.scenario.rule!.decisions.length).toBeGreaterThan(5_000);
  session.getState().pause();
  session.getState().seek(1_000);
  session.getState().perform({ do: 'crash', target: 'worker-1' });
  await waitForTape();
  session.getState().perform({ do: 'restart', target: 'worker-1' });
  expect(getStatus()).toBe('crashed');
  await waitForTape();
  expect(getStatus()).toBe('up');
  expect(getLinks(store).full).not.toContain('tape=');
});

test('a reload keeps the user’s faults and the playhead, and Undo still takes them back', async () => {
  const before = start();
  onTestFinished(keepRunForReload(before));
  const session = await waitForSession(before);
  const { script } = session.getState().scenario;
  session.getState().pause();
  session.getState().seek(1_000);
  session.getState().perform({ do: 'crash', target: 'worker-1' });
  window.dispatchEvent(new Event('pagehide'));

  const after = start();
  const reloaded = await waitForSession(after);
  await expect.poll(() => reloaded.getState().viewMicros).toBe(1_001);
  expect(reloaded.getState().marks.filter(({ own }) => own)).toMatchObject([{ command: { target: 'worker-1' } }]);
  reloaded.getState().undo();
  await expect.poll(() => after.getState().run!.scenario.script).toEqual(script);
});

test('a reload tells the user’s kill from the faults of a level’s director', async () => {
  const before = start(undefined, raft);
  before.cancelGrading();
  onTestFinished(keepRunForReload(before));
  const session = await waitForSession(before);
  const { script, untilMs } = session.getState().scenario;
  session.getState().pause();
  before.setState({ isHarmShown: true });
  expect(readOwnFaults(raft, raft.levels[0]!)).toBeUndefined();
  session.getState().seek(1_000);
  session.getState().perform({ do: 'crash', target: 'server-1' });
  await expect.poll(() => before.getState().run!.scenario.script).toHaveLength(script.length + 1);
  expect(before.getState().run!.scenario.untilMs).toBeGreaterThan(untilMs);
  window.dispatchEvent(new Event('pagehide'));

  const after = start(undefined, raft);
  const reloaded = await waitForSession(after);
  expect(reloaded.getState().marks.filter(({ own }) => own)).toMatchObject([{ atMicros: 1_001 }]);
  reloaded.getState().undo();
  await expect.poll(() => after.getState().run!.scenario.script).toEqual(script);
});

test('a directed run’s short link repeats it, but changed code is directed afresh', async () => {
  const sender = start(undefined, raft);
  await waitForSession(sender);
  const same = start(getLinks(sender).short, raft);
  same.run();
  await waitForSession(same);
  expect(same.getState().run!.calls).toEqual(sender.getState().run!.calls);

  const changed = start(getLinks(sender).short, raft);
  changed.replaceCode(raft.levels[0]!.solution);
  await waitForSession(changed);
  sender.edit(raft.levels[0]!.solution);
  expect(start(getLinks(sender).short, raft).getState().link!.scenario.script).toEqual([]);
  sender.run();
  await expect.poll(() => sender.getState().run!.scenario).toEqual(changed.getState().run!.scenario);
});
