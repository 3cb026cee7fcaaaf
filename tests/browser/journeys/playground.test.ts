import type { BrowserContextOptions, Page } from 'playwright';
import { describe } from 'vitest';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { electionsDares } from '#worlds/raft/picture/setups/dares.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { fastForwardTo, fastForwardUntil, restoreFrameRate } from '../../support/frameClock.ts';
import {
  button,
  CRASHED_LABEL,
  expect,
  expectAbsent,
  findAccessibilityViolations,
  getPositionMicros,
  getShareLink,
  LAPTOP,
  menuItem,
  node,
  type OpenPage,
  openControls,
  PHONE,
  pickTool,
  pressProcess,
  processCard,
  scrubTo,
  tapView,
  test,
  waitForIdle,
} from '../../support/journey.ts';

type Point = { readonly x: number; readonly y: number };

/** Opens a playground, and waits until it has reached its opening moment. An earlier click would act before that. */
async function openPlaying(open: OpenPage, query: string, device: BrowserContextOptions): Promise<Page> {
  const { page } = await open(`#/play?s=${query}`, device);
  await expectPlaying(page);
  await waitForIdle(page);
  return page;
}

const controls = (page: Page) => page.getByRole('region', { name: 'Controls' });
const status = (page: Page) => page.locator('[data-status]');
const slider = (page: Page, name: string) => controls(page).getByRole('slider', { name });
const fix = (page: Page, name: string) => controls(page).getByRole('switch', { name });
const readout = (page: Page) => page.getByRole('region', { name: 'How it is doing' });
const expectPlaying = (page: Page) => button(page, 'Pause').waitFor();

function getScript(page: Page) {
  const link = readLink(page.url(), catalogue);
  if (!link.ok) throw new Error(link.problem.sentence);
  return link.value.scenario.script;
}

/** The commands in the page's address, as their values without the time: `crash:worker-1`. */
const getActions = (page: Page) => getScript(page).map(({ atMs: _, ...command }) => Object.values(command).join(':'));
const expectActions = (page: Page, actions: readonly unknown[]) => expect.poll(() => getActions(page)).toEqual(actions);

/** The middle of a process’s box. */
async function getCentre(page: Page, address: string): Promise<Point> {
  const box = (await node(page, address).locator('> rect').first().boundingBox())!;
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/** A point on the link between a worker and the album. */
async function getAlbumLink(page: Page, address: string): Promise<Point> {
  const [worker, album] = await Promise.all(
    [address, 'result-store'].map((name) => node(page, name).locator('> rect').first().boundingBox()),
  );
  const isBelow = album!.y > worker!.y + worker!.height && album!.x < worker!.x;
  const centre = await getCentre(page, address);
  return isBelow
    ? { x: centre.x, y: worker!.y + worker!.height + 4 }
    : { x: worker!.x + worker!.width + 12, y: centre.y };
}

async function swipeByTouch(page: Page, from: Point, to: Point, holdMs = 0): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [from] });
  await page.waitForTimeout(holdMs);
  for (let step = 1; step <= 8 && to !== from; step++) {
    const point = { x: from.x + ((to.x - from.x) * step) / 8, y: from.y + ((to.y - from.y) * step) / 8 };
    await session.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [point] });
  }
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
}

const INPUTS = [
  { input: 'mouse', device: LAPTOP, press: (page: Page, address: string) => pressProcess(page, address) },
  { input: 'touch', device: PHONE, press: (page: Page, address: string) => pressProcess(page, address, 'tap') },
  { input: 'keyboard', device: LAPTOP, press: (page: Page, address: string) => node(page, address).press('Enter') },
];

