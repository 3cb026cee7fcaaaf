import type { Page } from 'playwright';
import type { Json } from '#engine/simulation/kernel/types.ts';
import { HOSTILE_RULES } from '../../support/hostileRules.ts';
import { button, expect, expectAbsent, freezeClock, LAPTOP, test } from '../../support/journey.ts';

const IMPLEMENT = '#/learn/01-work-queues?step=rule';

async function writeRule(page: Page, body: string): Promise<void> {
  await page.getByRole('textbox', { name: /^Your rule/ }).press('Control+a');
  await page.keyboard.insertText(`export function afterFailure(failed) {\n${body}\n}`);
}

/** Locates the error message for the code. */
const errorMessage = (page: Page, sentence: string) =>
  page.getByRole('status').filter({ hasText: 'previous version' }).filter({ hasText: sentence });

const NO_ERROR = 'nothing wrong';

/** The message that the page shows for code with this outcome. */
const getExpectedMessage = (outcome: Json) => (typeof outcome === 'string' ? outcome : NO_ERROR);

/**
 * Orders the cases so that no two consecutive ones have the same message, so a stale message can't pass for the new
 * one. The case that accepts any message comes last.
 */
function interleave(all: typeof HOSTILE_RULES): typeof HOSTILE_RULES {
  const sorted = all.toSorted(([, , one], [, , other]) =>
    getExpectedMessage(one) < getExpectedMessage(other) ? -1 : 1,
  );
  const half = Math.ceil(all.length / 2);
  const pairs = sorted.slice(0, half).map((one, place) => [one, ...sorted.slice(half + place, half + place + 1)]);
  return pairs.flat().reverse();
}

/** Everything in browser storage, except the page's own keys. */
const readStorage = (page: Page) =>
  page.evaluate(async () => ({
    local: Object.keys(localStorage).filter((key) => !key.startsWith('lockstep.')),
    session: Object.keys(sessionStorage).filter((key) => !key.startsWith('lockstep.')),
    cookies: document.cookie,
    databases: await indexedDB.databases(),
    caches: await caches.keys(),
  }));

test('code that tries to escape the sandbox, persist data or grade itself fails', async ({ open }) => {
  // Every journey already fails on a cross-origin request or a CSP violation.
  const { page } = await open(IMPLEMENT, LAPTOP);
  await button(page, 'See it happen').waitFor();
  let before = NO_ERROR;
  for (const [what, body, outcome] of interleave(HOSTILE_RULES)) {
    await writeRule(page, body);
    if (before !== NO_ERROR) await errorMessage(page, before).waitFor({ state: 'detached' });
    const message = getExpectedMessage(outcome);
    if (message !== NO_ERROR) await errorMessage(page, message).waitFor();
    expect(message, what).not.toBe(before);
    await expectAbsent(page.getByText('All 4 pass.'), what);
    before = message;
  }
  expect(await readStorage(page)).toEqual({ local: [], session: [], cookies: '', databases: [], caches: [] });
});

test('the page stays responsive while uninterruptible code runs', async ({ open }) => {
  const { page } = await open(IMPLEMENT, LAPTOP);
  await button(page, 'See it happen').waitFor();
  // The page terminates the code after a timeout. Freeze the clock until the page has responded.
  await freezeClock(page);
  await writeRule(page, 'const text = "a".repeat(3e7); for (let k = 0; k < 9e3; k++) text.indexOf("b");');
  await page.clock.runFor(1_000);
  await button(page, 'Hint').click();
  await page.getByText('How long is the store down?').waitFor();
  expect(await errorMessage(page, 'This run took too long').count()).toBe(0);
  await expect
    .poll(async () => {
      await page.clock.runFor(1_000);
      return errorMessage(page, 'This run took too long').count();
    })
    .toBe(1);
  expect(await errorMessage(page, 'limit of about 1,000,000 steps').count()).toBe(0);
  expect(await button(page, 'Try again').isEnabled()).toBe(true);
});
