import type { Page } from 'playwright';
import { programs } from '#worlds/registry/programs.ts';
import {
  button,
  expect,
  findAccessibilityViolations,
  LAPTOP,
  menuItem,
  pressProcess,
  primaryButton,
  test,
  waitForIdle,
} from '../../support/journey.ts';

const worker = programs.find(({ id }) => id === 'worker')!;
const STEP = '#/learn/01-work-queues?step=';
const STILL_LAPTOP = { ...LAPTOP, reducedMotion: 'reduce' } as const;

const evidence = (page: Page) => page.getByRole('region', { name: 'What happened' });
const code = (page: Page) => page.locator('.cm-content');
const goTo = (page: Page, step: string) => page.evaluate((hash) => location.assign(hash), STEP + step);
const readDraft = (page: Page) => page.evaluate(() => JSON.parse(localStorage['lockstep.build.worker.code']));

async function type(page: Page, text: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Your program' }).press('ControlOrMeta+a');
  await page.keyboard.insertText(text);
}

test('a workshop carries the learner’s code from step to step, but not to the starter or a projector', async ({
  open,
}) => {
  const own = `// By Ada\n${worker.levels.at(-1)!.solution}`;
  const { page } = await open(`${STEP}build`, STILL_LAPTOP);
  await evidence(page).getByText('is lost').waitFor();
  expect(await findAccessibilityViolations(page)).toEqual([]);
  await type(page, own);
  await primaryButton(page).click();
  // A level that the code passes already is still shown.
  for (const title of ['Poison', 'Outage']) await button(page, `Next: ${title}`).click();
  await primaryButton(page).getByText('Next', { exact: true }).waitFor();

  await button(page, 'Optional steps').click();
  await menuItem(page, /./).first().click();
  await page.getByRole('navigation', { name: 'Steps' }).getByText('optional').waitFor();
  await page.goBack();
  await code(page).getByText('By Ada').waitFor();

  await goTo(page, 'break-it');
  await button(page, 'Start$').click();
  await button(page, 'Pause').click();
  await pressProcess(page, 'worker-1');
  await evidence(page).getByText('1 action').waitFor();
  await evidence(page).getByText('45 of 45 jobs').waitFor();
  await code(page).getByText('By Ada').waitFor();
  // The key must reach the program's run, and not the player's.
  await page.keyboard.press('k');
  await evidence(page).getByText('2 actions').waitFor();
  expect(page.url()).not.toContain('do=');
  await pressProcess(page, 'photo-store');
  await evidence(page).getByText('This run fails a check').waitFor();
  await goTo(page, 'recap');
  await page.getByRole('link', { name: 'Free play, with your own faults' }).click();
  // This run's tape is too long for a link.
  await button(page, 'Run this code').click();
  await evidence(page).locator('[data-status="failed"]').waitFor();

  for (const [step, marker] of [
    ['starter', 'Watch again'],
    ['build&theme=projector', 'Full screen'],
  ] as const) {
    await goTo(page, step);
    await button(page, marker).waitFor();
    await evidence(page).getByText('is lost').waitFor();
    await waitForIdle(page);
    expect(await code(page).innerText()).not.toContain('By Ada');
  }
  await type(page, `// On the wall\n${worker.starter}`);
  await goTo(page, 'break-it&theme=projector');
  await button(page, 'Start$').waitFor();
  await code(page).getByText('On the wall').waitFor();
  expect(await readDraft(page)).toBe(own);
});

/** Counts the editor's lines that are wholly in view and not wrapped. */
const countWholeLines = (page: Page) =>
  page.locator('.cm-scroller').evaluate((scroller) => {
    const view = scroller.getBoundingClientRect();
    const lineHeight = Number.parseFloat(getComputedStyle(scroller).lineHeight);
    return [...scroller.querySelectorAll('.cm-line')]
      .map((line) => line.getBoundingClientRect())
      .filter(({ top, bottom, height }) => top >= view.top && bottom <= view.bottom && height < 1.5 * lineHeight)
      .length;
  });

/** How far the first line's last row starts to the right of its first word, in pixels. */
const measureHangingIndent = (page: Page) =>
  code(page).evaluate((content) => {
    const rows = [...(content.querySelector('.cm-line > span')?.getClientRects() ?? [])];
    return rows.length < 2 ? 0 : rows.at(-1)!.left - rows[0]!.left;
  });

test('24 lines of 80 columns fit beside the reference, and the divider keeps its place', async ({ open }) => {
  const { page } = await open(`${STEP}build`, STILL_LAPTOP);
  const reference = page.getByRole('region', { name: 'All calls' });
  const divider = page.getByRole('separator', { name: 'Width of the code' });
  const getPanelLeft = async () => (await page.getByRole('region', { name: 'Task and code' }).boundingBox())?.x;
  async function expectRoomOnceFolded(): Promise<void> {
    await button(page, 'Details').click();
    await type(page, `${'/'.repeat(80)}\n`.repeat(100));
    await expect.poll(() => countWholeLines(page)).toBeGreaterThanOrEqual(24);
  }

  await evidence(page).waitFor();
  const defaultLeft = (await getPanelLeft())!;
  await button(page, 'All calls').click();
  await expectRoomOnceFolded();
  const sheet = (await reference.boundingBox())!;
  expect(sheet.x + sheet.width).toBeLessThanOrEqual(defaultLeft);
  await reference.press('Escape');
  await reference.waitFor({ state: 'detached' });
  await page.locator('button:focus', { hasText: 'All calls' }).waitFor();
  await type(page, `    // ${'word '.repeat(20)}`);
  await expect.poll(() => measureHangingIndent(page)).toBeGreaterThan(0);
  await page.getByRole('button', { name: /^Level 2/ }).click();
  await page.getByRole('button', { name: 'Details', expanded: true }).waitFor();

  await page.mouse.move(defaultLeft, 200);
  await page.mouse.down();
  await page.mouse.move(defaultLeft + 96, 200);
  await page.mouse.up();
  await expect.poll(getPanelLeft).toBe(defaultLeft + 96);
  await divider.press('ArrowLeft');
  await expect.poll(getPanelLeft).toBe(defaultLeft + 64);

  await page.evaluate(() => location.assign('#/build/balancer?level=bad-day'));
  await page.getByRole('button', { name: /^Level 6/ }).waitFor();
  await expect.poll(getPanelLeft).toBe(defaultLeft + 64);
  await divider.press('Enter');
  await expectRoomOnceFolded();
});

test('a pair that is interrupted in mid-line catches up, and keeps its code as a version', async ({ open }) => {
  const { page } = await open(`${STEP}build`, STILL_LAPTOP);
  await type(page, 'export async function worker({ unfinished');
  await goTo(page, 'last-level');
  await button(page, 'Use a solution').click();
  await page.getByRole('button', { name: 'Level 3, Outage: passed' }).waitFor();
  await evidence(page).locator('[data-status="failed"]').waitFor();
  expect(await readDraft(page)).toBe(worker.levels.find(({ id }) => id === 'outage')!.solution);
  await button(page, 'Versions').click();
  await page.getByRole('dialog').getByText('unfinished').waitFor();
});
