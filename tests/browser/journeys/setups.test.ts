import type { Locator, Page } from 'playwright';
import { describe } from 'vitest';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { createLink } from '#page/state/links.ts';
import type { Theme } from '#page/ui/theme.ts';
import { readCases } from '../../runs/dares/cases.ts';
import { playSetup } from '../../runs/dares/playSetup.ts';
import { fastForwardTo, fastForwardUntil } from '../../support/frameClock.ts';
import {
  button,
  expect,
  findAccessibilityViolations,
  goTo,
  LAPTOP,
  openControls,
  PHONE,
  PROJECTOR,
  speedUpPlayback,
  test,
  waitForIdle,
} from '../../support/journey.ts';
import { liveTest } from '../../support/liveSession.ts';
import { getPlayground, getPlaygroundPreset, SETUP_IDS } from '../../support/playground/driver.ts';

const card = (page: Page) => page.locator('[data-dare]');

/** The sweep below presses hundreds of buttons, so it skips the pointer's waits. */
const press = (page: Page, selector: string) => page.locator(selector).dispatchEvent('click');

/** What scrolls, is cut off or leaves its region: the page, and anything in the controls or the readout. */
const findOverflows = (page: Page) =>
  page.evaluate(() => {
    const { scrollWidth, scrollHeight } = document.documentElement;
    const found = scrollWidth > innerWidth || scrollHeight > innerHeight ? ['the page'] : [];
    for (const region of document.querySelectorAll('[data-panel], [aria-label="How it is doing"]')) {
      const bounds = region.getBoundingClientRect();
      // A list that is long enough for headings may scroll.
      const longList = region.querySelector('h3 + [data-fix]')?.parentElement;
      for (const element of region.querySelectorAll('div, fieldset, section, button, label, p')) {
        if (element.clientWidth <= 1 || !element.checkVisibility()) continue;
        const { top, bottom, right } = element.getBoundingClientRect();
        const mayScroll = longList && (longList.contains(element) || element.contains(longList));
        const hidden =
          getComputedStyle(element).overflowY === 'visible' ? 0 : element.scrollHeight - element.clientHeight;
        const excess = Math.max(
          right - bounds.right,
          element.scrollWidth - element.clientWidth,
          ...(mayScroll ? [] : [bounds.top - top, bottom - bounds.bottom, hidden]),
        );
        if (excess > 1) found.push(`${element.textContent.slice(0, 50)}: ${Math.round(excess)} px`);
      }
    }
    const status = document.querySelector('[data-status]')!.parentElement!;
    const fontPx = Number.parseFloat(getComputedStyle(status).fontSize);
    // A sentence without a shorter wording may take three small lines.
    const [minPx, maxLines] = status.dataset.fit === 'smallest' ? [12, 3] : [14, 2];
    if (fontPx < minPx || status.scrollHeight >= (maxLines + 1) * fontPx)
      found.push(`not ${maxLines} readable lines: ${status.textContent}`);
    return found;
  });

/** How much of an element is neither scrolled out of view nor cut off, to two decimals. */
const getVisibleShare = (locator: Locator) =>
  locator.evaluate(
    (element) =>
      new Promise<number>((resolve) =>
        new IntersectionObserver(([entry]) => resolve(Number(entry!.intersectionRatio.toFixed(2)))).observe(element),
      ),
  );

async function toLink(scenario: Scenario, viewMs: number, theme: Theme, dare?: string): Promise<string> {
  await loadCatalogue(scenario.world);
  return createLink(scenario, { viewMs, theme, ...(dare && { dare }) })!;
}

/** The solution of a dare that ends with a fix, so that its run has a counterfactual. */
function playSolutionWithFix(preset: string) {
  const rowIds = getPlayground(preset).fixes.map(({ id }) => id);
  const cases = Object.entries(readCases(preset).dares).map(([dareId, dare]) => ({ ...dare, dareId }));
  const { solution, seconds, dareId } =
    cases.find(({ solution }) => rowIds.includes(solution.at(-1)![1])) ??
    cases.find(({ solution }) => solution.some(([, control]) => rowIds.includes(control)))!;
  return { ...playSetup(preset, solution, seconds), dareId };
}

