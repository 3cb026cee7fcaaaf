import { readFileSync } from 'node:fs';
import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { extractWorkFile } from '#page/features/work/workPage.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { lessons } from '#worlds/registry/lessons.ts';
import { workerProgram } from '#worlds/work-queue/teaching/program/program.ts';
import { emulatePhone, getPanel, getPrimary, open, panel, press, setUpPlayer } from './player.tsx';

beforeAll(() =>
  Promise.all([
    ...lessons.map(({ world }) => loadCatalogue(world)),
    import('#page/features/player/lessonComponents.ts'),
    import('#page/features/presenter/projectorComponents.ts'),
  ]),
);
setUpPlayer();
afterEach(() => document.documentElement.removeAttribute('data-theme'));

const SAVE = 'Save my take-home';
const WORKSHOP = 'lesson=01-work-queues';
const LAST_STEPS = ['steps=naive&step=naive', 'steps=naive,recap&step=recap'];
const OFFERING_STEPS = ['step=recap', ...LAST_STEPS];

const store = (key: string, value: unknown) => localStorage.setItem(`lockstep.${key}`, JSON.stringify(value));

/** Presses the buttons in turn, each in the topmost dialog if there is one, and returns the file that they save. */
async function save(...labels: readonly string[]): Promise<string> {
  const files: Blob[] = [];
  const createUrl = vi.spyOn(URL, 'createObjectURL').mockImplementation((file) => `#${files.push(file as Blob)}`);
  const click = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(() => {});
  onTestFinished(() => [createUrl, click].forEach((spy) => void spy.mockRestore()));
  for (const name of labels) {
    const scope = within(screen.queryAllByRole('dialog').at(-1) ?? document.body);
    await waitFor(() => expect(scope.getByRole('button', { name })).not.toHaveAttribute('aria-disabled'));
    await userEvent.click(scope.getByRole('button', { name }));
  }
  expect(files).toHaveLength(1);
  const reader = new FileReader();
  reader.readAsText(files[0]!);
  return new Promise((resolve) => reader.addEventListener('load', () => resolve(String(reader.result))));
}

const parse = (html: string) => new DOMParser().parseFromString(html, 'text/html');

test.each(
  OFFERING_STEPS.flatMap((query) => [
    [query, 'laptop'],
    [query, 'phone'],
  ]),
)('%s has one button that saves on a %s', async (query, device) => {
  if (device === 'phone') emulatePhone();
  open(`${WORKSHOP}&${query}`);
  await waitFor(() => expect(screen.getByRole('button', { name: SAVE })).not.toHaveAttribute('aria-disabled'));
  expect(screen.getAllByRole('button', { name: /save|download|print/i })).toHaveLength(1);
  if (query.endsWith('recap')) expect(getPrimary()).toHaveTextContent(SAVE);
});

test('the playground after the recap has no button that saves', async () => {
  open(`${WORKSHOP}&step=sandbox`);
  await screen.findByRole('button', { name: 'Next: Workshop 2' });
  expect(screen.queryByRole('button', { name: /save|download/i })).toBeNull();
});

