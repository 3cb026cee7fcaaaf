import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import type { Page } from 'playwright';
import {
  button,
  chooseFromMenu,
  dropFileOnPage,
  expect,
  findAccessibilityViolations,
  getHorizontalOverflow,
  getPositionMicros,
  goTo,
  LAPTOP,
  PHONE,
  pickTool,
  pressProcess,
  reloadWhenIdle,
  scrubTo,
  speedUpPlayback,
  test,
  waitForIdle,
  waitForPlayer,
} from '../../support/journey.ts';
import { runCli } from '../../support/runCli.ts';

const STORY = '#/story?s=sandbox-retries&r=3&do=set:failureProbability=0.8@7000&t=20000';
const HEADLINE = 'INC-412: <b>payments</b> failed {12} *twice*';

const field = (page: Page, label: string) => page.getByLabel(label, { exact: true });
const heading = (page: Page, name: string) => page.getByRole('heading', { name, exact: true });
const screen = (page: Page, name: string) => page.locator(`[data-story="${name}"]`);

async function edit(page: Page): Promise<void> {
  await button(page, 'Edit$').press('Enter');
  await page
    .getByLabel(/^Step at/)
    .first()
    .waitFor();
}

async function addStep(page: Page, seconds: number, text: string): Promise<void> {
  await field(page, 'Moment').fill(String(seconds * 1_000));
  await button(page, `Add a step at ${seconds} s`).click();
  await page.keyboard.insertText(text);
}

async function addBet(page: Page): Promise<void> {
  await button(page, 'Add a bet').click();
  await field(page, 'Question').fill('Do they all succeed?');
  await field(page, 'Answer 1').fill('They do');
  await field(page, 'Answer 2').fill('Some fail');
  await field(page, 'Answer 2 is right').check();
}

async function getAddress(page: Page): Promise<string> {
  await waitForIdle(page);
  return new URL(page.url()).hash;
}

async function download(page: Page, name: string): Promise<Buffer> {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  return readFile(await file.path());
}

test.for([LAPTOP, PHONE])(
  'the address is the story for readers, and the editor for its author',
  async (device, { open }) => {
    const { page } = await open(STORY, device);
    await edit(page);
    await field(page, 'Headline').fill(HEADLINE);
    await addStep(page, 5, 'All was quiet.');
    await page.getByRole('button', { name: /^Point at worker 2/i }).click();
    await page.getByText(/^Use your own names/).click();
    await field(page, 'Job').fill('delivery');
    await page
      .getByLabel(/^Step at/)
      .filter({ hasText: /delivery \d/i })
      .first()
      .waitFor();
    await field(page, 'Your name (optional)').fill('Dana');
    expect(await findAccessibilityViolations(page)).toEqual([]);
    expect(await getHorizontalOverflow(page)).toBe(0);
    const address = await getAddress(page);

    await reloadWhenIdle(page);
    expect(await field(page, 'Headline').inputValue()).toBe(HEADLINE);
    expect(await field(page, 'Step at 5 s').inputValue()).toBe('All was quiet.');

    const { page: reader } = await open(address, device);
    await heading(reader, HEADLINE).waitFor();
    await reader.getByText('By Dana').waitFor();
    await reader
      .getByRole('region', { name: /^Measured/ })
      .getByText(/deliveries/)
      .first()
      .waitFor();
    expect(await reader.getByRole('textbox').count()).toBe(0);
    expect(await findAccessibilityViolations(reader)).toEqual([]);
    await reader.keyboard.press('PageDown');
    await screen(reader, 'steps').getByText('All was quiet.').waitFor();
    await reader.locator('[data-address="worker-2"] [data-meant]').waitFor({ state: 'attached' });
  },
);

