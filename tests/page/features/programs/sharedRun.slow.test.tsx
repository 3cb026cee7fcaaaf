import { readFileSync } from 'node:fs';
import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { type BrowserStore, createBrowserStore } from '#page/features/programs/browserStore.ts';
import { Evidence } from '#page/features/programs/Evidence.tsx';
import { programModules } from '#page/features/programs/programModules.ts';
import { ShareButton } from '#page/features/programs/ShareButton.tsx';
import { SessionContext } from '#page/features/session/useSession.ts';
import { getLoadedWorld } from '#page/state/catalogues.ts';
import { type OpenedProgramLink, readProgramLink } from '#page/state/programLink.ts';
import { splitFragment } from '#page/state/route.ts';
import type { Program } from '#worlds/common/programs/program.ts';

beforeEach(() => {
  localStorage.clear();
  vi.stubGlobal('fetch', async () => new Response(readFileSync('node_modules/quickjs-wasi/quickjs.wasm')));
});

/** Grading all seeds is slow, and has its own tests. */
function createPassingStore(program: Program, link?: OpenedProgramLink): BrowserStore {
  const level = program.levels[0]!;
  const store = createBrowserStore(program, level.id, link);
  vi.spyOn(store, 'grade').mockImplementation(() => store.setResults({ [level.id]: 'passed' }));
  if (link === undefined) store.edit(level.solution);
  return store;
}

async function waitForRun(store: BrowserStore, before?: unknown): Promise<void> {
  await expect.poll(() => store.getState().run).not.toBe(before);
  const session = store.getState().session!;
  session.getState().pause();
  while (session.getState().pendingSeekMicros !== undefined) session.getState().advance(100);
}

function readEvidence(store: BrowserStore): string {
  const { container } = render(
    <SessionContext value={store.getState().session}>
      <Evidence store={store}>{null}</Evidence>
    </SessionContext>,
  );
  const text = container.textContent;
  cleanup();
  return text;
}

test.each([
  { id: 'coordinator', targets: ['coordinator-1', 'coordinator-2', 'coordinator-3'] },
  { id: 'raft', targets: ['server-1'] },
])('the receiver of a $id with its sender’s faults sees that the run isn’t graded', async ({ id, targets }) => {
  const program = await programModules.get(id)!.load();
  const sender = createPassingStore(program);
  onTestFinished(sender.start());
  await waitForRun(sender);
  const { run, session } = sender.getState();
  session!.getState().performAll(targets.map((target) => ({ do: 'crash', target })));
  await waitForRun(sender, run);
  const sent = readEvidence(sender);
  expect(sent).toContain('Not graded');

  const links = sender.createLinks();
  if (!links.ok) throw new Error(links.problem.sentence);
  for (const link of [links.value.full, links.value.short]) {
    const opened = readProgramLink(getLoadedWorld(program.world)!, program, splitFragment(link).query);
    if (!opened.ok) throw new Error(opened.problem.sentence);
    const receiver = createPassingStore(program, opened.value);
    onTestFinished(receiver.start());
    if (opened.value.scenario.rule !== undefined) {
      await waitForRun(receiver);
      expect(readEvidence(receiver)).toContain('Not graded');
    }
    const recording = receiver.getState().run;
    receiver.run();
    await waitForRun(receiver, recording);
    expect(readEvidence(receiver)).toBe(sent);
  }
});

test('an open Share dialog gains the recording when the first run arrives', async () => {
  const store = createPassingStore(await programModules.get('worker')!.load());
  render(<ShareButton store={store} />);
  fireEvent.click(screen.getByRole('button', { name: 'Share' }));
  expect(screen.queryByLabelText(/includes a recording/)).toBeNull();
  onTestFinished(store.start());
  expect((await screen.findByLabelText<HTMLInputElement>(/includes a recording/)).value).toContain('&tape=');
});
