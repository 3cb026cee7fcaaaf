import { draw } from '#engine/simulation/kernel/random.ts';
import {
  button,
  chooseFromMenu,
  expect,
  findAccessibilityViolations,
  LAPTOP,
  PHONE,
  PROJECTOR,
  panel,
  pause,
  reloadWhenIdle,
  scrubTo,
  test,
  waitUntilPlayable,
} from '../../support/journey.ts';

/** Forty invoices, two workers, and an outage in which eight of them are lost. */
function createInvoiceLog(): string {
  const at = (ms: number) => new Date(Date.UTC(2026, 10, 17, 9, 0, 0, ms)).toISOString();
  const rows = Array.from({ length: 40 }, (_, job) => {
    const startMs = job * 400 + 30;
    const isLost = job >= 20 && job < 28;
    const endMs = startMs + (isLost ? 40 : 300 + (job % 5) * 40);
    return [`invoice-ACME-${job}`, at(job * 400), at(startMs), at(endMs), `w${job % 2}`, isLost ? 'failed' : 'done'];
  });
  return [['job_id', 'enqueued_at', 'started_at', 'finished_at', 'worker', 'status'], ...rows]
    .map((row) => row.join(','))
    .join('\n');
}

test('an imported queue log replays, and its names are never stored or shared', async ({ open }) => {
  const { page } = await open('#/play?s=naive');
  await waitUntilPlayable(page);
  await button(page, 'Share').click();
  await page
    .getByLabel('Scenario file')
    .setInputFiles({ name: 'invoices-of-ACME.csv', mimeType: 'text/csv', buffer: Buffer.from(createInvoiceLog()) });
  const card = page.getByRole('dialog', { name: 'What your log shows' });
  await card.getByText('40 jobs: 32 done, 8 failed.').waitFor();
  await card.getByText('Can you trust a what-if?').waitFor();
  await card.getByRole('button', { name: 'Replay' }).click();
  await pause(page);
  await page.getByText('producer', { exact: true }).waitFor();
  await page.getByTitle(/^In your log: 2026-11-17 09:00:/).waitFor();

  // A mid-run change is saved as a draft, and updates the URL.
  await page.getByRole('button', { name: 'Add a worker' }).click();
  await expect.poll(() => page.url()).toMatch(/asRecorded|d=/);
  const stored = await page.evaluate(() => [
    decodeURIComponent(location.href),
    JSON.stringify(history.state),
    ...Object.values({ ...localStorage }),
    ...Object.values({ ...sessionStorage }),
    document.body.outerHTML,
  ]);
  for (const text of stored) expect(text).not.toMatch(/ACME|invoice/i);
  // The exported scenario contains no names either.
  await button(page, 'Share').click();
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: /Download scenario/ }).click(),
  ]);
  const stream = await file.createReadStream();
  const chunks: Buffer[] = [];
  for await (const chunk of stream) chunks.push(chunk as Buffer);
  const text = Buffer.concat(chunks).toString();
  expect(text).toContain('"record"');
  expect(text).not.toMatch(/ACME|invoice/i);
});

test('what a log shows leads the dialog, the run and its answers, also after a reload', async ({ open }) => {
  const { page } = await open('#/import');
  await page.locator('input[type=file]').first().setInputFiles('tests/tools/log-parser/diagnoses/ran-twice.csv');
  await page.getByRole('dialog').getByText('m2').first().waitFor();
  await button(page, 'Replay').click();
  await pause(page);
  await button(page, 'Your log’s report').press('Enter');
  await page.getByRole('dialog').getByText('m2').first().waitFor();
  await reloadWhenIdle(page);
  expect(await page.getByRole('list', { name: 'What your log shows' }).textContent()).not.toContain('m2');
  await scrubTo(page, 706_000);
  await page.getByText('“No duplicate effects” is undecided').waitFor();
  await panel(page).getByRole('button', { name: 'Why?' }).click();
  await page.getByRole('link', { name: 'Visibility timeout too short for the job' }).waitFor();
});