test('a change to the run hides what it may have made false, until the author confirms it', async ({ open }) => {
  const { page } = await open(STORY, LAPTOP);
  await edit(page);
  await field(page, 'Headline').fill(HEADLINE);
  await addStep(page, 5, 'All was quiet.');
  await addStep(page, 18, 'Still failing.');
  await addBet(page);
  await button(page, 'Change the run').click();
  await waitForPlayer(page);
  await scrubTo(page, 10_000);
  await page.getByRole('switch', { name: /^Idempotent/ }).click();
  expect(await getAddress(page)).not.toContain('dare=');
  await page.getByRole('link', { name: /^Back to your story/ }).click();
  await expect.poll(() => page.getByRole('button', { name: 'Still true' }).count()).toBe(4);

  const { page: reader } = await open(await getAddress(page), PHONE);
  await reader.getByRole('heading', { name: /gave up on/ }).waitFor();
  expect(await heading(reader, HEADLINE).count()).toBe(0);
  for (let count = 0; count < 12; count++) {
    expect(await reader.getByText(/All was quiet|Still failing|Do they all succeed/).count()).toBe(0);
    await reader.keyboard.press('PageDown');
  }
  await screen(reader, 'comparison').waitFor();

  await button(page, 'Confirm all').click();
  await goTo(reader, await getAddress(page));
  await reader.getByRole('button', { name: 'Some fail' }).click();
  await reader.getByText('All was quiet.').waitFor();

  // It's still one story.
  await goTo(page, '#/workshops');
  await page.getByRole('link', { name: HEADLINE }).waitFor();
  expect(await page.getByRole('region', { name: 'Your stories' }).getByRole('link').count()).toBe(1);
});

const listStories = (page: Page) => page.getByRole('region', { name: 'Your stories' }).getByRole('link');

test('stories with the same words stay apart, and each keeps its key', async ({ open }) => {
  const { page } = await open('#/', LAPTOP);
  for (const run of ['crash:consumer-1@8900&t=25000', 'crash:consumer-2@15000&t=30000']) {
    await goTo(page, `#/story?s=sandbox-stream&r=7&do=${run}&e=7`);
    await edit(page);
    await page.getByText(/^Use your own names/).click();
    await field(page, 'Consumer').fill('indexer');
  }
  await goTo(page, '#/workshops');
  await expect
    .poll(() => listStories(page).allInnerTexts())
    .toEqual([expect.stringContaining('Indexer 2'), expect.stringContaining('Indexer 1')]);
  const [newer] = await listStories(page).allInnerTexts();
  await listStories(page).last().click();
  await button(page, 'Read it').click();
  await button(page, 'Watch it happen').click();
  await edit(page);
  await field(page, 'Headline').fill('The older one');

  // The reader's page and the player still have the earlier wording.
  await page.goBack();
  await page.goBack();
  await page.getByRole('link', { name: 'Try it yourself' }).press('Enter');
  await page.getByRole('link', { name: /^Back to your story/ }).click();
  expect(await field(page, 'Headline').inputValue()).toBe('The older one');
  expect(await button(page, 'Still true').count()).toBe(0);
  await field(page, 'Headline').fill('Still the older one');
  await goTo(page, '#/workshops');
  await expect.poll(() => listStories(page).allInnerTexts()).toEqual([newer, 'Still the older one']);
  expect(await findAccessibilityViolations(page)).toEqual([]);
});

test('a reader keeps their bet, and a run that they change loses its headline and byline', async ({ open }) => {
  const { page } = await open(STORY, LAPTOP);
  await edit(page);
  await field(page, 'Headline').fill(HEADLINE);
  await field(page, 'Your name (optional)').fill('Dana');
  await addBet(page);
  const { page: reader } = await open(await getAddress(page), LAPTOP);
  await button(reader, 'Some fail').click();
  await screen(reader, 'steps').waitFor();
  await waitForIdle(reader);
  for (let count = 0; count < 12; count++) await reader.keyboard.press('PageDown');
  await reader.getByRole('link', { name: 'Try it yourself' }).press('Enter');
  await waitForPlayer(reader);
  await reader.getByRole('switch', { name: /^Idempotent/ }).click();
  const changed = await getAddress(reader);
  expect(await reader.title()).not.toContain('INC-412');
  expect(await reader.getByText(/INC-412|Dana/).count()).toBe(0);
  await reader.goBack();
  await screen(reader, 'comparison').waitFor();
  // The second act lies between the summary and the bars.
  while (!(await screen(reader, 'summary').isVisible())) {
    await reader.goBack();
    await waitForIdle(reader);
  }
  await reader.getByText('You were right:').waitFor();

  await goTo(reader, changed.replace('#/play', '#/story'));
  await reader.getByRole('heading', { name: /gave up on \d+.jobs/ }).waitFor();
  expect(await reader.getByText(/^By |INC-412/).count()).toBe(0);
});

