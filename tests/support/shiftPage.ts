import type { Page } from 'playwright';
import type { OptionVerdict } from '#engine/curriculum/incident.ts';
import { type Deal, dealShift, listOptions, type Stage } from '#runs/on-call/shift.ts';
import { writeShiftLink } from '#runs/on-call/shiftLink.ts';

/* Plays *On call* by keyboard. */

export const screen = (page: Page, name: string) => page.locator(`[data-on-call="${name}"]`);
const findOption = (stage: Stage, verdict: string) => listOptions(stage).find((option) => option.verdict === verdict);
export const options = (page: Page) => page.getByRole('group', { name: 'What do you change?' }).getByRole('button');

export async function reachAlert(page: Page): Promise<void> {
  await screen(page, 'alert').locator('[data-tone]').waitFor();
  if ((await options(page).count()) === 0) await page.keyboard.press('PageDown');
  await options(page).first().waitFor();
}

export async function tryOption(page: Page, stage: Stage, verdict: OptionVerdict): Promise<void> {
  await reachAlert(page);
  await page.keyboard.press(String(listOptions(stage).indexOf(findOption(stage, verdict)!) + 1));
  await screen(page, 'try').locator('[data-counter]').waitFor();
  await page.keyboard.press('PageDown');
  await page.locator(`[aria-live] [data-verdict="${verdict}"]`).waitFor();
}

export async function solve(page: Page, deal: Deal): Promise<void> {
  const firstMove = findOption(deal, 'half')?.id;
  if (firstMove) {
    await tryOption(page, deal, 'half');
    await page.keyboard.press('PageDown');
  }
  await tryOption(page, { ...deal, firstMove }, 'fixes');
  await page.locator('[data-tone="solved"]').waitFor();
  await page.keyboard.press('PageDown');
  await screen(page, 'debrief').locator('[data-chart]').waitFor();
  await page.keyboard.press('PageDown');
}

const [DEAL] = dealShift(1, { length: 1, worlds: ['work-queue'] }) as [Deal];
export const ONE_INCIDENT = writeShiftLink({ deals: [DEAL] });

/** Plays `ONE_INCIDENT` from its opening to its result, and calls `onScreen` on the way. */
export async function playOneIncident(page: Page, onScreen = async () => {}): Promise<void> {
  await screen(page, 'opening').waitFor();
  await page.keyboard.press('PageDown');
  await tryOption(page, DEAL, 'fails');
  await onScreen();
  await page.keyboard.press('PageDown');
  await reachAlert(page);
  await onScreen();
  await solve(page, DEAL);
  await page.getByRole('heading', { name: '60 of 100' }).waitFor();
}
