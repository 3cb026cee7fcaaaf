import { lessonDefaults } from '#worlds/registry/workshops/lessonDefaults.prepared.ts';
import { deliverAJobTwice } from '#worlds/work-queue/teaching/goals.ts';
import { expect, test } from '../../support/journey.ts';

/** These leave time for their optional playground. */
const EARLY_ENDS: { readonly [id: string]: RegExp } = { '05-streams': /–75$/, '06-shared-state': /–77$/ };

for (const { id } of lessonDefaults)
  test(`the run sheet of ${id} lists the steps, and prints on at most four A4 pages, as the site says`, async ({
    open,
  }) => {
    const { page } = await open(`#/run-sheet/${id}`);
    await page.getByRole('heading', { name: 'When this happens' }).waitFor();
    expect(await page.getByRole('rowheader').last().innerText()).toMatch(EARLY_ENDS[id] ?? /–(?:8\d|90)$/);
    await page.getByRole('cell', { name: /^Break\./ }).waitFor();
    await page.locator('table pre:visible').first().waitFor();
    const margin = '12mm';
    const pdf = await page.pdf({ format: 'A4', margin: { top: margin, bottom: margin, left: margin, right: margin } });
    expect(pdf.toString('latin1').match(/\/Type\s*\/Page\b/g)!.length).toBeLessThanOrEqual(4);
  });

test('a run sheet has each goal’s set-up, and the program’s solution', async ({ open }) => {
  const { page } = await open('#/run-sheet/01-work-queues');
  await page.getByRole('row', { name: deliverAJobTwice.say }).getByText('drawn as a ring').waitFor();
  await page.locator('details[open]').getByText('await album.save(thumbnail, job.id);').waitFor();
});
