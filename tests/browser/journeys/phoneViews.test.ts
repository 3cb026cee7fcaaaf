import { expect, goTo, PHONE, test, waitForIdle } from '../../support/journey.ts';

test('a trace follows its newest row, unless the user has scrolled up', async ({ open }) => {
  const { page } = await open('#/play?s=poison&t=5000&card=job-3', PHONE);
  const rows = page.getByRole('list', { name: 'Spans' }).getByRole('listitem');
  const isLastRowShown = () =>
    rows.last().evaluate((row) => {
      const { x, bottom } = row.getBoundingClientRect();
      return row.contains(document.elementFromPoint(x + 10, bottom - 2));
    });
  async function addRow(): Promise<void> {
    const count = await rows.count();
    while ((await rows.count()) === count) {
      await page.keyboard.press('ArrowRight');
      await waitForIdle(page);
    }
  }
  async function scrollTo(block: 'start' | 'end'): Promise<void> {
    await page.locator('[data-card]').evaluate(async (card, block) => {
      card.scrollIntoView({ block });
      await new Promise(requestAnimationFrame);
    }, block);
  }
  await rows.first().waitFor();
  while ((await rows.count()) < 9) await addRow();
  await expect.poll(isLastRowShown).toBe(true);

  await scrollTo('start');
  await addRow();
  expect(await isLastRowShown()).toBe(false);

  await scrollTo('end');
  for (let row = 0; row < 3; row++) await addRow();
  await expect.poll(isLastRowShown).toBe(true);
});

test('nothing in the State machine view scrolls sideways on a small phone', async ({ open }) => {
  const { page } = await open('#/play?s=naive', { ...PHONE, viewport: { width: 360, height: 640 } });
  for (const setup of ['retries', 'overload', 'leader', 'raft', 'stream', 'database']) {
    await goTo(page, `#/play?s=sandbox-${setup}&t=1500&view=states`);
    await waitForIdle(page);
    const scrolling = await page
      .getByRole('region', { name: 'State machine', exact: true })
      .evaluate((view) =>
        [...view.querySelectorAll('*')]
          .filter((part) => getComputedStyle(part).overflowX === 'auto' && part.scrollWidth > part.clientWidth)
          .map(({ className }) => className),
      );
    expect(scrolling, setup).toEqual([]);
  }
});
