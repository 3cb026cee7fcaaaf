import { expect } from 'vitest';
import { overlap } from '#engine/scene/parts/box.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { button, goTo, LAPTOP, PHONE, PROJECTOR, panel, primaryButton, test } from '../../support/journey.ts';

test.for([
  { name: 'phone', device: PHONE, query: '' },
  { name: 'laptop', device: LAPTOP, query: '' },
  { name: 'projector', device: PROJECTOR, query: '&theme=projector' },
])('on a $name, Next takes neither the place nor the focus of Skip', async ({ device, query }, { open }) => {
  const { page } = await open(`#/learn/02-sharing-work?step=circuit-breaker${query}`, device);
  await panel(page).getByRole('button', { name: 'Skip a worker' }).click();
  await primaryButton(page).press('Enter');
  const skip = (await button(page, 'Skip to the result').boundingBox())!;
  await page.keyboard.press('Enter');
  await panel(page).locator('[data-panel-content]:focus [data-verdict]').waitFor();
  const next = (await primaryButton(page).boundingBox())!;
  expect(overlap(next, skip)).toBe(false);
});

test('a workshop’s playground shows a phone its dare, and one tap opens the card', async ({ open }) => {
  const { page } = await open('#/learn/03-leader-election?step=sandbox', PHONE);
  await page.locator('[data-dare-line]').tap();
  await page.locator('[data-dare]').waitFor();
});

test('a step that asks for a freeze opens with that tool', async ({ open }) => {
  const { page } = await open('#/learn/03-leader-election?step=break-it', PHONE);
  await page.getByText('Tap: Freeze').waitFor();
});

test('a comparison’s caption has its side in a separate element, without a colon', async ({ open }) => {
  const { page } = await open('#/play?s=full-house', LAPTOP);
  await button(page, 'Run it without a bet').click();
  const caption = page.locator('[data-caption] p', { has: page.locator('strong', { hasText: /^Reject$/ }) });
  expect(await caption.textContent()).not.toContain('Reject:');
});

test.for([PHONE, LAPTOP])(
  'in a step that breaks a program, Next takes neither the place nor the focus of Start',
  async (device, { open }) => {
    // A failing run would play by itself, so Start needs a program that passes.
    const { page } = await open('#/limits', device);
    const code = JSON.stringify(findProgram('coordinator')!.levels.at(-1)!.solution);
    await page.evaluate((text) => localStorage.setItem('lockstep.build.coordinator.code', text), code);
    await goTo(page, '#/learn/03-leader-election?step=break-it');
    const start = page.locator('[data-primary]:not([aria-disabled="true"])', { hasText: 'Start' });
    const { x, width } = (await start.boundingBox())!;
    await start.press('Enter');
    expect((await button(page, 'Next').boundingBox())!.x).toBeGreaterThanOrEqual(x + width);
    expect(await page.evaluate(() => document.activeElement?.textContent)).toBe('Start again');
  },
);
