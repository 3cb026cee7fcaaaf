import { readFileSync } from 'node:fs';
import type { Page } from 'playwright';
import { waitForIdle } from '../../support/idle.ts';
import {
  action,
  button,
  expect,
  expectAbsent,
  expectInView,
  goTo,
  menuItem,
  PROJECTOR,
  panel,
  pressPageDown,
  primaryButton,
  showTools,
  speedUpPlayback,
  stepToVerdict,
  waitUntilPlayable,
} from '../../support/journey.ts';
import { expectSameRun, type LiveSessionFixture, liveTest as test } from '../../support/liveSession.ts';

const WORKSHOP_CHUNK = /assets\/lesson-distribution-/;

const answers = (phone: Page) => phone.locator('[data-answers] button');

async function openRoom(room: LiveSessionFixture) {
  const wall = await room.openPresenter(PROJECTOR);
  const phones = [await room.openParticipant(), await room.openParticipant()] as const;
  await wall.getByRole('dialog').getByText('2 here').waitFor();
  await wall.keyboard.press('Escape');
  const openStep = async (step: string, lesson = '05-streams') => {
    await wall.evaluate((hash) => location.assign(hash), `#/learn/${lesson}?step=${step}`);
    await button(wall, 'Facilitator').waitFor();
  };
  const click = (label: string) => pressPageDown(wall, label);
  return { wall, phones, openStep, click };
}

test('one key leads the wall, and the phones are touched only to answer', async ({ room }) => {
  const { wall, phones, openStep, click } = await openRoom(room);
  const notes = await room.openNotes();
  await openStep('dotnet');
  for (const phone of phones) await panel(phone).getByRole('heading', { name: 'Auto-commit in .NET' }).waitFor();
  expect(phones[0].url()).toContain('step=dotnet');

  await click('Place your bet');
  for (const [at, phone] of phones.entries()) {
    await expectInView(answers(phone).last());
    await expectAbsent(primaryButton(phone));
    await answers(phone).nth(at).tap();
  }
  await wall.getByText('2 of 2 have bet').waitFor();
  await click('Run it');
  await speedUpPlayback(wall);
  for (const phone of phones) await phone.getByText(/^(Right|Wrong)$/).waitFor();
  await expectInView(panel(wall).getByText(/^[01] of 2 (was|were) right$/));
  for (const phone of phones) {
    await expectInView(phone.locator('[data-short-verdict] > :last-child'));
    await expectInView(button(phone, 'More$'));
    // The two buttons share a row, so that the verdict has as much room as on a phone that leads itself.
    const [more, leave] = await Promise.all(
      [/^More$/, /^On my own$/].map((name) => phone.getByRole('button', { name }).boundingBox()),
    );
    expect(more!.y).toBeCloseTo(leave!.y, -1);
  }
  await expectSameRun(wall, phones);

  await openStep('your-consumer');
  await expectInView(phones[0].getByRole('textbox'));
  await phones[0].getByRole('textbox').fill('A lost payment.');
  await expectInView(primaryButton(phones[0]).filter({ hasText: 'Send' }));
  await primaryButton(phones[0]).tap();
  await notes.getByRole('button', { name: 'Show', exact: true }).click();
  await wall.getByText('A lost payment.').waitFor();
  await click('Show an answer');
  for (const phone of phones) await phone.getByText('0.6 seconds').waitFor();

  await wall.reload();
  await panel(wall).getByRole('heading', { name: 'Your own consumer' }).waitFor();
  const download = wall.waitForEvent('download');
  await button(notes, 'Keep this workshop').click();
  const kept = readFileSync(await (await download).path(), 'utf8');
  expect(kept.match(/<h3>.*<\/h3>/g)).toEqual(['<h3>Auto-commit in .NET</h3>']);
  expect(kept.match(/1 bet on it/g)).toHaveLength(2);

  // The wall's last page saves the room's record too.
  await openStep('recap');
  await expectInView(button(wall, 'Keep this workshop'));
  const wallDownload = wall.waitForEvent('download');
  await button(wall, 'Keep this workshop').click();
  expect(readFileSync(await (await wallDownload).path(), 'utf8')).toContain(
    '<h1>Streams: who reads what, and how far?</h1>',
  );
});

test('a follower sees a program’s checks and dock, and can scroll everything out from behind them', async ({
  room,
}) => {
  const { phones, openStep } = await openRoom(room);
  const [phone] = phones;
  for (const lesson of ['01-work-queues', '04-consensus'])
    for (const step of ['starter', 'build']) {
      await openStep(step, lesson);
      await phone.waitForURL(new RegExp(`${lesson}.*step=${step}`));
      await waitUntilPlayable(phone);
      await expectInView(phone.locator('[aria-label="Checks"]').first());
      for (const name of ['Step$', 'Undo$', 'On my own']) await expectInView(button(phone, name));
    }
  // The editor and the failure's steps come later, and make the page longer.
  await phone.getByRole('textbox', { name: /program/i }).waitFor();
  await phone.getByRole('region', { name: 'What happened' }).locator('[data-status="failed"]').waitFor();
  await waitForIdle(phone);
  await phone.locator('[data-mode]').evaluate((page) => page.scrollTo(0, page.scrollHeight));
  await expectInView(phone.getByRole('link', { name: 'What this does not model' }));
});

