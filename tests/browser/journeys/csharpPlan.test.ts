import { readFileSync } from 'node:fs';
import type { Page } from 'playwright';
import { lessonDefaults } from '#worlds/registry/workshops/lessonDefaults.prepared.ts';
import {
  button,
  expect,
  expectAbsent,
  findAccessibilityViolations,
  goTo,
  LAPTOP,
  PHONE,
  PROJECTOR,
  primaryButton,
  test,
  waitForIdle,
} from '../../support/journey.ts';
import { liveTest } from '../../support/liveSession.ts';
import { starterSteps } from '../../support/starterSteps.ts';

const STILL = { reducedMotion: 'reduce' } as const;
const WORKSHOP = '#/learn/01-work-queues?lang=csharp';

const code = (page: Page) => page.locator('.cm-content');
const failure = (page: Page) => page.getByRole('region', { name: 'What happened' }).locator('[data-status="failed"]');
const faultTools = (page: Page) =>
  page.getByRole('radiogroup', { name: 'What a click does' }).or(button(page, 'What a click does'));
const readSolution = (path: string) => readFileSync(`csharp/programs/${path}.cs`, 'utf8').trim();

test('each starter plays its recording without fault tools, and leads to TypeScript and back', async ({ open }) => {
  const { page } = await open('#/limits', { ...LAPTOP, ...STILL });
  for (const { id, link } of starterSteps) {
    await goTo(page, `${link}&lang=csharp`);
    await code(page).getByText(`internal sealed class ${id}`).waitFor();
    await failure(page).waitFor();
    await expectAbsent(faultTools(page));
  }
  expect(await findAccessibilityViolations(page)).toEqual([]);
  await button(page, 'Try faults in TypeScript').click();
  await code(page).getByText('export async function').waitFor();
  await faultTools(page).waitFor();
  await button(page, 'Back to C#').click();
  await code(page).getByText('internal sealed class').waitFor();
  await failure(page).waitFor();
  expect(page.url()).toContain('lang=csharp');
});

test('a plan without a build step doesn’t announce the starter’s repair', async ({ open }) => {
  const { page } = await open(`${WORKSHOP}&steps=starter,recap&step=starter`, { ...LAPTOP, ...STILL });
  await failure(page).waitFor();
  await expectAbsent(page.getByText('repair this code'));
});

liveTest(
  'the screen and the phones play the recording and edit TypeScript, and a laptop is led to C#',
  async ({ room }) => {
    const projector = await room.openPresenter({ ...PROJECTOR, ...STILL });
    await projector.getByRole('dialog').press('Escape');
    await projector.evaluate((hash) => location.assign(hash), `${WORKSHOP}&step=starter`);
    const phone = await room.openParticipant({ ...PHONE, ...STILL });
    for (const page of [projector, phone]) {
      await code(page).getByText('queue.DeleteAsync').waitFor();
      await failure(page).waitFor();
      await expectAbsent(faultTools(page));
    }

    await projector.evaluate((hash) => location.assign(hash), `${WORKSHOP}&step=build`);
    await projector.getByRole('note').getByText('TypeScript').waitFor();
    await button(phone, 'Choose an edit').tap();
    await phone.getByRole('dialog').getByRole('note').getByText('TypeScript').waitFor();
    const laptop = await room.openParticipant({ ...LAPTOP, ...STILL });
    await primaryButton(laptop).getByText('In C#').click();
    await laptop.getByRole('dialog').getByText('build worker Worker.cs').waitFor();
    await laptop.keyboard.press('Escape');
    await laptop.getByRole('textbox', { name: 'Your program' }).pressSequentially(' ');
    await primaryButton(laptop).getByText('Run').waitFor();

    await projector.evaluate((hash) => location.assign(hash), `${WORKSHOP}&step=rule`);
    await code(laptop).getByText('class MyDistributor').waitFor();
    await code(projector).getByText('export function').waitFor();
  },
);

test('the notes have the C# names and solutions', async ({ open }) => {
  const { page } = await open('#/notes?lesson=01-work-queues&step=last-level&lang=csharp', LAPTOP);
  await page
    .locator('code', { hasText: /^job\.Id$/ })
    .first()
    .waitFor();
  await expect
    .poll(() => page.locator('details pre').allTextContents())
    .toEqual([readSolution('worker/duplicates'), readSolution('worker/bad-day')]);
});

test('a shortened run sheet prints the last solution that its plan reaches', async ({ open }) => {
  const { page } = await open('#/run-sheet/01-work-queues?steps=build,recap&lang=csharp');
  await expect
    .poll(() => page.locator('table details[open] pre').allTextContents())
    .toEqual([readSolution('worker/outage')]);
});

test.for(lessonDefaults)('in C#, the run sheet of $id prints on at most four A4 pages', async ({ id }, { open }) => {
  const { page } = await open(`#/run-sheet/${id}?lang=csharp`);
  await page.locator('table pre:visible').first().waitFor();
  await waitForIdle(page);
  const margin = '12mm';
  const pdf = await page.pdf({ format: 'A4', margin: { top: margin, bottom: margin, left: margin, right: margin } });
  expect(pdf.toString('latin1').match(/\/Type\s*\/Page\b/g)!.length).toBeLessThanOrEqual(4);
});
