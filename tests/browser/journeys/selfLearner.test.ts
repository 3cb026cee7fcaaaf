import type { Page } from 'playwright';
import { isPlayed, type ProgramStep } from '#engine/curriculum/step.ts';
import { listEdits } from '#page/features/programs/edits.ts';
import { programs } from '#worlds/registry/programs.ts';
import { getPreset } from '../../engine/curriculum/support/library.ts';
import { workshops } from '../../engine/curriculum/support/workshops.ts';
import { CORE_IDEAS, PROGRAM_IDEAS } from '../../support/coreIdeas.ts';
import { fastForwardTo, fastForwardUntil } from '../../support/frameClock.ts';
import {
  betAndRun,
  button,
  expect,
  LAPTOP,
  PHONE,
  panel,
  primaryButton,
  reloadWhenIdle,
  speedUpPlayback,
  stepToVerdict,
  test,
  waitForPlayer,
} from '../../support/journey.ts';
import { findPanelFaults } from '../../support/layoutFaults.ts';
import { pressIfStill } from '../../support/pressIfStill.ts';

/** The step and what the panel offers in it. */
const readScreen = (page: Page) =>
  page.evaluate(() => ({
    step: /step=([^&]+)/.exec(location.hash)?.[1] ?? '',
    label: document.querySelector('[data-primary]')?.textContent ?? '',
  }));

async function pressPrimary(page: Page): Promise<void> {
  const before = await readScreen(page);
  await primaryButton(page).tap();
  await expect.poll(() => readScreen(page)).not.toEqual(before);
}

/** Tries the four versions in turn, until one passes its checks. */
async function solveExercise(page: Page): Promise<void> {
  const versions = panel(page).locator('ol > li');
  await versions.first().waitFor();
  for (const version of await versions.all()) {
    expect(await primaryButton(page).innerText()).toBe('Run checks');
    await version.getByRole('button').first().tap();
    await primaryButton(page).tap();
    await version.locator('ul svg').first().waitFor();
    await version.getByText('Trying it …').waitFor({ state: 'detached' });
    if (await version.getByRole('button', { name: 'Watch it' }).isVisible()) break;
  }
  await primaryButton(page).getByText('Stress-test with').waitFor();
  const { step } = await readScreen(page);
  await page.getByRole('button', { name: 'Next', exact: true }).tap();
  await expect.poll(async () => (await readScreen(page)).step).not.toBe(step);
}

/** Passes a step's levels by choosing their fixes, and returns what the page said on the way. */
async function passLevels(page: Page, step: ProgramStep, recordFaults: () => Promise<unknown>): Promise<string> {
  const program = programs.find(({ id }) => id === step.program)!;
  const texts: string[] = [];
  await page.getByRole('region', { name: 'What happened' }).waitFor();
  for (;;) {
    await primaryButton(page)
      .getByText(/^(Next|Start|Choose an edit)/)
      .waitFor();
    const { label } = await readScreen(page);
    await recordFaults();
    texts.push(await page.getByRole('main').innerText());
    if (label === 'Next') return texts.join('\n');
    if (label !== 'Choose an edit') {
      await pressPrimary(page);
      continue;
    }
    await primaryButton(page).tap();
    const heading = await page.getByRole('dialog').getByRole('heading').innerText();
    const level = program.levels.find(({ title }) => heading.includes(`“${title}”`))!;
    expect(step.levels).toContain(level.id);
    const fixIndex = listEdits(program, level).findIndex(({ code }) => code === level.solution);
    await button(page, `Run edit ${fixIndex + 1}`).tap();
    await primaryButton(page).getByText(/^Next/).waitFor();
  }
}

/** Gives the jobs to the workers in turn. */
async function playGame(page: Page): Promise<void> {
  await primaryButton(page).tap();
  await button(page, 'Start').tap();
  let turn = 0;
  await fastForwardUntil(page, async () => {
    await page.keyboard.press(`Digit${(turn++ % 3) + 1}`);
    return button(page, 'Show the verdict').isVisible();
  });
  await button(page, 'Show the verdict').tap();
  await panel(page).locator('[data-verdict]').waitFor();
}

/** The whole verdict without its code. For a choice, it has the wrong options' concepts. */
async function readFullVerdict(page: Page): Promise<string> {
  await panel(page).getByRole('button', { name: 'More', exact: true }).tap();
  const less = panel(page).getByRole('button', { name: 'Less', exact: true });
  await less.waitFor();
  let text = await panel(page).innerText();
  for (const code of await panel(page).locator('pre').allInnerTexts()) text = text.replace(code, '');
  await less.tap();
  return text;
}

/** The text of the right answer to a step's bet or choice. A lesson's first step has no id in its link. */
function getRightAnswer(lessonId: string, stepId: string): string {
  const { path } = workshops.find(({ lesson }) => lesson.id === lessonId)!;
  const { step } = path.all.get(stepId) ?? path.main[0]!;
  if (isPlayed(step) && step.choice) return step.choice.say;
  return getPreset(step.preset).answers!.find(({ right }) => right)!.text;
}

/** The primary buttons of a run that plays. Its verdict can replace them at any moment. */
const RACES_THE_RUN = /^(Skip to the result|Hint|Show me)$/;

const MAX_PRESSES = 300;

