import type { Page } from 'playwright';
import { describe } from 'vitest';
import { getOptions } from '#engine/curriculum/choice.ts';
import { PLAYGROUND_STEP_ID } from '#engine/curriculum/lesson.ts';
import { isPlayed, type Step } from '#engine/curriculum/step.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { isRound } from '#page/state/gameRound.ts';
import { library } from '#worlds/registry/library.ts';
import { programs } from '#worlds/registry/programs.ts';
import { getPreset } from '../../engine/curriculum/support/library.ts';
import { getStepTexts, getVerdictTexts, render, workshops } from '../../engine/curriculum/support/workshops.ts';
import { fastForwardUntil } from '../../support/frameClock.ts';
import { IS_FULL_SWEEP } from '../../support/fullSweep.ts';
import { button, expect, goTo, LAPTOP, PHONE, PROJECTOR, panel, primaryButton, test } from '../../support/journey.ts';
import { findClippedContent, findPanelFaults } from '../../support/layoutFaults.ts';
import { pressIfStill } from '../../support/pressIfStill.ts';

/*
 * Sentences have no length limit. Instead, this sweep opens the longest texts of each kind, and checks that nothing is
 * clipped, and that the answers and the primary button are in view. With `TEST_RUNS`, it opens all of them.
 * `setups.test.ts` does the same for the dares.
 */

const TEXTS_PER_KIND = IS_FULL_SWEEP ? Number.POSITIVE_INFINITY : 2;
/** About six lines of code. */
const MIN_EDITOR_HEIGHT_PX = 120;

function selectLongest<T>(candidates: readonly T[], getTexts: (candidate: T) => readonly (string | undefined)[]): T[] {
  // A placeholder becomes a short number.
  const getLength = (candidate: T) => render(getTexts(candidate).join('')).replace(/\{.*?\}/g, '10 s').length;
  return candidates.toSorted((a, b) => getLength(b) - getLength(a)).slice(0, TEXTS_PER_KIND);
}

const hasBet = (scenario: Scenario) => scenario.question !== undefined && !isRound(scenario);
const getBetTexts = ({ question, answers = [] }: Scenario) => [question, ...answers.map(({ text }) => text)];
const findGoal = (step: Step) => (step.kind === 'run' ? step.goal : undefined);
const findChoice = (step: Step) => (isPlayed(step) ? step.choice : undefined);

const steps = workshops.flatMap(({ lesson, content, placed }) =>
  placed.map(({ step }) => ({
    link: `#/learn/${lesson.id}?step=${step.id}`,
    step,
    goal: findGoal(step),
    choice: findChoice(step),
    verdict: content.verdicts[step.preset],
  })),
);
// The playground's step has no guide.
const stillSteps = steps
  .filter(({ step }) => step.id !== PLAYGROUND_STEP_ID)
  .filter(({ step }) => step.kind === 'ask' || (step.kind === 'read' && !step.part));
const betSteps = steps.filter(
  ({ step, goal, choice }) => isPlayed(step) && !goal && !choice && !step.rule && hasBet(getPreset(step.preset)),
);
const goalSteps = steps.filter(({ goal }) => goal);
const choiceSteps = steps.filter(({ choice }) => choice);
const programSteps = steps.filter(({ step }) => step.kind === 'program');
const scenarios = library.filter(hasBet).map((scenario) => ({ link: `#/play?s=${scenario.preset}`, scenario }));
const levels = programs.flatMap(({ id, levels }) =>
  levels.map((level) => ({ link: `#/build/${id}?level=${level.id}`, level })),
);
const levelsWithRules = levels.filter(({ level }) => level.rules);
const levelsWithoutRules = levels.filter(({ level }) => !level.rules);

/** Waits until the page has nothing left to load, and has been laid out. */
async function waitForLayout(page: Page): Promise<void> {
  await expect.poll(() => page.getByText(/^(Loading|Grading).*…$/).count()).toBe(0);
  await page.evaluate(async () => {
    await document.fonts.ready;
    for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
  });
}

