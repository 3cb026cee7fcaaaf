import type { Locator, Page } from 'playwright';
import {
  action,
  button,
  expect,
  expectAbsent,
  getHorizontalOverflow,
  getPositionMicros,
  getShareLink,
  getStageRegion,
  goToStep,
  LAPTOP,
  menuItem,
  node,
  PHONE,
  PHONE_LANDSCAPE,
  PROJECTOR,
  reloadWhenIdle,
  scrubTo,
  showTools,
  tapView,
  test,
  waitForPlayer,
  waitUntilPlayable,
} from '../../support/journey.ts';
import { expectSameRun, liveTest } from '../../support/liveSession.ts';

const chart = (page: Page) => page.getByRole('region', { name: 'State machine', exact: true });
const state = (page: Page, name: string) => chart(page).getByRole('group', { name, exact: true });
const token = (page: Page, name: string | RegExp) => chart(page).getByRole('button', { name });
const clickView = (page: Page, name: string) => page.getByRole('radiogroup').getByText(name, { exact: true }).click();

/** Records the name of each token whenever it changes, so that a short-lived state is not missed between two polls. */
async function recordTokens(page: Page): Promise<() => Promise<readonly string[]>> {
  const names = await chart(page).evaluateHandle((section) => {
    const seen: string[] = [];
    const record = () => {
      for (const element of section.querySelectorAll('button, [role="button"]')) {
        const name = element.getAttribute('aria-label') ?? element.textContent;
        if (!seen.includes(name)) seen.push(name);
      }
    };
    record();
    new MutationObserver(record).observe(section, { subtree: true, childList: true, attributes: true });
    return seen;
  });
  return () => names.jsonValue();
}

/** Kills the leader, and expects one of its followers to become candidate and then leader. */
async function expectElection(page: Page, kill: () => Promise<void>): Promise<void> {
  await token(page, 'Server 1: leader').waitFor();
  const recorded = await recordTokens(page);
  await kill();
  await token(page, /^Server [2-5]: leader/).waitFor();
  const names = await recorded();
  const winner = names.find((name) => /^Server [2-5]: leader/.test(name))?.split(':')[0];
  const roles = names.flatMap((name) => new RegExp(`^${winner}: (follower|candidate|leader)`).exec(name)?.[1] ?? []);
  expect([...new Set(roles)]).toEqual(['follower', 'candidate', 'leader']);
}

test('on a laptop, K in the States view turns a follower into a candidate and a leader', async ({ open }) => {
  const { page } = await open('#/play?s=kill-the-leader', LAPTOP);
  await waitForPlayer(page);
  await clickView(page, 'State machine');
  await expectElection(page, () => page.keyboard.press('k'));
});

test('on a phone, a tap on Kill does the same', async ({ open }) => {
  const { page } = await open('#/play?s=kill-the-leader&t=700', PHONE);
  await waitForPlayer(page);
  await tapView(page, 'State machine');
  await expectElection(page, () => action(page, 'Kill').tap());
});

test('on a phone, the current state stays in view as it changes', async ({ open }) => {
  const { page } = await open('#/play?s=sandbox-stream&t=3000&view=states', PHONE);
  const isInView = (name: string) =>
    state(page, name).evaluate((element) => {
      const { x, y, height } = element.getBoundingClientRect();
      return element.ariaCurrent === 'true' && document.elementsFromPoint(x + 20, y + height / 2).includes(element);
    });
  await expect.poll(() => isInView('Committing')).toBe(true);
  await scrubTo(page, 50);
  await expect.poll(() => isInView('Joining')).toBe(true);
});

test('the arrows and Space drive the run after a click on the switch, and the switch after Tab', async ({ open }) => {
  const { page } = await open('#/play?s=kill-the-leader&t=610', LAPTOP);
  await waitForPlayer(page);
  await clickView(page, 'State machine');
  await chart(page).waitFor();
  await page.keyboard.press('ArrowRight');
  await expect.poll(() => getPositionMicros(page)).toBeGreaterThan(610_000);
  expect(await page.getByRole('radio', { name: 'State machine' }).isChecked()).toBe(true);
  await page.keyboard.press('Space');
  await button(page, 'Pause').waitFor();

  await button(page, 'Details').focus();
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('ArrowLeft');
  await getStageRegion(page).waitFor();
});

test('“Show its state machine” opens the chart of that process, and so do its link, a reload and an embed', async ({
  open,
}) => {
  const { page } = await open('#/play?s=naive&t=600', LAPTOP);
  await waitForPlayer(page);
  await node(page, 'producer-1').click({ button: 'right' });
  await menuItem(page, /^Show its state machine/).click();
  await token(page, /^Producer 1:/).waitFor();
  const link = await getShareLink(page);
  expect(link).toMatch(/sel=producer-1&view=states/);

  await reloadWhenIdle(page);
  expect(page.url()).toContain('view=states');
  await token(page, /^Producer 1:/).waitFor();

  const { page: phone } = await open(`#/play?s=naive&${link.slice(link.indexOf('t=600'))}`, PHONE);
  await token(phone, /^Producer 1:/).waitFor();

  const { page: embed } = await open('#/play?ui=stage&s=naive&sel=producer-1&view=states', LAPTOP);
  await token(embed, /^Producer 1:/).waitFor();
});