test('each phone tunes a goal in its own runs, and follows the wall’s solution', async ({ room }) => {
  const { wall, phones, openStep, click } = await openRoom(room);
  const [first, second] = phones;
  async function tryValue(phone: typeof first, name?: RegExp): Promise<void> {
    if (name) await panel(phone).getByRole('button', { name }).tap();
    await primaryButton(phone).getByText('Run it').tap();
    await primaryButton(phone).getByText('Skip to the result').tap();
  }
  await openStep('tune-timeout', '03-leader-election');
  await panel(wall).getByText('0 of 2 have done it').waitFor();
  const getControlsBox = () => panel(second).getByRole('group', { name: 'Timeout' }).boundingBox();
  const boxWhileFollowing = await getControlsBox();
  await tryValue(second);
  await panel(second)
    .getByText(/5\.7\ss failover/)
    .waitFor();
  expect(await getControlsBox()).toEqual(boxWhileFollowing);
  await tryValue(first, /^2\ss$/);
  await panel(first).getByText('1 false alarm').waitFor();
  await tryValue(first, /^2\.5\ss$/);
  await panel(wall).getByText('1 of 2 has done it').waitFor();

  await click('Show a solution');
  await click('Skip to the result');
  for (const page of [wall, ...phones])
    await panel(page).getByRole('heading', { name: 'The timeout trade-off' }).waitFor();
  await expectSameRun(wall, phones);
});

test('each phone tries a goal, and the wall runs a choice’s options by their votes', async ({ room }) => {
  const { wall, phones, openStep, click } = await openRoom(room);
  const [first, second] = phones;
  const expectOnWall = (text: string | RegExp) => panel(wall).getByText(text).first().waitFor();
  await openStep('retries', '04-consensus');
  await expectOnWall('On your phone: 0 of 2 have done it');
  await expectOnWall('Raft keeps committed entries safe');
  await action(second, 'Lose a request').tap();
  await primaryButton(second).getByText('Skip to the result').tap();
  await second.getByText('Not yet', { exact: true }).waitFor();
  await action(first, 'Lose a reply').tap();
  await primaryButton(first).getByText('Skip to the result').tap();
  await expectOnWall('1 of 2 has done it');
  await wall.reload();
  await expectOnWall('1 of 2 has done it');
  await first.getByText('Goal met').waitFor();

  await click('Show a solution');
  await click('Skip to the result');
  await expectSameRun(wall, phones);
  await click('Choose a fix');
  for (const phone of phones) {
    await phone.getByText('Vote for a fix.').waitFor();
    await answers(phone).nth(1).tap();
  }
  await expectOnWall('2 of 2 have voted');
  await click('Run the most popular');
  await click('Skip to the result');
  await expectOnWall('2 of 2 voted for it');
  await showTools(wall);
  await expectOnWall('2 votes');
  // The votes show during the run too, but only its verdict is something to lose.
  await expectOnWall('fails: 1 duplicate');

  await room.killServer();
  await room.startServer();
  await wall.reload();
  await second.reload();
  // Until the wall has replayed the option to its verdict, the button would play that option, not the next.
  await expectOnWall('Not enough here');
  await click('Run the next one');
  await click('Skip to the result');
  await showTools(wall);
  await expectOnWall('2 votes');
  for (const phone of phones) await button(phone, 'More$').tap();
  for (const page of [wall, ...phones])
    await expect
      .poll(() => answers(page).allTextContents())
      .toEqual([
        expect.stringContaining('fails: 4 of 6 done'),
        expect.stringContaining('fails: 1 duplicate'),
        expect.not.stringMatching(/fails|works/),
      ]);
  await expectSameRun(wall, phones);

  // The goal's solution has a question of its own, which nobody was asked.
  await button(wall, 'Facilitator').click();
  const [download] = await Promise.all([wall.waitForEvent('download'), menuItem(wall, /^Keep this workshop/).click()]);
  const kept = readFileSync(await download.path(), 'utf8');
  expect(kept).toContain('2 voted for it');
  expect(kept).not.toContain('This was right');
});

test('each phone plays the game itself, and follows again at the next step', async ({ room }) => {
  const { wall, phones, click } = await openRoom(room);
  await wall.evaluate(() => location.assign('#/learn/02-sharing-work'));
  await primaryButton(phones[0]).getByText('Play the game').tap();
  await button(phones[0], 'Start').tap();
  await click('Play the game');
  await pressPageDown(wall, 'Show the verdict');
  await pressPageDown(wall, 'Next');
  for (const phone of phones) await panel(phone).getByRole('heading', { name: 'Round robin' }).waitFor();
});