/** Nobody can scroll a projected lesson from their seat. */
const getProjectorOverflowPx = (page: Page): Promise<number> =>
  page.evaluate(() => {
    const content = document.querySelector('[data-projector] [data-panel-content]');
    return content ? content.scrollHeight - content.clientHeight : 0;
  });

async function expectToFit(page: Page, screen: string): Promise<void> {
  await waitForLayout(page);
  const overflowPx = await getProjectorOverflowPx(page);
  const faults = [...(await findPanelFaults(page)), ...(await findClippedContent(page))];
  if (overflowPx > 0) faults.push(`the text scrolls by ${overflowPx} px`);
  expect.soft(faults.join('; '), `${screen} of ${new URL(page.url()).hash}`).toBe('');
}

const readPrimaryLabel = async (page: Page) => (await primaryButton(page).textContent())!;
const answers = (page: Page) => panel(page).locator('[data-answers] button');
const verdictTitle = (page: Page) => panel(page).locator('[data-verdict]').first();

/** The room's numbers take space beside the answers, and a row of the verdict. */
async function showHands(page: Page): Promise<void> {
  for (const answer of [1, 2]) await page.getByLabel(`People for answer ${answer}`).fill('12');
  await expectToFit(page, 'the show of hands');
}

const playToVerdict = (page: Page): Promise<void> =>
  fastForwardUntil(page, async () => {
    const label = await readPrimaryLabel(page);
    if (await verdictTitle(page).isVisible()) return true;
    if (label !== 'Pause') await pressIfStill(page, label);
    return false;
  });