test('the editor says what a field or a link leaves out', async ({ open }) => {
  const { page } = await open(STORY, LAPTOP);
  await edit(page);
  await field(page, 'Headline').fill('x'.repeat(200));
  expect(await page.getByRole('alert').count()).toBe(0);
  await field(page, 'Headline').fill('y'.repeat(201));
  await page.getByRole('alert').getByText('200 characters').waitFor();
  await button(page, 'Add a bet').click();
  await field(page, 'Question').fill('Do they all succeed?');
  await button(page, 'Copy link').click();
  await page
    .getByRole('status')
    .getByText(/won’t get the bet/)
    .waitFor();
});

test('a story follows a second tab, can be restored, and travels in the work file', async ({ open }) => {
  const { page } = await open(STORY, LAPTOP);
  await edit(page);
  await field(page, 'Headline').fill('First words');
  const tab = await page.context().newPage();
  await tab.goto(new URL('#/workshops', page.url()).href);
  await tab.getByRole('link', { name: 'First words' }).click();
  await field(tab, 'Headline').fill(HEADLINE);
  await expect.poll(() => field(page, 'Headline').inputValue()).toBe(HEADLINE);
  await tab.close();
  await button(page, 'Versions').click();
  await page.getByRole('dialog').getByText('First words').waitFor();

  await goTo(page, '#/workshops');
  await page.getByRole('region', { name: 'Your stories' }).getByRole('button', { name: 'Delete' }).click();
  await page.reload();
  await button(page, 'Restore').click();
  const work = await download(page, 'Download my work');

  const { page: other } = await open('#/workshops', PHONE);
  await dropFileOnPage(other, 'work.json', work);
  await other.getByRole('dialog').getByRole('button', { name: 'Done' }).click();
  await other.getByRole('link', { name: HEADLINE }).click();
  expect(await field(other, 'Headline').inputValue()).toBe(HEADLINE);
});

test('a story that is too long for a link becomes a file', async ({ open }) => {
  const { page } = await open(STORY, LAPTOP);
  await edit(page);
  await field(page, 'Headline').fill(HEADLINE);
  // Hashes don't compress.
  const getNoise = (seed: number) =>
    Array.from({ length: 22 }, (_, index) => createHash('sha512').update(`${seed}.${index}`).digest('base64')).join(
      ' ',
    );
  for (let count = 1; count <= 12; count++) await addStep(page, count / 2, getNoise(count));
  await button(page, 'Download the file').waitFor();
  await reloadWhenIdle(page);
  expect(await field(page, 'Step at 6 s').inputValue()).toBe(getNoise(12));
  const file = await download(page, 'Download the file');

  const { page: reader } = await open('#/', LAPTOP);
  await dropFileOnPage(reader, 'story.json', file);
  await heading(reader, HEADLINE).waitFor();
  await reader.getByRole('link', { name: 'Try it yourself' }).click();
  await waitForPlayer(reader);
});

test.for(['your-queue', 'noisy-tenant'])(
  '%s, which is no playground, can be told as a story',
  async (preset, { open }) => {
    const { page } = await open(`#/play?s=${preset}&t=3000`, LAPTOP);
    await waitForPlayer(page);
    await chooseFromMenu(page, /^Tell the story/);
    await field(page, 'Headline').fill(HEADLINE);
    await button(page, 'Add a step at 3 s').click();
    await page.keyboard.type('It began here.');
    const { page: reader } = await open(await getAddress(page), PHONE);
    await button(reader, '(Watch it happen|Skip the bet)').click();
    await screen(reader, 'steps').getByText('It began here.').waitFor();
    expect(await getHorizontalOverflow(reader)).toBe(0);
  },
);

