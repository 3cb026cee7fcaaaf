import type { Page } from 'playwright';
import type { Json } from '../../../src/simulation/kernel/types.ts';
import { HOSTILE } from '../../support/hostileRules.ts';
import { button, expect, LAPTOP, stopTheClock, test } from '../../support/journey.ts';

const IMPLEMENT = '#/learn/01-work-queues?stage=implement';

async function write(page: Page, body: string): Promise<void> {
  await page.getByRole('textbox', { name: /^Your rule/ }).press('Control+a');
  await page.keyboard.insertText(`export function afterFailure(failed) {\n${body}\n}`);
}

/** What is wrong with the code. */
const mistake = (page: Page, sentence: string) =>
  page.getByRole('status').filter({ hasText: 'Until then, your last version is used.' }).filter({ hasText: sentence });

const NOTHING_WRONG = 'nothing wrong';

/** What the page says of code with this outcome. */
const saidOf = (outcome: Json) => (typeof outcome === 'string' ? outcome : NOTHING_WRONG);

/**
 * In an order in which no sentence follows itself, so that an old one is never taken for the new one. The last one is that of which
 * any sentence will do.
 */
function mixed(all: typeof HOSTILE): typeof HOSTILE {
  const sorted = all.toSorted(([, , one], [, , other]) => (saidOf(one) < saidOf(other) ? -1 : 1));
  const half = Math.ceil(all.length / 2);
  const pairs = sorted.slice(0, half).map((one, place) => [one, ...sorted.slice(half + place, half + place + 1)]);
  return pairs.flat().reverse();
}

/** Whatever a browser keeps for a page, but for what the page itself writes down. */
const kept = (page: Page) =>
  page.evaluate(async () => ({
    local: Object.keys(localStorage).filter((key) => !key.startsWith('lockstep.')),
    session: Object.keys(sessionStorage).filter((key) => !key.startsWith('lockstep.')),
    cookies: document.cookie,
    databases: await indexedDB.databases(),
    caches: await caches.keys(),
  }));

test('code that wants to get out, to stay or to judge itself gets nowhere', async ({ open }) => {
  // What asks another address, or breaks the content policy, fails every journey.
  const { page } = await open(IMPLEMENT, LAPTOP);
  await button(page, 'See it happen').waitFor();
  let before = NOTHING_WRONG;
  for (const [what, body, outcome] of mixed(HOSTILE)) {
    await write(page, body);
    if (before !== NOTHING_WRONG) await mistake(page, before).waitFor({ state: 'detached' });
    const said = saidOf(outcome);
    if (said !== NOTHING_WRONG) await mistake(page, said).waitFor();
    expect(said, what).not.toBe(before);
    expect(await page.getByText('All 3 hold.').count(), what).toBe(0);
    before = said;
  }
  expect(await kept(page)).toEqual({ local: [], session: [], cookies: '', databases: [], caches: [] });
});

test('the page answers while code is busy that nothing can interrupt', async ({ open }) => {
  const { page } = await open(IMPLEMENT, LAPTOP);
  await button(page, 'See it happen').waitFor();
  // The page ends the code after some time of silence, which does not pass until the page has answered.
  await stopTheClock(page);
  await write(page, 'const text = "a".repeat(3e7); for (let k = 0; k < 9e3; k++) text.indexOf("b");');
  await page.clock.runFor(1_000);
  await button(page, 'Hint').click();
  await page.getByText('How long is the store down?').waitFor();
  expect(await mistake(page, 'This never ends.').count()).toBe(0);
  await expect
    .poll(async () => {
      await page.clock.runFor(1_000);
      return mistake(page, 'This never ends.').count();
    })
    .toBe(1);
});