describe.each(INPUTS)('by $input', ({ input, device, press }) => {
  test('each tool acts on a process, a second press takes it back, and the run plays on', async ({ open }) => {
    const page = await openPlaying(open, 'sandbox-queue', device);
    await node(page, 'worker-1', input === 'touch' ? /inspect$/ : /kill$/).waitFor();
    await press(page, 'worker-1');
    if (input === 'touch') await processCard(page).getByRole('button', { name: 'Kill' }).tap();
    await pickTool(page, 'Freeze');
    await node(page, 'worker-1', /crashed.*restart$/).waitFor();
    await press(page, 'worker-1');
    await press(page, 'worker-2');
    await node(page, 'worker-2', /wake$/).waitFor();
    await pickTool(page, 'Slow');
    for (let count = 0; count < 3; count++) await press(page, 'worker-2');
    await pickTool(page, 'Kill');
    await press(page, 'result-store');
    await processCard(page).getByLabel('Close').click();
    await expectActions(page, [
      'crash:worker-1',
      'restart:worker-1',
      'pause:worker-2',
      'resume:worker-2',
      'slow:worker-2:4',
      'slow:worker-2:1',
    ]);
    await pickTool(page, 'Inspect');
    await press(page, 'worker-3');
    await processCard(page)
      .getByRole('heading', { name: /^Worker 3/ })
      .waitFor();
    await expect.poll(() => page.url()).toContain('card=process-worker-3');
    await processCard(page).getByRole('button', { name: 'Close' }).click();
    await expectPlaying(page);
  });

  test('the dead-letter queue lists its jobs, and Redrive sends one back', async ({ open }) => {
    const page = await openPlaying(open, 'sandbox-queue&set=maxReceiveCount:5,failureProbability:1', device);
    await pickTool(page, 'Inspect');
    await press(page, 'dead-letter-queue');
    await fastForwardTo(processCard(page).getByRole('listitem').filter({ hasText: 'A transient failure' }).first());
    await processCard(page).getByRole('button', { name: 'Redrive job 1', exact: true }).click();
    await press(page, 'broker');
    await processCard(page)
      .getByRole('heading', { name: /^Queue/ })
      .waitFor();
    await processCard(page).getByRole('button', { name: 'Kill' }).click();
    await expectActions(page, ['redrive:1', 'crash:broker']);
    await expectPlaying(page);
  });

  test('the full menu opens, cuts a link, and doesn’t pause the run', async ({ open }) => {
    const page = await openPlaying(open, 'sandbox-queue', device);
    await node(page, 'worker-1').waitFor();
    const centre = await getCentre(page, 'worker-1');
    if (input === 'mouse') await node(page, 'worker-1').click({ button: 'right' });
    else if (input === 'touch') await swipeByTouch(page, centre, centre, 900);
    else await node(page, 'worker-1').press('Shift+F10');
    await menuItem(page, /^Cut the link/).waitFor();
    await expectPlaying(page);
    for (const name of [/^Cut the link/, /^To the queue/, /^Both ways/]) await menuItem(page, name).click();
    await expectActions(page, ['cut:worker-1:broker']);
  });
});

test('a mouse is told what a click does, cuts and restores a link, and a swipe is one undo step', async ({ open }) => {
  // Without jobs, because a click on one that passes by opens it and pauses the run.
  const page = await openPlaying(open, 'sandbox-queue&set=arrivalRatePerSecond:0', LAPTOP);
  await node(page, 'worker-2').hover();
  await page.getByText('Kill worker 2', { exact: true }).waitFor();
  const link = await getAlbumLink(page, 'worker-2');
  // With Kill, this click does nothing.
  await page.mouse.click(link.x, link.y);
  await pickTool(page, 'Cut');
  await page.mouse.click(link.x, link.y);
  await pickTool(page, 'Kill');
  await page.mouse.move(link.x, link.y);
  await page.getByText('Restore this link').waitFor();
  await page.mouse.click(link.x, link.y);
  const toggled = [expect.stringMatching(/^cut:worker-2/), expect.stringMatching(/^mend:worker-2/)];
  await expectActions(page, toggled);

  const [top, bottom] = [await getAlbumLink(page, 'worker-1'), await getAlbumLink(page, 'worker-4')];
  await page.mouse.move(top.x, top.y - 20);
  await page.mouse.down();
  await page.mouse.move(bottom.x, bottom.y + 20, { steps: 6 });
  await page.mouse.up();
  await expectActions(page, [...toggled, ...[1, 2, 3, 4].map((n) => expect.stringMatching(`^cut:worker-${n}`))]);
  await button(page, 'Undo').click();
  await expectActions(page, toggled);
  await expectPlaying(page);
});

test('a finger that misses a process hits it and not its link, and a swipe cuts links', async ({ open }) => {
  const page = await openPlaying(open, 'sandbox-queue', PHONE);
  await pickTool(page, 'Kill');
  const box = (await node(page, 'worker-2').locator('> rect').first().boundingBox())!;
  await page.touchscreen.tap(box.x + box.width / 2, box.y - 10);
  await expectActions(page, ['crash:worker-2']);
  const [left, right] = [await getAlbumLink(page, 'worker-3'), await getAlbumLink(page, 'worker-4')];
  await swipeByTouch(page, { ...left, x: left.x - 15 }, { ...right, x: right.x + 15 });
  await expectActions(page, [
    'crash:worker-2',
    expect.stringMatching(/^cut:worker-3/),
    expect.stringMatching(/^cut:worker-4/),
  ]);
});

