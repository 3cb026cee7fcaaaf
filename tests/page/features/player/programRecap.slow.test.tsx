import { readFileSync } from 'node:fs';
import { waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { createBrowserStore } from '#page/features/programs/browserStore.ts';
import { readOwnFaults } from '#page/features/programs/ownFaults.ts';
import { programModules } from '#page/features/programs/programModules.ts';
import { getHarm } from '#page/features/programs/programStore.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { open, panel, press, setUpPlayer } from './player.tsx';

const program = await programModules.get('worker')!.load();
const { solution } = program.levels[0]!;
const RECAP = 'lesson=01-work-queues&step=recap';

beforeAll(() => loadCatalogue('work-queue'));
setUpPlayer();
beforeEach(() => {
  vi.stubGlobal('fetch', async () => new Response(readFileSync('node_modules/quickjs-wasi/quickjs.wasm')));
});

const store = (key: string, value: unknown) => localStorage.setItem(`lockstep.${key}`, JSON.stringify(value));

async function openGraded() {
  open(RECAP);
  const report = await panel().findByRole('region', { name: 'Your worker' });
  await waitFor(() => expect(report).toHaveTextContent(/It passes \d of 5 levels/));
  return within(report);
}

it('grades the current draft, whatever has passed before, and copies it with the recipes and the rules', async () => {
  userEvent.setup();
  document.documentElement.dataset.site = 'https://example.org/';
  onTestFinished(() => void delete document.documentElement.dataset.site);
  store('stack', 'aws');
  store('build.worker.code', program.starter);
  store('build.worker.passed', ['failures', 'poison']);
  store('rule.on-result', { code: '// My rule' });
  const report = await openGraded();
  expect(report.getByRole('link', { name: 'Failures' })).toHaveAttribute('href', '#/build/worker?level=failures');
  await press('Copy as Markdown');
  const markdown = await navigator.clipboard.readText();
  expect(markdown).toContain(program.starter.trimEnd());
  expect(markdown).toMatch(/^- \[Failures\]\(<http.*#\/build\/worker\?level=failures&r=1&.*&d=.*>\) — [Jj]ob \d/m);
  expect(markdown).toMatch(/## The fixes, for \.NET on AWS.*## Your worker.*## Your rules.*\/\/ My rule/s);
});

/** An outage that never ends leaves the jobs in the queue. */
async function startOutage() {
  store('build.worker.code', solution);
  const editor = createBrowserStore(program, null, undefined);
  const stop = editor.start();
  await expect.poll(() => editor.getState().session).toBeDefined();
  const session = editor.getState().session!.getState();
  session.pause();
  session.perform({ do: 'outage' });
  await expect.poll(() => getHarm(editor.getState().run)).toBeDefined();
  return { editor, session, stop };
}

it('doesn’t count a harm that the user’s next action has prevented', async () => {
  const { editor, session, stop } = await startOutage();
  session.perform({ do: 'recover' });
  await expect.poll(() => getHarm(editor.getState().run)).toBeUndefined();
  stop();
  expect(readOwnFaults(program, program.levels[0]!)).toBeUndefined();
});

it('keeps the faults as soon as their harm is shown', async () => {
  const { editor, session, stop } = await startOutage();
  onTestFinished(stop);
  session.seek(getHarm(editor.getState().run)!.atMicros);
  while (editor.getState().session!.getState().pendingSeekMicros !== undefined) session.advance(100);
  expect(readOwnFaults(program, program.levels[0]!)?.script).toContainEqual(expect.objectContaining({ do: 'outage' }));
});

it('tries the faults that broke the code again, also after an edit', async () => {
  const { editor, stop } = await startOutage();
  editor.edit(`${solution}// A comment`);
  stop();

  const link = (await openGraded()).getByRole('link', { name: 'Failures, with your own faults' });
  expect(link.parentElement).toHaveTextContent(getHarm(editor.getState().run)!.sentence);
  expect(link.getAttribute('href')).toContain('&tape=');
});

it('shows no draft and no rule on a projector', async () => {
  store('build.worker.code', '// Private draft');
  store('rule.on-result', { code: '// Private rule' });
  document.documentElement.dataset.theme = 'projector';
  onTestFinished(() => void delete document.documentElement.dataset.theme);
  open(RECAP);
  await panel().findByText(/own device.*your worker/);
  expect(document.body).not.toHaveTextContent(/Private|Grading/);
});