test('the replay leads to why jobs failed', async ({ open }) => {
  const { page } = await open('#/import');
  await page
    .locator('input[type="file"]')
    .setInputFiles({ name: 'night.csv', mimeType: 'text/csv', buffer: Buffer.from(createInvoiceLog()) });
  await button(page, 'Replay').click();
  await pause(page);
  await scrubTo(page, 19_000);
  await page.getByText('32 of 40 done · 8 failed').waitFor();
  await panel(page).getByRole('button', { name: 'Why?' }).click();
  const why = page.locator('[data-why]');
  await why
    .getByText(/^In your log, 8 jobs failed/)
    .first()
    .waitFor();
});

test('a replay that is too long for a link survives Back, and asks for its log after a reload', async ({ open }) => {
  const at = (ms: number) => new Date(Date.UTC(2026, 10, 17, 9, 0, 0, ms)).toISOString();
  // Irregular times don't compress.
  const rows = Array.from({ length: 5_000 }, (_, job) => {
    const startMs = job * 2_000 + Math.floor(1_000 * draw(1, 'start', job));
    return `job-${job},${at(startMs)},${at(startMs + 50 + Math.floor(900 * draw(1, 'work', job)))},done`;
  });
  const buffer = Buffer.from(['job_id,started_at,finished_at,status', ...rows].join('\n'));
  const { page } = await open('#/import');
  const importLog = async () => {
    await page.locator('input[type=file]').setInputFiles({ name: 'day.csv', mimeType: 'text/csv', buffer });
    await button(page, 'Replay').click();
    await ownRun.waitFor();
  };
  const ownRun = page.getByTitle(/^In your log: 2026-11-17/);
  await importLog();
  await page.goBack();
  await page.getByRole('heading', { name: 'Import a log' }).waitFor();
  await page.goForward();
  await ownRun.waitFor();
  await page.reload();
  await page.getByRole('heading', { name: 'Open your file again' }).waitFor();
  await importLog();
});

/** Celery tasks of a class with a long name, of which every third fails with a long message. */
function createWordyLog(): string {
  const lines = Array.from({ length: 9 }, (_, job) => {
    const task = `Task shop.${'reconciliation_'.repeat(6)}${job % 2 ? 'daily' : 'hourly'}[4b2e7245-e07b-49d8-8a55-27a25fb65b1${job}]`;
    const end = job % 3 ? 'succeeded in 1.0s: None' : `raised unexpected: KeyError('${'customer'.repeat(12)}')`;
    return [
      `[2026-03-10 10:1${job}:00,000: INFO/MainProcess] ${task} received`,
      `[2026-03-10 10:1${job}:01,000: ${job % 3 ? 'INFO' : 'ERROR'}/ForkPoolWorker-1] ${task} ${end}`,
    ];
  });
  return lines.flat().join('\n');
}

for (const [name, device, colorScheme] of [
  ['laptop', LAPTOP, 'light'],
  ['projector', PROJECTOR, 'dark'],
  ['phone', PHONE, 'dark'],
] as const)
  test(`the report fits a ${name}, is accessible, and opens again from the replay`, async ({ open }) => {
    const { page } = await open('#/import', { ...device, colorScheme });
    await page
      .locator('input[type="file"]')
      .setInputFiles({ name: 'shop.log', mimeType: 'text/plain', buffer: Buffer.from(createWordyLog()) });
    const dialog = page.getByRole('dialog', { name: 'What your log shows' });
    const error = dialog.getByRole('table', { name: 'Errors' }).getByRole('rowheader', { name: 'customer'.repeat(12) });
    await error.waitFor();
    for (const summary of await dialog.locator('summary').all()) await summary.press('Enter');
    expect(await dialog.evaluate((element) => element.scrollWidth - element.clientWidth)).toBe(0);
    expect(await findAccessibilityViolations(page, 'dialog')).toEqual([]);

    await button(page, 'Replay').click();
    await pause(page);
    await chooseFromMenu(page, /Your log’s report/);
    await error.waitFor();
    await page.keyboard.press('Escape');
    await expect.poll(() => button(page, 'Menu$').evaluate((element) => element === document.activeElement)).toBe(true);
  });
