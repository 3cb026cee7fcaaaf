import type { Page } from 'playwright';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { isRound } from '#page/state/gameRound.ts';
import { narrate } from '#runs/analysis/narrate.ts';
import { getMetricValues, startRun } from '#runs/analysis/run.ts';
import { catalogue } from '#worlds/registry/library.ts';
import {
  button,
  expect,
  freezeClock,
  getStageRegion,
  openDetails,
  PHONE,
  PHONE_LANDSCAPE,
  PROJECTOR,
  panel,
  primaryButton,
  test,
  unfoldActions,
  waitForPlayer,
} from '../../support/journey.ts';
import { findClippedContent } from '../../support/layoutFaults.ts';

const SMALL_PHONE = { ...PHONE, viewport: { width: 360, height: 640 } };
/** Only the start of each run is searched, to keep the test fast. */
const MAX_RUN_MS = 15_000;

const getWorld = (scenario: Scenario) => catalogue.worlds.find(({ id }) => id === scenario.world)!;
const getEndMs = ({ untilMs, opensAtMs = 0 }: Scenario) => Math.min(untilMs, opensAtMs + MAX_RUN_MS);

/** A text, and the scenario and time at which the page shows it. */
type Shown = { readonly text: string; readonly scenario: Scenario; readonly atMs?: number };

function findLongest(getTexts: (scenario: Scenario) => readonly Omit<Shown, 'scenario'>[]): Shown {
  // Games have no timeline to seek with, and meters replace a playground's headline.
  return catalogue.presets
    .filter((scenario) => !isRound(scenario) && !isPlaygroundPreset(scenario))
    .flatMap((scenario) => getTexts(scenario).map((shown) => ({ ...shown, scenario })))
    .reduce((longest, shown) => (shown.text.length > longest.text.length ? shown : longest));
}

function getHeadline(scenario: Scenario) {
  const [world, atMs] = [getWorld(scenario), getEndMs(scenario)];
  const run = startRun(scenario, world);
  run.runUntil(msToMicros(atMs));
  const metrics = new Map(getMetricValues(run, world).map((metric) => [metric.id, metric]));
  return { text: world.headline(scenario.headline ?? '', metrics, true), atMs };
}

function getActionLabels(scenario: Scenario): string {
  const { actions } = getWorld(scenario);
  const chosen = actions.filter(({ id }) => scenario.actions?.includes(id));
  return chosen.map(({ label }) => label).join(' ');
}

async function show(page: Page, { scenario, atMs }: Omit<Shown, 'text'>): Promise<void> {
  await page.goto(new URL(`#/play?s=${scenario.preset}${atMs === undefined ? '' : `&t=${atMs}`}`, page.url()).href);
  await page.getByRole('heading', { level: 1, name: scenario.title }).waitFor();
  await waitForPlayer(page);
}

/** Pairs of labels on the stage that overlap by more than their line spacing. */
const findOverlappingLabels = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const labels = [...document.querySelectorAll('svg text.words')];
    const overlap = (a: DOMRect, b: DOMRect) =>
      Math.min(a.right, b.right) - Math.max(a.left, b.left) > 2 &&
      Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > a.height / 2;
    return labels.flatMap((a, index) =>
      labels
        .slice(index + 1)
        .filter((b) => overlap(a.getBoundingClientRect(), b.getBoundingClientRect()))
        .map((b) => `${a.textContent} × ${b.textContent}`),
    );
  });

test('a small phone shows the library’s longest texts in full, and covers no button', async ({ open }) => {
  const title = findLongest(({ title, question, compare }) => (question && !compare ? [{ text: title }] : []));
  const headline = findLongest((scenario) => (scenario.compare ? [] : [getHeadline(scenario)]));
  const sideLabel = findLongest((scenario) =>
    Object.values(scenario.compare ?? {}).map(({ label }) => ({ text: label, atMs: getEndMs(scenario) })),
  );
  const actions = findLongest((scenario) => [{ text: getActionLabels(scenario), atMs: (scenario.opensAtMs ?? 0) + 1 }]);
  const caption = findLongest((scenario) =>
    narrate({ ...scenario, untilMs: getEndMs(scenario) }, getWorld(scenario)).captions.flatMap(
      ({ text, atMs, about }) => (about ? [{ text, atMs: Math.ceil(atMs) }] : []),
    ),
  );

  const { page } = await open('#/play?s=errors-at-deploy&t=7400', SMALL_PHONE);
  await waitForPlayer(page);
  await page.getByRole('status').locator('p').waitFor();
  expect.soft(await findClippedContent(page)).toEqual([]);
  for (const shown of [title, headline, sideLabel, actions]) {
    await show(page, shown);
    if (shown !== actions)
      await page
        .locator('header button, [aria-label="How it is doing"], [role="tab"]')
        .getByText(shown.text)
        .first()
        .waitFor();
    await page.evaluate(() => document.fonts.ready.then(() => {}));
    expect.soft(await findClippedContent(page), shown.text).toEqual([]);
  }

  await show(page, caption);
  await page.getByRole('status').getByRole('button', { name: 'Why?' }).waitFor();
  // The run plays, but its caption stays.
  await freezeClock(page);
  await page.keyboard.press('Space');
  // The panels follow after one frame.
  await page.clock.runFor(20);
  await primaryButton(page).getByText('Skip to the result').waitFor();
  expect(await findClippedContent(page), caption.text).toEqual([]);
});

test('on a small phone, a long verdict and “Why?” leave the picture upright and legible', async ({ open }) => {
  const { page } = await open('#/play?s=figure-8&t=650', SMALL_PHONE);
  await waitForPlayer(page);
  const expectLegibleStage = async () => {
    expect.soft((await getStageRegion(page).boundingBox())!.height).toBeGreaterThanOrEqual(244);
    await expect.poll(() => findOverlappingLabels(page)).toEqual([]);
  };
  await button(page, 'Show the verdict').click();
  await panel(page).getByText('The cost').waitFor();
  await expectLegibleStage();
  await panel(page).getByRole('button', { name: 'Why?' }).click();
  await button(page, 'What a click does').click({ trial: true });
  await panel(page).getByRole('listitem').first().waitFor();
  await expectLegibleStage();
});

test('on a phone on its side, nothing covers the actions', async ({ open }) => {
  const { page } = await open('#/play?s=figure-8&t=650', PHONE_LANDSCAPE);
  await waitForPlayer(page);
  expect(await findClippedContent(page)).toEqual([]);
});

test('on the projector, the first fix is in view beside a legible comparison', async ({ open }) => {
  const { page } = await open('#/play?s=busy-or-dead&t=30000&theme=projector', PROJECTOR);
  await waitForPlayer(page);
  await openDetails(page, 'Guarantees');
  await button(page, 'Why').last().click();
  const fixes = page.locator('[data-why]');
  const first = (await fixes.getByRole('button', { name: 'Try it' }).first().boundingBox())!;
  expect.soft(first.y + first.height).toBeLessThanOrEqual((await primaryButton(page).boundingBox())!.y);
  expect.soft((await getStageRegion(page).first().boundingBox())!.height).toBeGreaterThanOrEqual(140);
  expect.soft(await findOverlappingLabels(page)).toEqual([]);
  expect(await findClippedContent(page)).toEqual([]);
});

test('on the projector, three sliders fit below a verdict', async ({ open }) => {
  const { page } = await open('#/play?s=slow-spell&t=18000&theme=projector', PROJECTOR);
  await waitForPlayer(page);
  await panel(page).getByText('The cost').waitFor();
  await unfoldActions(page);
  await expect.poll(() => findClippedContent(page)).toEqual([]);
});