test('the status line names a harm, Why? asks about it and then resumes, and a switch ends it', async ({ open }) => {
  const page = await openPlaying(open, 'sandbox-queue', LAPTOP);
  await status(page)
    .getByText(/jobs done/)
    .waitFor();
  await slider(page, 'Failure rate').press('End');
  await fastForwardTo(status(page).getByText(/jobs? lost/));
  await readout(page).getByRole('button', { name: 'Why?' }).click();
  await page.getByRole('heading', { name: /^Why is job \d+ lost/ }).waitFor();
  await button(page, 'Play').waitFor();
  await page.keyboard.press('Escape');
  await expectPlaying(page);
  await fix(page, 'Dead-letter queue').click();
  await fastForwardTo(status(page).getByText(/^The dead-letter queue has prevented \d+ lost jobs?\.$/));
});

test.for([LAPTOP, PHONE])(
  'Try it chooses an option in the running run, and the harm ends',
  async (device, { open }) => {
    const page = await openPlaying(open, 'sandbox-retries&set=workers:12&do=set:processingMs=4500@6100&e=7', device);
    await fastForwardTo(status(page).getByText(/duplicate/));
    await readout(page).getByRole('button', { name: 'Why?' }).click();
    const titleId = await page
      .getByRole('heading', { name: /^Visibility timeout: / })
      .first()
      .getAttribute('id');
    await page.locator(`button[aria-describedby="${titleId}"]`).click();
    await expectPlaying(page);
    await expectActions(page, [
      'set:processingMs:4500',
      expect.stringMatching(/^set:visibilityTimeoutMs/),
      expect.stringMatching(/^set:heartbeatMs/),
    ]);
    await fastForwardUntil(
      page,
      async () =>
        (await readout(page).locator('[data-counterfactual]').allInnerTexts()).some((text) =>
          /(prevented|fewer).* duplicate/.test(text),
        ) && (await status(page).getAttribute('data-status')) !== 'alarm',
    );
  },
);

test.for([LAPTOP, PHONE])(
  'an offer acts at the moment of the question, and Undo takes that back',
  async (device, { open }) => {
    const page = await openPlaying(open, 'sandbox-balancer', device);
    await button(page, 'Kill a worker').click();
    await fastForwardTo(status(page).getByText(/jobs? lost/));
    await page.keyboard.press('w');
    // The forecast follows the cause and the comparison.
    const tryIt = page.locator('[data-offer]').getByRole('button', { name: 'Try it' }).first();
    await tryIt.scrollIntoViewIfNeeded();
    const { y, height } = (await tryIt.boundingBox())!;
    expect(y + height).toBeLessThanOrEqual(page.viewportSize()!.height);
    expect(await findAccessibilityViolations(page)).toEqual([]);
    const askedMicros = device === LAPTOP ? await getPositionMicros(page) : undefined;
    await page
      .locator('[data-why] ol')
      .getByText(/^[\d.]+\ss$/)
      .first()
      .click();

    await tryIt.press('Enter');
    await expectPlaying(page);
    await expect.poll(() => getScript(page).length).toBeGreaterThan(1);
    if (askedMicros !== undefined) expect(getScript(page)[1]!.atMs * 1_000).toBeCloseTo(askedMicros + 1);
    await page.locator(device === LAPTOP ? '[data-fix] :focus' : 'button:focus').waitFor();
    await expectAbsent(page.locator('[data-notice]'));

    await button(page, 'Undo').click();
    await expectActions(page, [expect.stringMatching(/^crash:/)]);
  },
);

test.for([LAPTOP, PHONE])(
  'a fix gets its counterfactual, which fits the readout and goes with Undo',
  async (device, { open }) => {
    const { page } = await open('#/play?s=sandbox-queue&r=3&do=set:failureProbability=0.5@9000&t=20000&e=7', device);
    await fastForwardTo(status(page).getByText(/jobs? lost/));
    if (device === PHONE) await openControls(page, 'Fix it');
    await button(page, 'Retries').click();
    await page.getByRole('menuitemradio', { name: 'Backoff' }).click();
    await page.getByRole('button', { name: 'Play', exact: true }).click();
    await expectPlaying(page);
    const box = (await readout(page).boundingBox())!;
    await fastForwardTo(status(page).getByText(/^Backoff has prevented \d+ lost jobs\.$/));
    await readout(page)
      .getByRole('button', { name: /^Lost \d+, \d+ without / })
      .waitFor();
    expect(await readout(page).boundingBox()).toEqual(box);
    expect((await status(page).locator('..').boundingBox())!.y).toBeGreaterThanOrEqual(box.y);
    await page.keyboard.press('Control+z');
    await expect.poll(() => readout(page).locator('[data-counterfactual], [data-line]').count()).toBe(0);
  },
);

