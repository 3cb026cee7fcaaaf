import type { Page } from 'playwright';
import { getPlanKeys } from '#engine/curriculum/plan.ts';
import { getPlanSteps } from '#engine/curriculum/resolvePlan.ts';
import { workshop } from '#worlds/leader-election/teaching/workshop.ts';
import { button, expect, expectAbsent, LAPTOP, PHONE, primaryButton, test } from '../../support/journey.ts';

const STILL = { reducedMotion: 'reduce' } as const;
const WORKSHOP = `#/learn/03-leader-election?${getPlanKeys({ steps: getPlanSteps(workshop, 45) })}`;

const stillBreaks = (page: Page) => page.getByRole('region', { name: 'What still breaks this code' });
const verdict = (page: Page, status: string) =>
  page.getByRole('region', { name: 'What happened' }).locator(`[data-status="${status}"]`);

test('on a phone, the token passes Frozen, and Isolated is offered as what still breaks', async ({ open }) => {
  const { page } = await open(`${WORKSHOP}&step=add-token`, { ...PHONE, ...STILL });
  await button(page, 'Choose an edit').tap();
  await page.getByRole('dialog').getByRole('button').filter({ hasText: 'lease.token' }).tap();
  await verdict(page, 'passed').waitFor();
  await stillBreaks(page).getByText('assigned twice').waitFor();
  await expect.poll(() => primaryButton(page).textContent()).toBe('Next');
  await button(page, 'Play “Isolated”').tap();
  await verdict(page, 'failed').waitFor();
  await expectAbsent(stillBreaks(page));
  await page.getByRole('button', { name: 'Skip', exact: true }).waitFor();
});

test('a plan that stops after the first levels names the next one that fails', async ({ open }) => {
  const { page } = await open('#/learn/01-work-queues?steps=build,recap&step=build', { ...LAPTOP, ...STILL });
  await verdict(page, 'failed').waitFor();
  await page.getByRole('button', { name: /^Level 3/ }).click();
  await button(page, 'Hint').click();
  await button(page, 'Use this level’s solution').click();
  await stillBreaks(page).getByRole('button', { name: 'Duplicates' }).waitFor();
});

test('a C# plan supplies the solution of Long job', async ({ open }) => {
  const { page } = await open(`${WORKSHOP}&step=add-token&lang=csharp`, { ...LAPTOP, ...STILL });
  await button(page, 'Show the C#').click();
  await page.getByRole('dialog', { name: 'Long job' }).getByText('internal sealed class Coordinator').waitFor();
});
