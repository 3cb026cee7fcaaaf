import type { Locator } from 'playwright';
import { INVOICES } from '../../page/features/authoring/incidentSupport.ts';
import {
  button,
  expect,
  findAccessibilityViolations,
  getHorizontalOverflow,
  LAPTOP,
  PHONE,
  reloadWhenIdle,
  test,
  waitForIdle,
  waitForPlayer,
} from '../../support/journey.ts';
import { runCli } from '../../support/runCli.ts';

const field = (within: Locator, name: string) => within.getByRole('textbox', { name, exact: true });

async function enter(within: Locator, texts: { readonly [label: string]: string }): Promise<void> {
  for (const [label, text] of Object.entries(texts)) {
    await field(within, label).fill(text);
    await field(within, label).press('Enter');
  }
}

for (const [name, device] of Object.entries({ laptop: LAPTOP, phone: PHONE }))
  test(`a tech lead types an incident on a ${name}, and adds a fix to its table`, async ({ open }) => {
    const { page } = await open('#/', device);
    const form = page.getByRole('region', { name: 'Controls', exact: true });
    const write = page.getByRole('link', { name: /^Write your story/ });
    await button(page, 'Tell your incident').click();
    await page.getByRole('link', { name: /^Slow store/ }).click();

    await enter(form, { Load: '120/min', Workers: '1', 'Processing time': '100' });
    await form.getByText(/already unhealthy/).waitFor();
    await reloadWhenIdle(page);
    await form.getByText(/100 could mean 100 ms or 100 s/).waitFor();
    expect(await field(form, 'Load').inputValue()).toBe('2');
    await write.click();
    expect(await field(form, 'Processing time').and(page.locator(':focus')).count()).toBe(1);
    await enter(form, {
      Workers: '4',
      'Processing time': '100 ms',
      'Photo store response time': '1 s',
      'Visibility timeout': '30s',
      'Maximum attempts': '1',
      'Maximum deliveries': '5',
    });
    await form.getByText(/^Healthy/).waitFor();
    expect(await page.getByText(/(up|down) from/).count()).toBe(0);

    for (const [label, value, time] of [
      ['Photo store response time', '40 s', '30 s'],
      ['Workers', '12', '2 min'],
      ['Photo store response time', '1 s', '5:30'],
    ] as const) {
      await form.getByLabel('Add an action').selectOption({ label });
      await enter(form.getByRole('group', { name: 'New action' }), { [label]: value, 'Time in seconds': time });
    }
    await waitForIdle(page);
    expect(await findAccessibilityViolations(page)).toEqual([]);
    expect(await getHorizontalOverflow(page)).toBe(0);
    await field(form, 'End of the story in seconds').fill('6:40');
    await write.click();

    await expect.poll(() => page.getByLabel('Headline', { exact: true }).inputValue()).not.toBe('');
    const table = page.getByRole('region', { name: 'Table of fixes' });
    await table.getByLabel('Add your own fix').selectOption({ label: 'Job timeout' });
    await table.getByRole('button', { name: 'Add', exact: true }).click();
    await table.getByRole('spinbutton', { name: 'Job timeout' }).fill('10 s');
    await page.keyboard.press('Enter');
    await table.getByRole('button', { name: /^Remove the row Idempotent/ }).click();
    const ownRow = table.locator('[data-row="own"]', { hasText: '10' });
    await expect.poll(() => ownRow.locator('[data-figure]:visible').count()).toBe(device === PHONE ? 3 : 4);
    expect(await findAccessibilityViolations(page)).toEqual([]);
    expect(await getHorizontalOverflow(page)).toBe(0);

    await waitForIdle(page);
    const { stdout } = await runCli(['open', page.url()]);
    const { workers: _sameAsTheSetup, ...parameters } = INVOICES.parameters;
    const story = { endMs: 400_000, rows: [{ jobTimeoutMs: 10_000 }], removedRows: ['fix:idempotent:on'] };
    expect(JSON.parse(stdout)).toMatchObject({ parameters, script: INVOICES.script, story });
    const editorUrl = page.url();
    await button(page, 'Change the run').click();
    expect(await field(form, 'Visibility timeout').inputValue()).toBe('30 s');

    const { page: reader } = await open(new URL(editorUrl).hash, device);
    await button(reader, 'Watch it happen').click();
    while ((await reader.locator('[data-story="comparison"]').count()) === 0) await reader.keyboard.press('PageDown');
    await reader.locator('[data-row="own"] a').press('Enter');
    await waitForPlayer(reader);
    const watched = JSON.parse((await runCli(['open', reader.url()])).stdout);
    expect(watched).toMatchObject({ parameters: { ...parameters, jobTimeoutMs: 10_000 }, story: { stale: true } });
  });