describe.each([
  { name: 'phone', device: PHONE, theme: '' },
  { name: 'laptop', device: LAPTOP, theme: '' },
  { name: 'projector', device: PROJECTOR, theme: '&theme=projector' },
])('on a $name', ({ device, theme }) => {
  const fitTest = test.extend('page', async ({ open }) => {
    const { page } = await open('#/workshops', { ...device, reducedMotion: 'reduce' });
    return page;
  });

  async function openAsNewVisitor(page: Page, link: string): Promise<void> {
    await goTo(page, '#/workshops');
    await primaryButton(page).waitFor({ state: 'detached' });
    await page.evaluate(() => {
      localStorage.clear();
      sessionStorage.clear();
    });
    await goTo(page, link + theme);
    await primaryButton(page).waitFor();
    await waitForLayout(page);
  }

  fitTest('the longest readings, questions and answers fit', async ({ page }) => {
    for (const { link, step } of selectLongest(stillSteps, ({ step }) => getStepTexts(step))) {
      await openAsNewVisitor(page, link);
      await expectToFit(page, 'the text');
      if (step.kind !== 'ask' || step.answer === undefined) continue;
      await button(page, 'Show an answer').click();
      await expectToFit(page, 'the answer');
    }
  });

  fitTest('the longest introductions, bets and verdicts fit', async ({ page }) => {
    for (const { link, step } of new Set([
      ...selectLongest(betSteps, ({ step }) => getStepTexts(step)),
      ...selectLongest(betSteps, ({ step }) => getBetTexts(getPreset(step.preset))),
      ...selectLongest(betSteps, ({ verdict }) => getVerdictTexts(verdict!)),
    ])) {
      await openAsNewVisitor(page, link);
      await expectToFit(page, 'the introduction');
      if (isPlayed(step) && !step.skipsBet) {
        await pressIfStill(page, 'Place your bet');
        // A wrong bet has the longer verdict.
        const wrongIndex = getPreset(step.preset).answers!.findIndex(({ right }) => !right);
        await answers(page).nth(wrongIndex).dispatchEvent('click');
        await expectToFit(page, 'the bet');
        if (device === PROJECTOR) await showHands(page);
      }
      await playToVerdict(page);
      await expectToFit(page, 'the verdict');
    }
  });

  fitTest('the longest goals and hints leave their controls in view', async ({ page }) => {
    for (const { link } of new Set([
      ...selectLongest(goalSteps, ({ step, goal }) => [goal!.say, ...getStepTexts(step)]),
      ...selectLongest(goalSteps, ({ goal }) => [goal!.say, goal!.hint]),
    ])) {
      await openAsNewVisitor(page, link);
      await expectToFit(page, 'the goal');
      // A projected goal offers its solution instead.
      if (device === PROJECTOR) continue;
      await fastForwardUntil(page, async () => {
        const label = await readPrimaryLabel(page);
        if (
          await panel(page)
            .locator('strong', { hasText: /^Hint$/ })
            .isVisible()
        )
          return true;
        if (label !== 'Pause') await pressIfStill(page, label);
        return false;
      });
      await expectToFit(page, 'the hint');
    }
  });

  fitTest('the longest choices, and the longest reasons against an option, fit', async ({ page }) => {
    for (const { link } of selectLongest(choiceSteps, ({ step, choice }) => [
      ...getStepTexts(step),
      choice!.question,
      ...getOptions(choice!).map(({ say }) => say),
    ])) {
      await openAsNewVisitor(page, link);
      await answers(page).first().waitFor();
      await expectToFit(page, 'the choice');
      if (device === PROJECTOR) await showHands(page);
    }
    const wrongFixes = choiceSteps.flatMap(({ link, choice }) => choice!.wrong.map((fix) => ({ link, fix })));
    for (const { link, fix } of selectLongest(wrongFixes, ({ fix }) => [fix.because, fix.rightWhen])) {
      await openAsNewVisitor(page, link);
      if (device === PROJECTOR) await showHands(page);
      await answers(page).getByText(fix.say, { exact: true }).click();
      await playToVerdict(page);
      await expectToFit(page, `“${fix.say}”`);
    }
  });

  fitTest('the library’s longest titles and bets fit', async ({ page }) => {
    for (const { link } of new Set([
      ...selectLongest(scenarios, ({ scenario }) => [scenario.title]),
      ...selectLongest(scenarios, ({ scenario }) => getBetTexts(scenario)),
    ])) {
      await openAsNewVisitor(page, link);
      await answers(page).first().waitFor();
      await expectToFit(page, 'the bet');
    }
  });

  // These answers are the longest because they tell several phases: a fault, its detection and a takeover.
  fitTest('long answers to “Why?” fit', async ({ page }) => {
    for (const preset of ['figure-8', 'paused-zombie', 'zombie']) {
      await openAsNewVisitor(page, `#/play?s=${preset}`);
      await answers(page).first().click();
      await playToVerdict(page);
      await panel(page).getByRole('button', { name: 'Why?' }).click();
      await panel(page).getByRole('listitem').first().waitFor();
      await expectToFit(page, '“Why?”');
    }
  });

  fitTest('the longest briefs leave room for the editor and the primary button', async ({ page }) => {
    for (const { link } of [
      ...selectLongest(levelsWithRules, ({ level }) => [
        level.brief,
        level.idea,
        ...level.rules!.map(({ text }) => text),
      ]),
      ...selectLongest(levelsWithoutRules, ({ level }) => [
        level.brief,
        level.idea,
        ...level.checks.map(({ title }) => title),
      ]),
      ...selectLongest(programSteps, ({ step }) => getStepTexts(step)),
    ]) {
      await openAsNewVisitor(page, link);
      await page.getByRole('region', { name: 'What happened' }).waitFor();
      const skipQuestion = page.getByRole('button', { name: 'Show the rule' });
      if (await skipQuestion.isVisible()) await skipQuestion.click();
      const { y, height } = (await primaryButton(page).boundingBox())!;
      expect.soft(y + height, link).toBeLessThanOrEqual(device.viewport.height);
      const task = page.getByRole('region', { name: 'Task and code' });
      expect.soft(await task.evaluate((box) => box.scrollWidth - box.clientWidth), link).toBe(0);
      // On a phone, the whole page scrolls.
      if (device === PHONE) continue;
      expect
        .soft((await task.locator('.cm-editor').boundingBox())!.height, link)
        .toBeGreaterThanOrEqual(MIN_EDITOR_HEIGHT_PX);
    }
  });
});