/** The run that solves a dare, and the lesson that it ends with. */
function solveDare(preset: string, index: number) {
  const dare = getPlayground(preset).dares[index]!;
  const { solution, seconds } = readCases(preset).dares[dare.id]!;
  const run = playSetup(preset, solution, seconds, { dares: [dare], endsWhenSolved: true });
  return { ...run, lesson: run.progress[0]!.lesson! };
}

const DARES = SETUP_IDS.flatMap((preset) =>
  getPlayground(preset).dares.map((dare, index) => ({ preset, index, dare })),
);

/** The three dares with the longest text of one kind. */
const findLongest = (getText: (entry: (typeof DARES)[number]) => string) =>
  DARES.map((entry) => ({ ...entry, text: getText(entry) }))
    .toSorted((a, b) => b.text.length - a.text.length)
    .slice(0, 3);

/** A run at a moment when one of its set-up's fixes would help. */
function toHarmLink(preset: string): Promise<string> {
  const { steps, askAt } = Object.values(readCases(preset).gains).find(({ askAt }) => askAt !== undefined)!;
  const rowIds = getPlayground(preset).fixes.map(({ id }) => id);
  const fix = steps.findLast(([, control]) => rowIds.includes(control));
  const { scenario, endMicros } = playSetup(
    preset,
    steps.filter((step) => step !== fix),
    askAt!,
  );
  return toLink(scenario, Math.floor(endMicros / 1_000), 'light');
}

/** The labels, figures and comparisons that reach out of their meter or the window. */
const findSpills = (page: Page) =>
  page.locator('[data-meter] > *').evaluateAll((parts) =>
    parts.flatMap((part) => {
      const [box, meter] = [part.getBoundingClientRect(), part.parentElement!.getBoundingClientRect()];
      const isInside =
        box.top > meter.top && box.bottom < meter.bottom && box.right < Math.min(meter.right, innerWidth);
      return part.checkVisibility() && !isInside ? [part.textContent] : [];
    }),
  );

test.for([320, 390])(
  'a paused phone of %d px shows what each fix has gained, inside its meters',
  async (width, { open }) => {
    const { page } = await open('#/limits', { ...PHONE, viewport: { width, height: 664 } });
    for (const preset of SETUP_IDS) {
      const base = getPlaygroundPreset(preset);
      await goTo(page, await toLink(base, base.opensAtMs! + 10_000 * base.speed, 'light'));
      await page.locator('[data-status]').getByText(getPlayground(preset).summary).waitFor();
      await waitForIdle(page);
      expect.soft(await findSpills(page), preset).toEqual([]);

      const { steps, seconds = 20 } = Object.values(readCases(preset).gains)[0]!;
      const { scenario, endMicros } = playSetup(preset, steps, Math.max(...steps.map(([second]) => second)) + seconds);
      await goTo(page, await toLink(scenario, Math.floor(endMicros / 1_000), 'light'));
      await page
        .locator('[data-meter][data-gain="1"] small')
        .getByText(/^without (?!it$)/)
        .waitFor();
      await waitForIdle(page);
      expect.soft(await findSpills(page), `${preset}, with a fix`).toEqual([]);
    }
  },
);

test('the projector theme fits a window that is higher than it is wide', async ({ open }) => {
  const { page } = await open('#/limits', { ...PROJECTOR, viewport: { width: 820, height: 900 } });
  const base = getPlaygroundPreset('sandbox-retries');
  await goTo(page, await toLink(base, base.opensAtMs!, 'projector'));
  await page.locator('[data-meter]').first().waitFor();
  await waitForIdle(page);
  const timeline = page.getByRole('region', { name: 'Transport' }).getByRole('slider');
  expect((await timeline.boundingBox())!.width).toBeGreaterThanOrEqual(140);
  expect(await findOverflows(page)).toEqual([]);
});