test('the projector’s closing screen has the address of the take-home, and the playground leads back to it', async () => {
  document.documentElement.dataset.theme = 'projector';
  open(`${WORKSHOP}&step=shift&lang=csharp`);
  const findCode = () => screen.findByRole('img', { name: /#\/workshop\/1\/90\/csharp\?step=recap$/ });
  await press('Skip to the end');
  await findCode();
  await press('Try the playground');
  await press('Previous step');
  await findCode();
});

test('a shift without a recap has the button that saves', async () => {
  open(`${WORKSHOP}&steps=naive,shift&step=shift`);
  expect(await save(SAVE, SAVE, 'Java on AWS')).toContain('Java on AWS');
});

test('a link opens a step that its plan has left out', async () => {
  open(`${WORKSHOP}&steps=naive,recap&step=your-worker`);
  expect(await screen.findByRole('button', { name: /^Steps/ })).toHaveTextContent('2 of 4');
});

test('the projector leaves the take-home to the closing screen, if a shift follows the recap', async () => {
  document.documentElement.dataset.theme = 'projector';
  open(`${WORKSHOP}&step=recap`);
  await panel().findByRole('button', { name: 'Keep this workshop' });
  expect(screen.queryByText(SAVE)).toBeNull();
});

test.each(LAST_STEPS)('at %s, the projector tells the room to save its take-home', async (query) => {
  document.documentElement.dataset.theme = 'projector';
  open(`${WORKSHOP}&${query}`);
  await screen.findByText(SAVE);
  expect(screen.queryByRole('button', { name: SAVE })).toBeNull();
});

test('a plan without a recap still saves its checks, and asks for the stack only once', async () => {
  open(`${WORKSHOP}&steps=naive&step=naive`);
  const page = parse(await save(SAVE, SAVE, 'Java on AWS'));
  expect(page.querySelector('ul')!.children).toHaveLength(1);
  expect(await save('Save again')).toContain('Java on AWS');
});

test.each([
  ['', ['.NET on AWS'], workerProgram.levels.at(-1)!.solution],
  ['&lang=csharp', [], readFileSync('csharp/programs/worker/bad-day.cs', 'utf8')],
])('a plan%s that stops early ends its file with the complete solution', async (language, answers, solution) => {
  open(`${WORKSHOP}&steps=build,recap&step=recap${language}`);
  const page = parse(await save(SAVE, ...answers));
  expect([...page.querySelectorAll('pre')].at(-1)!.textContent).toBe(solution.trim());
});

test('the file holds this workshop’s progress, and no other work', async () => {
  const own = {
    'bet.naive': 0,
    'bet.herd.2': 1,
    'choice.exponential': [0],
    'guess.check-this-week': 'Mine',
    'rule.on-result': { hasPassed: true },
    'rule.on-result.code': '// Mine',
    'build.worker.passed': ['failures'],
    'chosen.01-work-queues': { maxAttempts: 3 },
    dares: ['sandbox-retries/mine'],
  };
  const other = {
    'bet.naive-heartbeat': 0,
    'guess.only-once': 'Other',
    'rule.admit': { code: '// Other' },
    'build.client.code': '// Other',
    'progress.05-streams': 'observe',
    tours: ['queues'],
    drafts: [{ key: 'sandbox-retries', title: 'Other', link: '#/play?s=sandbox-retries', savedAtMs: 1 }],
    dares: [...own.dares, 'sandbox-raft/other'],
  };
  for (const [key, value] of Object.entries({ ...own, ...other, stack: 'aws' })) store(key, value);
  open(`${WORKSHOP}&steps=naive,recap&step=recap`);
  const html = await save(SAVE);
  const { work } = JSON.parse(extractWorkFile(html)!);
  expect(work).toEqual(Object.fromEntries(Object.entries(own).map(([key, value]) => [`lockstep.${key}`, value])));
  expect(html).not.toContain('Other');
});

test.each([
  [undefined, false],
  ['', false],
  ['http://localhost:4321/', false],
  ['http://127.0.0.1:4321/', false],
  ['http://192.168.1.20:4321/', false],
  ['http://[fe80::1]:4321/', false],
  ['http://anns-laptop.local:4321/', false],
  ['http://anns-laptop:4321/', false],
  ['file:///home/ann/lockstep.html', false],
  ['https://example.org/lockstep/', true],
])('with the site %s, the file and the Markdown have links: %s', async (site, hasLinks) => {
  userEvent.setup();
  if (site !== undefined) document.documentElement.dataset.site = site;
  onTestFinished(() => void delete document.documentElement.dataset.site);
  store('stack', 'aws');
  open('lesson=04-consensus&step=recap');
  const page = parse(await save(SAVE));
  const links = [...page.querySelectorAll('a')].map(({ href }) => href.split('#')[0]);
  expect([...new Set(links)]).toEqual(hasLinks ? [site] : []);
  expect(page.querySelector('script, link, img, [src]')).toBeNull();
  await userEvent.click(panel().getByRole('button', { name: 'Copy as Markdown' }));
  expect((await navigator.clipboard.readText()).includes('#/')).toBe(hasLinks);
});

test.each(lessons.map(({ id }) => id))('the projector’s recap of %s has no list but its checklist', async (id) => {
  document.documentElement.dataset.theme = 'projector';
  open(`lesson=${id}&step=recap`);
  await panel().findByRole('button', { name: 'Keep this workshop' });
  expect(panel().getAllByRole('list')).toHaveLength(1);
});

test.each(lessons.map(({ id }) => id))(
  'a plan of only the recap of %s has no program and no empty section',
  async (id) => {
    userEvent.setup();
    open(`lesson=${id}&steps=recap&step=recap`);
    await userEvent.click(await panel().findByRole('button', { name: 'Copy as Markdown' }));
    expect(getPanel().querySelector('a[href*="?level="]')).toBeNull();
    for (const section of within(document.body).queryAllByRole('region', { name: /^(The fixes|Check on Monday)$/ }))
      expect(section.textContent).not.toBe(section.firstElementChild!.textContent);
    expect(await navigator.clipboard.readText()).not.toMatch(/^## .*\n+## /m);
  },
);