test('on a phone, Messages has a way back to the picture', async ({ open }) => {
  const page = await openPlaying(open, 'sandbox-queue', PHONE);
  await tapView(page, 'Messages');
  await button(page, 'Back to the picture').tap();
  await node(page, 'worker-1').waitFor();
  await button(page, 'What a click does').waitFor();
  await expectPlaying(page);
});

test('Result marks what the user did, reads and seeks, and leads back to the picture', async ({ open }) => {
  const page = await openPlaying(open, 'sandbox-queue', LAPTOP);
  await node(page, 'worker-1').click();
  await page.getByRole('radiogroup', { name: 'View' }).getByText('Result').click();
  const charts = page.getByRole('slider', { name: 'Outcomes over time' });
  const getCursorMicros = async () => Number(await charts.getAttribute('aria-valuenow'));
  await charts.getByText('Kill worker 1').waitFor();
  await charts.press('Home');
  await charts.press('ArrowRight');
  await expect.poll(() => getPositionMicros(page)).toBe(500_000);

  const position = { x: 250, y: 150 };
  await charts.hover({ position });
  await expect.poll(getCursorMicros).toBeGreaterThan(500_000);
  const hoveredMicros = await getCursorMicros();
  expect(await getPositionMicros(page)).toBe(500_000);
  await charts.click({ position });
  await expect.poll(() => getPositionMicros(page)).toBe(hoveredMicros);
  expect(await findAccessibilityViolations(page, '[aria-label="Result"]')).toEqual([]);
  await button(page, 'Back to the picture').click();
  await node(page, 'worker-1').waitFor();
});

test('a drag that rests acts before its release, and is one undo step', async ({ open }) => {
  const page = await openPlaying(open, 'sandbox-raft', LAPTOP);
  const { x, y, width, height } = (await slider(page, 'Message loss').boundingBox())!;
  await page.mouse.move(x + width / 2, y + height / 2);
  await page.mouse.down();
  await expectActions(page, [expect.stringMatching(/messageLoss.*0\.3$/)]);
  await page.mouse.move(x + width, y + height / 2);
  await page.mouse.up();
  await expectActions(page, [expect.any(String), expect.stringMatching(/messageLoss.*0\.6$/)]);
  await button(page, 'Undo').click();
  await expectActions(page, []);
  expect(await slider(page, 'Message loss').inputValue()).toBe('0');
});

test('scrolling from a slider’s track leaves it alone, but a tap or a sideways drag moves it', async ({ open }) => {
  const page = await openPlaying(open, 'sandbox-raft', { ...PHONE, isMobile: true });
  await openControls(page, 'Break it');
  const loss = slider(page, 'Message loss');
  const getTrackPoint = async (fraction: number) => {
    await loss.scrollIntoViewIfNeeded();
    const { x, y, width, height } = (await loss.boundingBox())!;
    return { x: x + width * fraction, y: y + height / 2 };
  };
  // The second finger rests for longer than a drag needs to act.
  for (const holdMs of [0, 400]) {
    const from = await getTrackPoint(0.8);
    await swipeByTouch(page, from, { x: from.x - 20, y: from.y - 120 }, holdMs);
    expect(await loss.inputValue()).toBe('0');
  }
  await loss.tap();
  await expectActions(page, [expect.stringMatching(/messageLoss.*0\.3$/)]);
  await swipeByTouch(page, await getTrackPoint(0.5), await getTrackPoint(1));
  await expect.poll(() => getActions(page).at(-1)).toMatch(/messageLoss.*0\.6$/);
});

test('after a resize, no frame shows the canvas stretched', async ({ open }) => {
  const page = await openPlaying(open, 'sandbox-raft', LAPTOP);
  await restoreFrameRate(page);
  const canvas = page.locator('[data-painted] canvas');
  const stretched = await canvas.evaluateHandle((element: HTMLCanvasElement) => {
    const widths: number[] = [];
    const sample = () => {
      const isVisible = getComputedStyle(element).visibility === 'visible';
      if (isVisible && Math.abs(element.width - element.clientWidth) > 1) widths.push(element.clientWidth);
      requestAnimationFrame(sample);
    };
    sample();
    return widths;
  });
  for (const width of [1100, 1300, 1150, 1366]) {
    const getWidth = () => canvas.evaluate((element: HTMLCanvasElement) => element.width);
    const before = await getWidth();
    await page.setViewportSize({ width, height: 650 });
    await expect.poll(getWidth).not.toBe(before);
    await canvas.waitFor();
  }
  expect(await stretched.jsonValue()).toEqual([]);
});

