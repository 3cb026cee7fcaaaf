import { writeLink } from '#engine/simulation/scenarios/link.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { button, expect, PHONE, test, waitForIdle } from '../../support/journey.ts';
import { checkConfig, createInput } from '../../tools/config-check/configs.ts';

const SERVERLESS = 'provider: {name: aws}\nfunctions:\n  render:\n    events:\n      - sqs: arn:aws:sqs:invoices\n';

test('a finding’s replay ends in a verdict with its evidence, and leads back to the finding', async ({ open }) => {
  const { page } = await open('#/check', PHONE);
  await page.getByLabel('Paste your configuration').fill(SERVERLESS);
  await page.getByLabel('Usual job time').fill('1s');
  const finding = page.getByRole('region', { name: 'An invocation outlasts its timeout' });
  for (const [link, verdict, evidence] of [
    ['Play the failure', 'The invocation times out', 'The timeout stops each invocation.'],
    ['Play the fix', 'The invocation ends in time', 'The batch was finished after 1 delivery.'],
  ] as const) {
    await finding.getByRole('link', { name: link }).first().tap();
    const skip = button(page, 'Skip to the result');
    await skip.waitFor();
    await waitForIdle(page);
    expect(await page.locator('body').textContent()).not.toMatch(/photo|album|Next: Workshop/i);
    await skip.tap();
    await page.getByRole('heading', { name: verdict }).waitFor();
    await page.getByText(evidence).first().waitFor();
    await button(page, 'Back to the finding').tap();
    await expect.poll(() => finding.evaluate((card) => card === document.activeElement)).toBe(true);
  }
});

test('a replay’s link leads back to its finding in a tab that has never seen the form', async ({ open }) => {
  const [finding] = checkConfig(
    createInput('kubernetes', { gracePeriodMs: 60_000, preStopMs: 50_000 }, 45_000),
  ).findings;
  const { page } = await open(writeLink(finding!.scenario!, {}, catalogue), PHONE);
  await button(page, 'Back to the finding').tap();
  const card = page.getByRole('region', { name: 'A deploy kills a running job' });
  await expect.poll(() => card.evaluate((element) => element === document.activeElement)).toBe(true);
  expect(await card.textContent()).toContain('Breaks above 10 s a job.');
  expect(await page.getByLabel('Usual job time').inputValue()).toBe('45s');
  expect(await page.getByRole('textbox', { name: 'terminationGracePeriodSeconds' }).inputValue()).toBe('60');
});

test('Ctrl+V replaces a configuration for which a value was typed', async ({ open }) => {
  const toPod = (name: string, seconds: number) =>
    `kind: Pod\nmetadata: {name: ${name}}\nspec: {terminationGracePeriodSeconds: ${seconds}, containers: [{image: shop}]}`;
  const { page } = await open('#/check');
  const text = page.getByLabel('Paste your configuration');
  const grace = page.getByRole('textbox', { name: 'terminationGracePeriodSeconds' });
  await text.fill(toPod('billing', 10));
  await text.press('ControlOrMeta+a');
  await text.press('ControlOrMeta+c');
  await text.fill(toPod('orders', 41));
  await grace.fill('77');
  await text.press('ControlOrMeta+a');
  await page.keyboard.press('ControlOrMeta+v');
  await button(page, 'Undo').waitFor();
  expect(await text.inputValue()).toBe(toPod('billing', 10));
  expect(await grace.inputValue()).toBe('10');
  await button(page, 'Undo').click();
  expect(await text.inputValue()).toBe(toPod('orders', 41));
  expect(await grace.inputValue()).toBe('77');
});