test.for(Object.entries(CORE_IDEAS))(
  'on a phone, the primary button leads through %s and meets all its ideas',
  async ([lesson, ideas], { open }) => {
    const { page } = await open('#/workshops', { ...PHONE, reducedMotion: 'reduce' });
    await page.locator(`a[href^="#/learn/${lesson}"]`).first().tap();
    await primaryButton(page)
      .getByText(/Next|Place your bet|Run it|Play the game|Hint/)
      .waitFor();
    const faults: string[] = [];
    const verdicts: string[] = [];
    const programTexts: string[] = [];
    const { path } = workshops.find((workshop) => workshop.lesson.id === lesson)!;
    const stages = new Set<string>();
    const labels: string[] = [];
    let hasRun = false;
    for (let presses = 0; ; presses++) {
      const { step, label } = await readScreen(page);
      expect(presses, `stuck at “${label}” in ${page.url()}`).toBeLessThan(MAX_PRESSES);
      if (step === 'shift') break;
      labels.push(label);
      stages.add(/stage=(\w+)/.exec(page.url())?.[1] ?? 'context');
      const recordFaults = async () =>
        faults.push(...(await findPanelFaults(page)).map((fault) => `${step}, at “${label}”: ${fault}`));
      const shown = path.all.get(step)?.step;
      if (shown?.kind === 'program') {
        programTexts.push(await passLevels(page, shown, recordFaults));
        await primaryButton(page).tap();
        await expect.poll(async () => (await readScreen(page)).step).not.toBe(step);
        continue;
      }
      await recordFaults();

      if (label === 'Pause') await fastForwardUntil(page, async () => (await readScreen(page)).label !== 'Pause');
      else if (RACES_THE_RUN.test(label)) {
        hasRun = true;
        await pressIfStill(page, label);
        await expect.poll(async () => (await readScreen(page)).label).not.toBe(label);
      } else if (label === 'Run checks') await solveExercise(page);
      else if (label.startsWith('Step ')) await stepToVerdict(page);
      else if (label === 'Save my take-home')
        await panel(page).getByRole('button', { name: 'Next', exact: true }).tap();
      else if (label === 'Play the game') await playGame(page);
      else if (/^(Next|Try the fix|Choose a fix|Try another fix)$/.test(label)) {
        if (hasRun) await fastForwardTo(panel(page).locator('[data-verdict]'));
        if (await panel(page).locator('[data-verdict]').isVisible()) {
          // The verdict may have loaded after the check above.
          await recordFaults();
          verdicts.push(await readFullVerdict(page));
        }
        hasRun = false;
        await pressPrimary(page);
      } else if (label === 'Try again') await panel(page).getByRole('button', { name: 'Show me' }).tap();
      else {
        // The options of a choice that have run can't be picked again.
        const answers = page.locator('[data-answers] button[aria-pressed]');
        const count = await answers.count();
        if (count > 0) {
          expect(await primaryButton(page).getAttribute('aria-disabled'), step).toBe('true');
          // Wrong answers come first: a wrong bet has the longer verdict, and each wrong option has its own.
          const wrong = answers.filter({ hasNot: page.getByText(getRightAnswer(lesson, step), { exact: true }) });
          await ((await wrong.count()) > 0 ? wrong : answers).first().tap();
        }
        await pressPrimary(page);
      }
    }
    await button(page, '(Next: Workshop|All scenarios)').waitFor();
    expect(faults).toEqual([]);
    expect([...stages]).toEqual(['context', 'observe', 'discuss', 'implement', 'test', 'reflect']);
    expect(labels).toContain('Skip to the result');
    expect(labels.includes('Run checks')).toBe(path.main.some(({ step }) => step.kind === 'code'));
    const text = verdicts.join('\n').toLowerCase();
    expect(ideas.filter((idea) => !text.includes(idea.toLowerCase()))).toEqual([]);
    const programText = programTexts.join('\n');
    expect(PROGRAM_IDEAS[lesson]?.filter((idea) => !programText.includes(idea)) ?? []).toEqual([]);
    expect(text).not.toMatch(/[{}]/);
  },
);

test('the buttons, a reload and the browser’s Back all keep the step and its run together', async ({ open }) => {
  const { page } = await open('#/learn/05-streams?stage=observe', LAPTOP);
  const { main } = workshops.find(({ lesson }) => lesson.id === '05-streams')!;
  const expectStep = async (step: number, preset: string) => {
    await page.getByRole('navigation', { name: 'Steps' }).getByText(`${step} of ${main.length}`).waitFor();
    await expect.poll(() => page.url()).toContain(`s=${preset}`);
  };
  const skip = async () => {
    await button(page, 'Steps').click();
    await page.getByRole('menuitem', { name: 'Skip this step' }).click();
  };
  await skip();
  await expectStep(4, 'commit-first');
  await skip();
  await skip();
  await expectStep(6, 'hot-key');
  await reloadWhenIdle(page);
  await expectStep(6, 'hot-key');
  // A choice opens on the run of its problem.
  await page.goBack();
  await expectStep(5, 'commit-first');
  await page.goForward();
  await button(page, 'Previous step').click();
  await expectStep(5, 'commit-first');
});

test.for([
  ['a laptop', LAPTOP],
  ['a phone', PHONE],
] as const)(
  'on %s, a library run has a bet and a verdict beside its picture, and leads to its fix',
  async ([, device], { open }) => {
    const { page } = await open('#/play?s=poison', device);
    await waitForPlayer(page);
    const findCovered = () =>
      panel(page).evaluate((section) => {
        const a = section.getBoundingClientRect();
        return [...document.querySelectorAll('[data-address]')]
          .filter((node) => {
            const b = node.getBoundingClientRect();
            return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
          })
          .map((node) => node.getAttribute('data-address'));
      });
    await expect.poll(findCovered).toEqual([]);
    await betAndRun(page);
    await speedUpPlayback(page);
    await fastForwardTo(panel(page).getByRole('heading', { name: /Poison message/ }));
    await expect.poll(findCovered).toEqual([]);
    expect(await findPanelFaults(page)).toEqual([]);
    await button(page, 'Try the fix').click();
    await expect.poll(() => page.url()).toContain('s=poison-with-limit');
  },
);
