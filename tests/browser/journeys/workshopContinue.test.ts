import { betAndRun, expect, getPositionMicros, LAPTOP, pause, test, waitForIdle } from '../../support/journey.ts';

test.for(['#/', '#/workshops'])(
  'after a restart, Continue on %s opens the step’s run where it was left',
  async (start, { open }) => {
    const { page } = await open('#/learn/05-streams?step=dotnet', LAPTOP);
    await betAndRun(page);
    await expect.poll(() => getPositionMicros(page)).toBeGreaterThan(500_000);
    await pause(page);
    const leftMicros = await getPositionMicros(page);
    const url = page.url().replace(/#.*/, start);
    await page.goto('about:blank');

    const next = await page.context().newPage();
    await next.goto(url);
    await next.getByRole('link', { name: 'Continue Workshop 5', exact: true }).first().click();
    await waitForIdle(next);
    await expect.poll(() => getPositionMicros(next)).toBeCloseTo(leftMicros, -1);
    expect(await next.locator('[data-answers]').count()).toBe(0);
  },
);