/** Those with the most controls and the longest labels. */
const CROWDED = ['sandbox-retries', 'sandbox-leader', 'sandbox-reads'];

describe.each([
  { name: 'laptop', device: LAPTOP, theme: 'light', presets: SETUP_IDS },
  { name: 'projector', device: PROJECTOR, theme: 'projector', presets: CROWDED },
  { name: 'phone', device: PHONE, theme: 'dark', presets: SETUP_IDS },
  {
    name: 'narrow phone',
    device: { ...PHONE, viewport: { width: 360, height: 664 } },
    theme: 'light',
    presets: CROWDED,
  },
] as const)('on a $name', ({ name, device, theme, presets }) => {
  const tabs = 'hasTouch' in device ? ['Break it', 'Fix it', 'Dares'] : [];

  async function expectToFit(page: Page, preset: string): Promise<void> {
    const base = getPlaygroundPreset(preset);
    await goTo(page, await toLink(base, base.opensAtMs!, theme));
    // The previous set-up was left playing.
    await button(page, 'Play$').waitFor();
    await waitForIdle(page);
    if (tabs.length > 0) await press(page, '[data-dare-line]');
    await card(page).getByText(getPlayground(preset).dares[0].say).waitFor();
    const overflows: string[] = [];
    const measure = async (state: string) =>
      overflows.push(...(await findOverflows(page)).map((overflow) => `${state}: ${overflow}`));
    async function measureTabs(state: string): Promise<void> {
      for (const tab of tabs) {
        await press(page, `[role="tab"]:has-text("${tab}")`);
        await measure(state);
      }
      await card(page).waitFor();
      await measure(state);
    }

    await page
      .locator('[data-meter]')
      .nth(tabs.length > 0 ? 2 : 3)
      .waitFor();
    await page.evaluate(() => document.fonts.ready);
    await measureTabs('paused');
    for (const index of [2, 1, 0]) {
      await press(page, '[data-dare] [aria-haspopup]');
      await press(page, `[role="menuitemradio"] >> nth=${index}`);
      await measure('dare');
      await press(page, '[data-dare] [aria-pressed]');
      await measure('hint');
    }
    for (const track of name === 'laptop' ? await page.locator('[data-panel] [type="range"]').all() : [])
      expect((await track.boundingBox())!.width, preset).toBeGreaterThanOrEqual(140);

    const { scenario, endMicros, dareId } = playSolutionWithFix(preset);
    await page.evaluate(() => sessionStorage.clear());
    await goTo(page, await toLink(scenario, Math.floor(endMicros / 1_000), theme, dareId));
    if (tabs.length === 0) await button(page, 'Show the dare').click();
    await card(page).getByText('Solved in this run').waitFor();
    await measureTabs('solved');
    if (name === 'laptop' || preset === SETUP_IDS[0])
      expect.soft(await findAccessibilityViolations(page), preset).toEqual([]);
    await button(page, 'Play$').dispatchEvent('click');
    await button(page, 'Pause').waitFor();
    await measureTabs('playing');
    expect.soft(overflows, `${preset}: ${[...new Set(overflows)].join(' | ')}`).toEqual([]);
  }

  test('each set-up fits: paused, with each hint, and playing with a counterfactual', async ({ open }) => {
    const { page } = await open('#/limits', device);
    for (const preset of presets) await expectToFit(page, preset);
  });

  test('each of the web app’s fixes can be scrolled into view', async ({ open }) => {
    const { page } = await open(`#/play?s=sandbox-web-app&theme=${theme}`, device);
    if (tabs.length > 0) await openControls(page, 'Fix it');
    for (const { id } of getPlayground('sandbox-web-app').fixes) {
      const row = page.locator(`[data-fix="${id}"]`);
      await row.scrollIntoViewIfNeeded();
      expect(await getVisibleShare(row), id).toBeGreaterThan(0.95);
    }
  });

  test('each setup’s summary fits at full size', async ({ open }) => {
    const { page } = await open('#/limits', device);
    for (const preset of SETUP_IDS) {
      const base = getPlaygroundPreset(preset);
      await goTo(page, await toLink(base, base.opensAtMs!, theme));
      await page.locator('[data-status]').getByText(getPlayground(preset).summary).waitFor();
      await page.evaluate(() => document.fonts.ready);
      await waitForIdle(page);
      expect.soft(await page.locator('p:has(> [data-status])').getAttribute('data-fit'), preset).toBeNull();
      expect.soft(await findOverflows(page), preset).toEqual([]);
    }
  });

  test('the longest goals, steps, hints and lessons of the dares fit', async ({ open }) => {
    const { page } = await open('#/limits', device);
    async function openMenu(scenario: Scenario, viewMs: number, preset: string, dareId?: string): Promise<void> {
      await goTo(page, '#/limits');
      await page.locator('[data-panel]').waitFor({ state: 'detached' });
      await page.evaluate(() => sessionStorage.clear());
      await goTo(page, await toLink(scenario, viewMs, theme, dareId));
      await button(page, 'Play$').waitFor();
      await waitForIdle(page);
      const hasActions = scenario.script.length > getPlaygroundPreset(preset).script.length;
      if (tabs.length === 0 && hasActions) await button(page, 'Show the dare').click();
      // A link's dare opens its tab by itself.
      if (tabs.length > 0 && dareId === undefined) await openControls(page, 'Dares');
      await page.evaluate(() => document.fonts.ready);
      await press(page, '[data-dare] [aria-haspopup]');
      await page.getByRole('menuitemradio', { name: getPlayground(preset).dares[0].say }).waitFor();
    }
    const openUntouched = (preset: string) =>
      openMenu(getPlaygroundPreset(preset), getPlaygroundPreset(preset).opensAtMs!, preset);
    const select = (index: number) => press(page, `[role="menuitemradio"] >> nth=${index}`);
    async function expectInView(region: Locator, text: string): Promise<void> {
      const element = region.getByText(text).last();
      await element.waitFor();
      expect.soft(await getVisibleShare(element), text).toBe(1);
      expect.soft(await findOverflows(page), text).toEqual([]);
    }

    for (const { preset, text } of findLongest(({ dare }) => dare.say)) {
      await openUntouched(preset);
      expect.soft(await getVisibleShare(page.getByRole('menu').getByText(text)), text).toBe(1);
    }

    const stages = DARES.flatMap((entry) =>
      entry.dare.stages.map((stage, stageIndex) => ({ ...entry, ...stage, stageIndex })),
    );
    const longestStages = (['say', 'hint'] as const).flatMap((key) =>
      stages.toSorted((a, b) => b[key].length - a[key].length).slice(0, 3),
    );
    for (const { preset, index, stageIndex, say: text, hint } of longestStages) {
      const { scenario, samples } = solveDare(preset, index);
      const sample = samples.findIndex(({ progress }) => progress[0]!.metCount === stageIndex);
      const toRunMs = (at: number) => Math.ceil(scenario.opensAtMs! + at * 500 * scenario.speed);
      // Without the solution's later actions, the dare stays at this step.
      const script = scenario.script.filter(({ atMs }) => atMs < toRunMs(sample));
      await openMenu({ ...scenario, script }, toRunMs(sample + 2), preset);
      await select(index);
      await expectInView(card(page), text);
      await press(page, '[data-dare] [aria-pressed]');
      await expectInView(card(page), hint);
      if (tabs.length > 0) await expectInView(page.locator('[data-dare-line]'), text);
    }

    for (const { preset, index, dare, text } of findLongest(({ preset, index }) => solveDare(preset, index).lesson)) {
      const { solution, seconds } = readCases(preset).dares[dare.id]!;
      const { scenario, endMicros } = playSetup(preset, solution, seconds, { dares: [] });
      await openMenu(scenario, Math.ceil(endMicros / 1_000), preset, dare.id);
      await select(index);
      await expectInView(card(page), text);
    }
  });
});