test('an incident is told without touching the address', async ({ open }) => {
  const { page } = await open('#/play?s=sandbox-slow-store', LAPTOP);
  await waitForPlayer(page);
  await page.getByRole('slider', { name: 'Slow store' }).press('ArrowRight');
  await button(page, 'Edit actions').click();
  await field(page, 'Times slower').fill('12');
  await field(page, 'Time in seconds').fill('10');
  await field(page, 'Duration in seconds').fill('40');
  await button(page, 'Skip to the result').click();
  await button(page, 'Share').click();
  await button(page, 'Edit the story').click();
  await field(page, 'Headline').fill(HEADLINE);
  await page.getByText(/^Use your own names/).click();
  await field(page, 'Job').fill('payment');
  await field(page, 'Photo store').fill('payments database');

  const { page: reader } = await open(await getAddress(page), PHONE);
  await heading(reader, HEADLINE).waitFor();
  const measured = await reader.getByRole('region', { name: /^Measured/ }).innerText();
  for (const fact of [/payments database/, /done twice/, /idempoten/i]) expect(measured).toMatch(fact);
  expect(await reader.locator('body').innerText()).not.toMatch(/photo/i);
});

test('“Tell your incident” leads through a playground to a story about the author’s harm, in their words', async ({
  open,
}) => {
  const why = 'Our <b>proxy</b> had {no} health checks.';
  const { page } = await open('#/', LAPTOP);
  await button(page, 'Tell your incident').click();
  await page.getByRole('link', { name: /^Uneven workers/ }).waitFor();
  expect(await findAccessibilityViolations(page)).toEqual([]);
  await page.getByRole('link', { name: /^Uneven workers/ }).click();
  await waitForPlayer(page);
  await button(page, 'Kill a worker').click();
  await speedUpPlayback(page);
  await expect.poll(() => getPositionMicros(page)).toBeGreaterThan(25_000_000);
  await page.getByRole('link', { name: /^Write your story/ }).click();

  const getHeadline = () => field(page, 'Headline').inputValue();
  await expect.poll(getHeadline).toMatch(/lost/);
  await field(page, 'Why').fill(why);
  await page.getByRole('radio', { name: 'Timeouts' }).check();
  await expect.poll(getHeadline).toMatch(/timeout|timed out|gave up/);
  const help = await field(page, 'What helps').inputValue();
  await field(page, 'What helps').fill('');
  await field(page, 'Why').focus();
  expect(await field(page, 'What helps').inputValue()).toBe(help);

  const { page: reader } = await open(await getAddress(page), PHONE);
  await reader.getByRole('heading', { name: /timeout|timed out|gave up/ }).waitFor();
  await reader.getByText(why, { exact: true }).waitFor();
});

test('“Write your story” stays when its author chooses another setup or system', async ({ open }) => {
  const { page } = await open('#/', LAPTOP);
  const write = page.getByRole('link', { name: /^Write your story/ });
  await button(page, 'Tell your incident').click();
  await page.getByRole('link', { name: /^Uneven workers/ }).click();
  await waitForPlayer(page);
  await page.getByRole('radiogroup', { name: 'Setup' }).getByText('Overload').click();
  await expect.poll(() => getAddress(page)).toContain('s=sandbox-overload');
  await write.waitFor();
  await page.locator('a[href*="s=sandbox-leader"]').first().click();
  await button(page, 'Kill the leader').click();
  await reloadWhenIdle(page);
  await write.click();
  await field(page, 'Headline').waitFor();
});

test('a changed run’s address has none of the withheld words, but its tab keeps them', async ({ open }) => {
  const { page: author } = await open(STORY, LAPTOP);
  await edit(author);
  await field(author, 'Headline').fill(HEADLINE);
  // This browser has no saved story to take the words from.
  const { page } = await open((await getAddress(author)).replace('#/story', '#/play'), LAPTOP);
  await waitForPlayer(page);
  await scrubTo(page, 10_000);
  await pickTool(page, 'Kill');
  await pressProcess(page, 'worker-1');
  const address = await getAddress(page);
  expect((await runCli(['open', address])).stdout).toMatch(/"stale": true/);
  expect((await runCli(['open', address])).stdout).not.toContain('INC-412');
  await page.reload();
  await waitForPlayer(page);
  await button(page, 'Share').click();
  await button(page, 'Review the story').click();
  await expect.poll(() => field(page, 'Headline').inputValue()).toBe(HEADLINE);
});
