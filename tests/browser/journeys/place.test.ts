import type { Page } from 'playwright';
import { expect, goTo, goToStep, LAPTOP, reloadWhenIdle, test, waitForIdle } from '../../support/journey.ts';

const STILL = { ...LAPTOP, reducedMotion: 'reduce' } as const;

const readStep = (page: Page) => page.getByRole('navigation', { name: 'Steps' }).innerText();
const levels = (page: Page) => page.getByRole('navigation', { name: 'Levels' });
const readLevel = (page: Page) => levels(page).locator('[aria-current]').getAttribute('title');

async function openLevel(page: Page, number: number): Promise<string | null> {
  const tab = levels(page).getByRole('button', { name: new RegExp(`^Level ${number},`) });
  await tab.click();
  return tab.getAttribute('title');
}

test.for(['#/workshop/3/45', '#/workshop/3/45/csharp', '#/learn/01-work-queues?steps=naive,poison,recap'])(
  'after a restart, Continue and the address %s return to the same step of the same plan',
  async (address, { open }) => {
    const { page } = await open(address, STILL);
    const first = await readStep(page);
    await page.getByRole('button', { name: /^Steps/ }).click();
    await page.getByRole('menuitemradio').nth(2).click();
    await expect.poll(() => readStep(page)).not.toBe(first);
    await waitForIdle(page);
    const left = await readStep(page);
    const restart = async (fragment: string) =>
      (await open(fragment, { ...STILL, storageState: await page.context().storageState() })).page;

    expect(await readStep(await restart(address))).toBe(left);
    const workshops = await restart('#/workshops');
    await workshops.getByRole('link', { name: /^Continue/ }).click();
    expect(await readStep(workshops)).toBe(left);
    expect(workshops.url().includes('lang=csharp')).toBe(address.endsWith('csharp'));
    await workshops.goBack();
    await workshops.getByRole('link', { name: /^All steps/ }).click();
    expect(await readStep(workshops)).not.toBe(first);
    expect(workshops.url()).not.toContain('steps=');
  },
);

test('a reload and Back return to the open level of Build, whichever one the address first named', async ({ open }) => {
  const { page } = await open('#/build/worker?level=poison', STILL);
  const title = await openLevel(page, 3);
  await reloadWhenIdle(page);
  expect(await readLevel(page)).toBe(title);
  const earlier = await openLevel(page, 1);
  await goTo(page, '#/build/worker?level=poison');
  await expect.poll(() => readLevel(page)).toBe('Poison');
  await page.goBack();
  await expect.poll(() => readLevel(page)).toBe(earlier);
});

test('a reload returns to the open level of a workshop’s step', async ({ open }) => {
  const { page } = await open('#/learn/01-work-queues?stage=test&step=last-level', STILL);
  const title = await openLevel(page, 2);
  await reloadWhenIdle(page);
  expect(await readLevel(page)).toBe(title);
  await goToStep(page, /Build the worker/);
  const second = await openLevel(page, 2);
  const { page: restarted } = await open('#/workshops', {
    ...STILL,
    storageState: await page.context().storageState(),
  });
  await restarted.getByRole('link', { name: /^Continue/ }).click();
  expect(await readLevel(restarted)).toBe(second);
});

test('Back from Troubleshoot returns to the answer that led there', async ({ open }) => {
  const { page } = await open('#/play?s=sandbox-retries&r=3&do=set:failureProbability=0.8@7000&t=16000&e=7', STILL);
  await page.getByRole('button', { name: /^Why\?/ }).click();
  const link = page.getByText('Troubleshoot it in your own system').getByRole('link');
  await link.click();
  await page.waitForURL(/failures/);
  await link.waitFor({ state: 'detached' });
  await page.goBack();
  await link.waitFor();
});