test('on a phone, the cause shows before the offers in any set-up, and in a workshop', async ({ open }) => {
  const { page } = await open('#/', PHONE);
  const links = await Promise.all(SETUP_IDS.map(toHarmLink));
  for (const link of [...links, links[0]!.replace('#/play?', '#/learn/01-work-queues?step=sandbox&')]) {
    await goTo(page, link);
    await page.locator('[data-why]').waitFor({ state: 'detached' });
    await waitForIdle(page);
    await page.getByRole('region', { name: 'How it is doing' }).getByRole('button', { name: 'Why?' }).tap();
    const steps = page.locator('[data-why] ol');
    const tryIt = page.locator('[data-watch]').first();
    await Promise.all([steps.waitFor(), tryIt.waitFor()]);
    const { y, height } = (await steps.boundingBox())!;
    expect.soft(y + height, link).toBeLessThanOrEqual((await tryIt.boundingBox())!.y);
    expect.soft(await getVisibleShare(steps.getByRole('listitem').first()), link).toBe(1);
    await tryIt.tap({ trial: true });
  }
});

test('on a projector, the status line is as large as the body text, and is not cut off', async ({ open }) => {
  const query = 's=sandbox-queue&r=3&do=set:failureProbability=0.9@9000,set:maxAttempts=5@20000&t=31000&e=7';
  const { page } = await open(`#/play?${query}&theme=projector`, PROJECTOR);
  await page.locator('[data-counterfactual]').first().waitFor();
  await page.evaluate(() => document.fonts.ready);
  const remPx = await page.evaluate(() => Number.parseFloat(getComputedStyle(document.documentElement).fontSize));
  const sentences = await page.locator('p:has(> [data-status]) span:not(:has(span), :empty)').all();
  expect(sentences.length).toBeGreaterThan(1);
  for (const sentence of sentences) {
    const fontPx = await sentence.evaluate((element) => Number.parseFloat(getComputedStyle(element).fontSize));
    expect(fontPx).toBeGreaterThanOrEqual(remPx);
    expect(await getVisibleShare(sentence)).toBe(1);
  }
  expect(await findOverflows(page)).toEqual([]);
});

