import { readFileSync } from 'node:fs';
import { strFromU8, unzipSync } from 'fflate';
import type { Page } from 'playwright';
import { listEdits } from '#page/features/programs/edits.ts';
import { programs } from '#worlds/registry/programs.ts';
import {
  button,
  expect,
  expectAbsent,
  findAccessibilityViolations,
  getHorizontalOverflow,
  LAPTOP,
  menuItem,
  node,
  PHONE,
  PROJECTOR,
  primaryButton,
  reloadWhenIdle,
  test,
} from '../../support/journey.ts';

const worker = programs.find(({ id }) => id === 'worker')!;

/** A failing run then opens at its harm, instead of playing up to it. */
const STILL = { reducedMotion: 'reduce' } as const;

const evidence = (page: Page) => page.getByRole('region', { name: 'What happened' });
const editor = (page: Page) => page.getByRole('textbox', { name: 'Your program' });
const waitForFailure = (page: Page) => evidence(page).locator('[data-status="failed"]').waitFor();

async function runCode(page: Page, code: string): Promise<void> {
  await editor(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(code);
  await page.keyboard.press('Control+Enter');
}

test('a learner writes, downloads and kills a worker by keyboard', async ({ open }) => {
  const level = worker.levels.at(-1)!;
  const previous = worker.levels.at(-2)!;
  const { page } = await open(`#/build/worker?level=${previous.id}`, { ...LAPTOP, ...STILL });
  await waitForFailure(page);
  expect(await page.title()).toBe(`${previous.title} · ${worker.title} · Lockstep`);

  await runCode(page, worker.starter.replace('{\n', '{\n  console.log("<b>up</b>");\n  sleep(5);\n'));
  await page.locator('summary', { hasText: '<b>up</b>' }).waitFor();
  await page.locator('.cm-line:has-text("sleep(5)") + :not(.cm-line)', { hasText: 'await' }).waitFor();
  // Before the function's closing brace, where `queue` exists.
  await page.keyboard.press('ArrowUp');
  await page.keyboard.type('queue.rel');
  await page.getByRole('option', { name: /^release ?\(job/ }).waitFor();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Tab');
  await page.locator('summary:focus').waitFor();

  await runCode(page, level.solution);
  // The ending waits until the last level has been opened, although the code passes it already.
  await button(page, `Next: ${level.title}`).waitFor();
  await expectAbsent(page.getByRole('region', { name: 'Your result' }));
  await button(page, `Next: ${level.title}`).press('Enter');
  await evidence(page).getByText('already passes').waitFor();
  await button(page, 'Your result').press('Enter');
  await page.getByRole('heading', { name: `passes all ${worker.levels.length} levels` }).waitFor();
  expect(await findAccessibilityViolations(page)).toEqual([]);
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Download').press('Enter')]);
  expect(readFileSync(await download.path(), 'utf8')).toBe(level.solution);
  const [zip] = await Promise.all([page.waitForEvent('download'), button(page, 'Run it on').press('Enter')]);
  const project = unzipSync(readFileSync(await zip.path()));
  expect(strFromU8(project['my-worker/worker.ts']!)).toBe(level.solution);
  expect(strFromU8(project['my-worker/chaos/processes.ts']!)).toBe(readFileSync('examples/chaos/processes.ts', 'utf8'));
  await page.locator('a[href="#/limits?section=programs"]').waitFor();

  await button(page, 'Try to break it').press('Enter');
  await page.keyboard.press('Enter');
  const line = level.solution.split('\n').findIndex((text) => text.includes('queue.receive')) + 1;
  await evidence(page)
    .getByRole('button', { name: new RegExp(`killed line ${line}$`) })
    .press('Enter');
  await page.getByText(`Worker 1 was killed in line ${line}.`).waitFor();
  await editor(page).locator('[data-selected][data-status="killed"]', { hasText: 'queue.receive' }).waitFor();
  await reloadWhenIdle(page);
  await evidence(page).locator('[data-decisive] [data-kind="killed"]').waitFor();
  await node(page, 'worker-2').press('Shift+F10');
  await menuItem(page, /Show its calls/).press('Enter');
  await evidence(page)
    .getByText(/^Calls .* worker 2/)
    .waitFor();
});

test('on a phone, a wrong edit fails and the fix passes', async ({ open }) => {
  const level = worker.levels[0]!;
  const { page } = await open('#/build/worker', { ...PHONE, ...STILL });
  const edits = listEdits(worker, level).map(({ code }) => code);
  const changedLines = page.getByRole('figure', { name: 'Changed lines' });

  await button(page, 'Choose an edit').tap();
  expect(await findAccessibilityViolations(page)).toEqual([]);
  await button(page, `Run edit ${edits.indexOf(level.wrongEdits![0]) + 1}`).tap();
  await changedLines.waitFor();
  await waitForFailure(page);

  await button(page, 'Choose an edit').tap();
  await button(page, `Run edit ${edits.indexOf(level.solution) + 1}`).tap();
  await button(page, `Next: ${worker.levels[1]!.title}`).waitFor();
  await page.getByRole('link', { name: 'See the recipe' }).waitFor();
  const diff = (await changedLines.boundingBox())!;
  expect(diff.y + diff.height).toBeLessThan((await primaryButton(page).boundingBox())!.y);
  expect((await node(page, 'worker-1').boundingBox())!.y).toBeGreaterThan(0);
  expect(await getHorizontalOverflow(page)).toBe(0);
});

test.for(['dark', 'projector'])('axe finds nothing in a failing run in the %s theme', async (theme, { open }) => {
  const { page } = await open(`#/build/coordinator?theme=${theme}`, { ...PROJECTOR, ...STILL });
  await waitForFailure(page);
  await evidence(page).locator('[data-decisive] button').press('Home');
  await page.keyboard.press('Enter');
  await editor(page).locator('[data-selected]', { hasText: 'jobs.next' }).waitFor();
  await evidence(page).locator('[data-decisive] [data-kind="upcoming"]').waitFor();
  expect(await findAccessibilityViolations(page)).toEqual([]);
  await button(page, 'Messages').click();
  await page.getByRole('region', { name: 'Who said what to whom' }).waitFor();
});

test('a learner reads Raft’s rules, passes the election and kills their leader', async ({ open }) => {
  const { levels, milestonePlay } = programs.find(({ id }) => id === 'raft')!;
  const level = levels.find(({ milestone }) => milestone)!;
  const next = levels[levels.indexOf(level) + 1]!;
  const { page } = await open(`#/build/raft?level=${level.id}`, { ...LAPTOP, ...STILL });
  const answers = page.getByRole('region', { name: 'Question' }).locator('[data-answers] button');
  await answers.first().waitFor();
  await button(page, 'Show my run').waitFor();
  await expectAbsent(page.getByText(level.rules![0]!.name));
  expect(await findAccessibilityViolations(page)).toEqual([]);
  await answers.first().click();
  await page.getByRole('region', { name: 'Your answer' }).waitFor();
  await page.getByText(level.rules![0]!.name).waitFor();
  await button(page, 'Rules so far').click();
  await page.getByRole('region', { name: 'Rules so far' }).getByText(levels[0]!.rules![0]!.name).waitFor();
  await page.keyboard.press('Escape');

  await runCode(page, level.solution);
  // One wait for each level, because a busy machine needs long for all of them.
  for (const { title } of levels.slice(0, levels.indexOf(next)))
    await page.getByRole('button', { name: `${title}: passed` }).waitFor();
  await page.getByRole('heading', { name: level.milestone }).waitFor();
  await page.getByRole('link', { name: level.atWork!.report.text }).waitFor();
  await button(page, milestonePlay!.title).click();
  await evidence(page).getByText(milestonePlay!.goal).waitFor();
  await page.locator('[data-address]:has(text:text(", leads"))').press('Enter');
  await evidence(page).locator('[data-status="passed"]', { hasText: '2 elections' }).waitFor();
  await button(page, `Next: ${next.title}`).click();
  await page.getByText(next.rules![0]!.name).waitFor();
});
