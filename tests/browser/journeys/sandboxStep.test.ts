import type { Page } from 'playwright';
import { desk } from '../../../src/worlds/replicated-queue/picture/desk.ts';
import {
  button,
  CRASHED_LABEL,
  expect,
  findAccessibilityViolations,
  getHorizontalOverflow,
  LAPTOP,
  node,
  PHONE,
  PROJECTOR,
  panel,
  primaryButton,
  test,
} from '../../support/journey.ts';
import { liveTest } from '../../support/liveSession.ts';

const RECAP = '#/learn/04-consensus?step=recap';

const controls = (page: Page) => page.getByRole('region', { name: 'Controls' });
const dares = (page: Page) => page.getByRole('list', { name: 'Dares' }).getByRole('listitem');
const crashed = (page: Page, server: number) => node(page, `server-${server}`, CRASHED_LABEL);

async function killServer(page: Page, server: number): Promise<void> {
  const { x, y, width, height } = (await page
    .locator(`[data-address="server-${server}"] > rect`)
    .first()
    .boundingBox())!;
  await page.mouse.click(x + width / 2, y + height / 2);
  await crashed(page, server).waitFor();
  expect(await page.evaluate(() => location.hash)).toContain(`crash:server-${server}`);
}

test.for([
  ['a laptop', LAPTOP],
  ['a phone', PHONE],
] as const)('on %s, a workshop ends in its playground, with the three dares', async ([, device], { open }) => {
  const { page } = await open(RECAP, device);
  await primaryButton(page).getByText('Next').click();
  await controls(page).waitFor();
  expect(await dares(page).allInnerTexts()).toEqual(desk.dares);
  await button(page, 'Next: Workshop 5').waitFor();
  expect(await getHorizontalOverflow(page)).toBeLessThanOrEqual(0);
  expect(await findAccessibilityViolations(page)).toEqual([]);

  await killServer(page, 2);
  await page.reload();
  await controls(page).waitFor();
  await crashed(page, 2).waitFor();

  await page.goBack();
  await panel(page).getByRole('heading', { name: 'Check these on Monday' }).waitFor();
  await page.goForward();
  await button(page, 'Next: Workshop 5').click();
  await panel(page).waitFor();
  expect(page.url()).toContain('#/learn/05-streams');
});

test('a change to the projector theme and back keeps the run', async ({ open }) => {
  const { page } = await open(RECAP, LAPTOP);
  const setTheme = (theme: string) =>
    page.evaluate((name) => document.documentElement.setAttribute('data-theme', name), theme);
  await primaryButton(page).getByText('Next').click();
  await controls(page).waitFor();
  await killServer(page, 2);

  await setTheme('projector');
  await button(page, 'Play on the wall').waitFor();
  await crashed(page, 2).waitFor();

  await setTheme('light');
  await controls(page).waitFor();
  await crashed(page, 2).waitFor();
  expect(page.url()).toContain('crash:server-2');
});

liveTest('in a room, each phone plays the last step by itself, and the wall shows the dares', async ({ room }) => {
  const wall = await room.openPresenter(PROJECTOR);
  const first = await room.openParticipant();
  await wall.getByRole('dialog').getByText('1 here').waitFor();
  await wall.keyboard.press('Escape');
  await wall.evaluate((hash) => location.assign(hash), RECAP);
  await button(first, 'Save it').waitFor();

  await wall.keyboard.press('PageDown');
  await panel(wall).getByRole('heading', { name: 'Playground' }).waitFor();
  expect(await panel(wall).getByRole('listitem').allInnerTexts()).toEqual(desk.dares);
  await dares(first).first().waitFor();
  await killServer(first, 2);

  const latecomer = await room.openParticipant();
  await dares(latecomer).first().waitFor();
  await killServer(latecomer, 3);
  expect(await crashed(latecomer, 2).count()).toBe(0);
  expect(await crashed(wall, 2).count()).toBe(0);

  await first.reload();
  await crashed(first, 2).waitFor();
  await button(first, 'Next: Workshop 5').waitFor();
  expect(await button(first, 'With the wall').count()).toBe(0);

  await button(wall, 'Play on the wall').click();
  await controls(wall).waitFor();
  await first.getByText('You follow the wall.').waitFor();
  await wall.keyboard.press('PageUp');
  await dares(first).first().waitFor();

  await button(wall, 'Previous step').click();
  for (const phone of [first, latecomer]) await button(phone, 'Save it').waitFor();
});