test('a phone keeps the game that it began before the wall had loaded the workshop', async ({ room }) => {
  const wall = await room.openPresenter(PROJECTOR);
  let finishLoading = () => {};
  const loading = new Promise<void>((resolve) => {
    finishLoading = resolve;
  });
  await wall.route(WORKSHOP_CHUNK, (route) => loading.then(() => route.continue()));
  // Once the wall has joined, a reload doesn't open this dialog again.
  await wall.getByRole('dialog').waitFor();
  await wall.reload();
  const [early, other] = [await room.openParticipant(), await room.openParticipant()];
  await button(wall, '2 here').waitFor();
  await wall.evaluate(() => location.assign('#/learn/02-sharing-work'));
  await primaryButton(early).getByText('Play the game').tap();
  finishLoading();
  await other.waitForURL(/step=game/);
  await pressPageDown(wall, 'Play the game');
  await pressPageDown(wall, 'Show the verdict');
  await button(early, 'Start').tap();
  await pressPageDown(wall, 'Next');
  await panel(early).getByRole('heading', { name: 'Round robin' }).waitFor();
});

test('a bet placed on one’s own does not count for the room', async ({ room }) => {
  const { wall, phones, openStep, click } = await openRoom(room);
  const [phone, other] = phones;
  await openStep('dotnet');
  await click('Place your bet');
  await answers(phone).first().waitFor();
  await button(phone, 'On my own').tap();
  await answers(phone).first().tap();
  await button(phone, 'With the screen').tap();
  await phone.reload();
  await phone.getByText('Place your bet.').waitFor();
  expect(await answers(phone).first().getAttribute('aria-pressed')).toBe('false');
  await answers(other).last().tap();
  await wall.getByText('1 of 2 have bet').waitFor();
  await answers(phone).first().tap();
  await wall.getByText('2 of 2 have bet').waitFor();
});

test('a phone that watches its own rule follows again at the next step, unlike one on its own', async ({ room }) => {
  const { wall, phones, openStep, click } = await openRoom(room);
  const [watching, alone] = phones;
  const notes = await room.openNotes();
  await openStep('which-offset');
  const version = panel(watching).locator('ol > li').first();
  await version.getByRole('button').first().tap();
  await primaryButton(watching).getByText('Run checks').tap();
  await version.getByRole('button', { name: /^(Watch it|See it happen)/ }).tap();
  await button(watching, 'With the screen').waitFor();
  await button(alone, 'On my own').tap();

  await button(notes, 'Put on the screen').click();
  await wall.getByRole('heading', { name: 'A rule from the room' }).waitFor();
  await click('Run it');
  await click('Back to the step');
  await panel(wall).getByRole('heading', { name: 'Which offset?' }).waitFor();
  expect(await button(watching, 'With the screen').isVisible()).toBe(true);

  await click('Next');
  await panel(watching).getByRole('heading', { name: 'Auto-commit in .NET' }).waitFor();
  await expectSameRun(wall, [watching]);
  expect(alone.url()).toContain('step=which-offset');
  await button(alone, 'With the screen').tap();
  await panel(alone).getByRole('heading', { name: 'Auto-commit in .NET' }).waitFor();
});

test('the phones follow a run that the wall steps by hand', async ({ room }) => {
  const { wall, phones, openStep } = await openRoom(room);
  await openStep('version-check', '06-shared-state');
  for (const phone of phones) await answers(phone).nth(1).tap();
  await wall.getByText('2 of 2 have bet').waitFor();
  await wall.keyboard.press('PageDown');
  await stepToVerdict(wall);
  for (const phone of phones)
    await panel(phone)
      .getByRole('heading', { name: /Optimistic concurrency/ })
      .waitFor();
  await expectSameRun(wall, phones);
});

test('a following phone has room for the set-up of a goal with two rows of controls', async ({ room }) => {
  const wall = await room.openPresenter(PROJECTOR);
  const phone = await room.openParticipant();
  await wall.getByRole('dialog').getByText('1 here').waitFor();
  await wall.keyboard.press('Escape');
  for (const [step, lesson, label] of [
    ['tune-checks', '02-sharing-work', 'Failures in a row'],
    ['end-the-storm', '02-sharing-work', 'Concurrency limit'],
    ['tune-elections', '04-consensus', 'Longest'],
  ] as const) {
    await goTo(wall, `#/learn/${lesson}?step=${step}`);
    await panel(phone).locator('[data-goal-row]').getByText(label, { exact: true }).waitFor();
    await phone.getByText('Try it yourself.').waitFor();
    const content = panel(phone).locator('[data-panel-content]:visible');
    await expect.poll(() => content.evaluate((box) => box.scrollHeight - box.clientHeight), { message: step }).toBe(0);
  }
});