test('Share opens the same moment with the same playground, paused, and rewinding moves the controls back', async ({
  open,
}) => {
  const page = await openPlaying(open, 'sandbox-raft', LAPTOP);
  await fix(page, 'Pre-vote').click();
  await slider(page, 'Network partition').fill('2');
  await fastForwardTo(status(page).getByText(/still thinks that it leads, but can’t commit/));
  await pickTool(page, 'Inspect');
  await node(page, 'server-1').click();
  await button(page, 'Pause').click();
  const link = await getShareLink(page);

  const { page: other } = await open(link, LAPTOP);
  await waitForIdle(other);
  await button(other, 'Play').waitFor();
  await processCard(other).getByLabel('Close').click();
  expect(await getPositionMicros(other)).toBe(await getPositionMicros(page));
  await readout(other).locator('[data-meter]').first().waitFor();
  expect(await readout(other).locator('[data-meter]').evaluateAll(toMarkup)).toEqual(
    await readout(page).locator('[data-meter]').evaluateAll(toMarkup),
  );
  expect(await status(other).innerText()).toBe(await status(page).innerText());
  expect(await fix(other, 'Pre-vote').isChecked()).toBe(true);
  await scrubTo(other, 800);
  expect([await fix(other, 'Pre-vote').isChecked(), await slider(other, 'Network partition').inputValue()]).toEqual([
    false,
    '0',
  ]);
});

const toMarkup = (elements: readonly Element[]) => elements.map(({ innerHTML }) => innerHTML);

test('reduced motion opens it paused, and a phone then shows the timeline above the controls', async ({ open }) => {
  const { page } = await open('#/play?s=sandbox-raft', { ...PHONE, reducedMotion: 'reduce' });
  await expect.poll(() => getPositionMicros(page)).toBe(800_000);
  expect(await slider(page, 'Network partition').isVisible()).toBe(true);
  await button(page, 'Play$').tap();
  await page.getByRole('region', { name: 'Transport' }).waitFor({ state: 'detached' });
  await openControls(page, 'Dares');
  await page.getByText(electionsDares[0].say).waitFor();
});

test('Keep playing opens the playground on a verdict’s run, also after a reload, and Back returns', async ({
  open,
}) => {
  const { page } = await open('#/play?s=naive', LAPTOP);
  await button(page, 'Run it without a bet').click();
  await button(page, 'Skip to the result').click();
  await button(page, 'Keep playing').waitFor();
  const verdictMicros = await getPositionMicros(page);
  const title = await page.getByRole('heading', { level: 1 }).innerText();
  await button(page, 'Keep playing').click();
  await expect.poll(() => getPositionMicros(page)).toBeGreaterThan(verdictMicros);
  expect(await page.getByRole('heading', { level: 1 }).innerText()).toBe(title);
  await node(page, 'worker-1').click();
  await page.reload();
  expect(page.url()).toMatch(/crash:worker-1.*p=desk/);
  await node(page, 'worker-1', CRASHED_LABEL).waitFor();
  await slider(page, 'Failure rate').waitFor();
  await page.goBack();
  await page.getByRole('region', { name: 'Guide' }).waitFor();
});

test('an embed has the tools, takes taps, and leaves a swipe to the page around it', async ({ open }) => {
  const page = await openPlaying(open, 'sandbox-queue&ui=stage', PHONE);
  await pickTool(page, 'Freeze');
  await expectAbsent(controls(page));
  expect(await node(page, 'worker-1').evaluate((element) => getComputedStyle(element.parentElement!).touchAction)).toBe(
    'manipulation',
  );
  const [left, right] = [await getAlbumLink(page, 'worker-3'), await getAlbumLink(page, 'worker-4')];
  await swipeByTouch(page, { ...left, x: left.x - 15 }, { ...right, x: right.x + 15 });
  expect(await button(page, 'Undo').getAttribute('aria-disabled')).toBe('true');
  await node(page, 'worker-1').tap();
  await node(page, 'worker-1', /wake$/).waitFor();
});