test('a dare solved by keyboard stays solved after a reload, and the front page counts it', async ({ open }) => {
  const { page } = await open('#/play?s=sandbox-counter', LAPTOP);
  const apps = page.getByRole('slider', { name: 'App instances' });
  const { lesson } = solveDare('sandbox-counter', 0);
  const measureDistance = async () => {
    const { y, height } = (await card(page).boundingBox())!;
    return (await apps.boundingBox())!.y - y - height;
  };
  const distance = await measureDistance();
  await apps.press('End');
  await fastForwardTo(card(page).getByText('step 2 of 2'));
  await button(page, 'Update').press('ArrowDown');
  await page.getByRole('menuitemradio', { name: 'Version check' }).press('Enter');
  await speedUpPlayback(page);
  await card(page).getByText(lesson).waitFor();
  expect(await measureDistance()).toBeCloseTo(distance, 0);
  await page.reload();
  await card(page).getByText('Dare 1 solved').waitFor();
  await goTo(page, '#/');
  await page
    .getByRole('list', { name: 'Shared state' })
    .getByRole('link', { name: /1 of 9 dares/ })
    .waitFor();
});

for (const { input, device, theme } of [
  { input: 'mouse', device: LAPTOP, theme: 'light' },
  { input: 'keyboard', device: PROJECTOR, theme: 'projector' },
  { input: 'touch', device: PHONE, theme: 'dark' },
] as const)
  test(`Redrive appears with the dead letters, moves no control, and works by ${input}`, async ({ open }) => {
    const { page } = await open(`#/play?s=sandbox-retries&theme=${theme}`, device);
    if (input === 'touch') await openControls(page, 'Break it');
    await button(page, 'Poison a job').click();
    if (input === 'touch') await openControls(page, 'Fix it');
    const fixes = page.getByRole('group', { name: 'Fix it' });
    const redrive = fixes.getByRole('button', { name: 'Redrive' });
    const measureControls = () =>
      fixes
        .locator('button, input')
        .evaluateAll((controls) => controls.map((control) => control.getBoundingClientRect().toJSON()));
    await fastForwardTo(redrive);
    await page.evaluate(() => document.fonts.ready);
    const boxes = await measureControls();
    if (input === 'keyboard') await redrive.press('Enter');
    else await (input === 'touch' ? redrive.tap() : redrive.click());
    await expect.poll(() => page.url()).toContain('redrive');
    if (input === 'keyboard') expect(await redrive.evaluate((element) => element.matches(':focus'))).toBe(true);

    await goTo(page, `#/play?s=sandbox-retries&t=6000&theme=${theme}`);
    await redrive.evaluateAll((elements) => elements.map((element) => element.blur()));
    await redrive.waitFor({ state: 'hidden' });
    await page.mouse.move(0, 0);
    await expect.poll(measureControls).toEqual(boxes);
  });