test('a process with a single state offers no chart', async ({ open }) => {
  const { page } = await open('#/play?s=poison&t=15000', LAPTOP);
  await waitForPlayer(page);
  await node(page, 'dead-letter-queue').press('Shift+F10');
  await menuItem(page, /^Inspect/).waitFor();
  await expectAbsent(menuItem(page, /^Show its state machine/));
});

test('a self-learner opens a step in the States view, and the next step shows the picture', async ({ open }) => {
  const { page } = await open('#/learn/01-work-queues?step=worker-states', PHONE);
  await token(page, /^Worker 1:/).waitFor();
  await goToStep(page, /Discuss: /);
  await getStageRegion(page).waitFor();
  await expect.poll(() => page.url()).not.toContain('view=');
});

test.for([
  ['an embed', '#/play?ui=stage&s=kill-the-leader'],
  ['a comparison', '#/play?s=herd&vs=herd-with-jitter&t=500&e=5'],
] as const)('%s has no view switch, so a menu offers no states', async ([, link], { open }) => {
  const { page } = await open(link, LAPTOP);
  await page.locator('[data-address^="server"], [data-address^="worker"]').first().press('Shift+F10');
  await menuItem(page, /^Inspect/).waitFor();
  await expectAbsent(menuItem(page, /^Show its state machine/));
});

test('the bar stays on one line at every width, with touch-sized targets on phones', async ({ open }) => {
  const { page } = await open('#/learn/04-consensus?stage=context&t=600', PHONE);
  const bar = page.locator('header', { has: page.getByRole('button', { name: 'Share' }) });
  await button(page, 'Steps').waitFor();
  const sizes = [{ width: 320, height: 640 }, PHONE.viewport, PHONE_LANDSCAPE.viewport];
  for (const size of [...sizes, { width: 740, height: 900 }, PROJECTOR.viewport]) {
    await page.setViewportSize(size);
    const control = sizes.includes(size)
      ? button(page, 'Menu$')
      : size === PROJECTOR.viewport
        ? bar.getByRole('radiogroup')
        : button(page, 'View');
    const box = await control.boundingBox();
    expect(Math.min(box?.width ?? 0, box?.height ?? 0)).toBeGreaterThanOrEqual(44);
    expect(await bar.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
    expect(await getHorizontalOverflow(page)).toBe(0);
  }
});

liveTest(
  'participants follow the presenter into States, also late and after a restart, until they play alone',
  async ({ room }) => {
    const presenter = await room.openPresenter();
    await presenter.getByRole('dialog').waitFor();
    await presenter.keyboard.press('Escape');
    await presenter.evaluate(() => location.assign('#/play?s=naive&t=600'));
    await waitUntilPlayable(presenter);
    const phone = await room.openParticipant();
    await expectSameRun(presenter, [phone]);

    await node(presenter, 'producer-1').click({ button: 'right' });
    await menuItem(presenter, /^Show its state machine/).click();
    await token(phone, /^Producer 1:/).waitFor();
    const late = await room.openParticipant();
    await token(late, /^Producer 1:/).waitFor();

    await room.killServer();
    await room.startServer();
    const afterRestart = await room.openParticipant();
    await token(afterRestart, /^Producer 1:/).waitFor();

    await button(phone, 'On my own').tap();
    await clickView(presenter, 'Picture');
    await getStageRegion(late).waitFor();
    expect(await chart(phone).isVisible()).toBe(true);
    await button(phone, 'With the screen').tap();
    await getStageRegion(phone).waitFor();

    // Opening a run resets a participant's view, although the presenter's view is unchanged.
    await clickView(presenter, 'State machine');
    await chart(phone).waitFor();
    await presenter.evaluate(() => location.assign('#/play?s=split-vote&view=states'));
    await expect.poll(() => phone.url()).toContain('split-vote');
    await expectSameRun(presenter, [phone]);
    await state(phone, 'Candidate').waitFor();
  },
);

liveTest('a step switches presenter and participants to States, and leaving it switches back', async ({ room }) => {
  const presenter = await room.openPresenter(PROJECTOR);
  await presenter.getByRole('dialog').waitFor();
  await presenter.keyboard.press('Escape');
  await presenter.evaluate(() =>
    location.assign('#/learn/03-leader-election?step=fencing&s=paused-zombie-fenced&theme=projector'),
  );
  await button(presenter, 'Steps: Test').waitFor();
  const phone = await room.openParticipant();
  const expectBothToShow = async (shown: (page: Page) => Locator) => {
    for (const page of [presenter, phone]) await shown(page).waitFor();
  };
  const lookInside = async () => {
    await button(presenter, 'A look inside, and a really bad day').click();
    await expectBothToShow((page) => state(page, 'Leader'));
  };
  // The verdict links to the step.
  await showTools(presenter);
  await waitUntilPlayable(presenter);
  await scrubTo(presenter, 20_000);
  await lookInside();
  await button(presenter, 'Previous step').click();
  await expectBothToShow((page) => page.getByRole('region', { name: 'Result' }));
  await showTools(presenter);
  await lookInside();
  await goToStep(presenter, /Context: /);
  await expectBothToShow(getStageRegion);
  expect(presenter.url()).not.toContain('stage=test');
});