test('a finger picks a set-up in the title menu, and a fix in its menu', async ({ open }) => {
  const { page } = await open('#/play?s=sandbox-database&theme=dark', PHONE);
  await button(page, 'Playgrounds').tap();
  await page.getByRole('menuitemradio', { name: 'Counter' }).tap();
  await button(page, 'Pause').tap();
  expect(page.url()).toMatch(/s=sandbox-counter.*theme=dark/);
  await openControls(page, 'Fix it');
  await button(page, 'Update').tap();
  expect(await findAccessibilityViolations(page)).toEqual([]);
  await page.getByRole('menuitemradio', { name: 'Atomic update' }).tap();
  await page.getByText('The cost: The change must fit into one statement.').waitFor();
});

liveTest(
  'in a room, only the phone whose request solved a dare gets the credit, and all follow to the next',
  async ({ room }) => {
    const projector = await room.openPresenter(PROJECTOR);
    const [actor, watcher] = [await room.openParticipant(), await room.openParticipant()];
    await projector.getByRole('switch', { name: 'Everyone may break it' }).click();
    await projector.keyboard.press('Escape');
    await projector.evaluate(() => location.assign('#/play?s=sandbox-outbox'));
    await button(actor, 'Kill the web app').click();
    for (const phone of [actor, watcher]) await openControls(phone, 'Dares');
    await fastForwardUntil(projector, () => card(actor).getByText('Dare 1 solved').isVisible());
    for (const page of [watcher, projector]) await card(page).getByText('Solved in this run').waitFor();
    await button(projector, 'Next dare').click();
    await card(watcher).getByText('Dare 2').waitFor();
  },
);

test('a dare shrinks to one line after an action that isn’t part of it, and leaves no gap', async ({ open }) => {
  const { page } = await open('#/play?s=sandbox-raft', LAPTOP);
  const dare = page.getByRole('region', { name: 'Dare' });
  const measure = async () => {
    const { y, height } = (await dare.boundingBox())!;
    return { height, gap: (await page.getByRole('group', { name: 'Break it' }).boundingBox())!.y - y - height };
  };
  await button(page, 'Hint').waitFor();
  expect((await measure()).gap).toBeLessThanOrEqual(16);
  await page.getByRole('switch', { name: 'Pre-vote' }).click();
  const unfold = page.getByRole('button', { name: /Show the dare/ });
  await unfold.waitFor();
  expect((await measure()).height).toBeLessThanOrEqual(44);
  expect((await measure()).gap).toBeLessThanOrEqual(16);
  await unfold.press('Enter');
  await button(page, 'Hint').waitFor();
  expect(await dare.locator(':focus').count()).toBe(1);
});
