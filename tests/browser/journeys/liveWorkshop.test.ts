import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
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
  const projector = await room.openPresenter(PROJECTOR);
  const phones = [await room.openParticipant(), await room.openParticipant()] as const;
  await projector.getByRole('dialog').getByText('2 here').waitFor();
  await projector.keyboard.press('Escape');
  const openStep = async (step: string, lesson = '05-streams') => {
    await projector.evaluate((hash) => location.assign(hash), `#/learn/${lesson}?step=${step}`);
    await button(projector, 'Facilitator').waitFor();
  };
  const click = (label: string) => pressPageDown(projector, label);
  return { projector, phones, openStep, click };
}

test('one key leads the projector, and the phones are touched only to answer', async ({ room }) => {
  const { projector, phones, openStep, click } = await openRoom(room);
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
  await projector.getByText('2 of 2 have bet').waitFor();
  await click('Run it');
  await speedUpPlayback(projector);
  for (const phone of phones) await phone.getByText(/^(Right|Wrong)$/).waitFor();
  await expectInView(panel(projector).getByText(/^[01] of 2 (was|were) right$/));
  for (const phone of phones) {
    await expectInView(phone.locator('[data-short-verdict] > :last-child'));
    await expectInView(button(phone, 'More$'));
    // The two buttons share a row, so that the verdict has as much room as on a phone that leads itself.
    const [more, leave] = await Promise.all(
      [/^More$/, /^On my own$/].map((name) => phone.getByRole('button', { name }).boundingBox()),
    );
    expect(more!.y).toBeCloseTo(leave!.y, -1);
  }
  await expectSameRun(projector, phones);

  await openStep('your-consumer');
  await expectInView(phones[0].getByRole('textbox'));
  await phones[0].getByRole('textbox').fill('A lost payment.');
  await expectInView(primaryButton(phones[0]).filter({ hasText: 'Send' }));
  await primaryButton(phones[0]).tap();
  await notes.getByRole('button', { name: 'Show', exact: true }).click();
  await projector.getByText('A lost payment.').waitFor();
  await click('Show an answer');
  for (const phone of phones) await phone.getByText('0.6 seconds').waitFor();

  await projector.reload();
  await panel(projector).getByRole('heading', { name: 'Your own consumer' }).waitFor();
  const download = projector.waitForEvent('download');
  await button(notes, 'Keep this workshop').click();
  const kept = readFileSync(await (await download).path(), 'utf8');
  expect(kept.match(/<h3>.*<\/h3>/g)).toEqual(['<h3>Auto-commit in .NET</h3>']);
  expect(kept.match(/1 bet on it/g)).toHaveLength(2);

  // The projector's last page saves the room's record too.
  await openStep('recap');
  await expectInView(button(projector, 'Keep this workshop'));
  const projectorDownload = projector.waitForEvent('download');
  await button(projector, 'Keep this workshop').click();
  expect(readFileSync(await (await projectorDownload).path(), 'utf8')).toContain(
    '<h1 dir="auto">Streams: who reads what, and how far?</h1>',
  );
});

test('a phone that changed its bet offline is told that the earlier one counted', async ({ room }) => {
  const network = await room.startProxy();
  const projector = await room.openPresenter(PROJECTOR);
  const phone = await room.open(network.url);
  await projector.getByRole('dialog').getByText('1 here').waitFor();
  await projector.keyboard.press('Escape');
  await projector.evaluate(() => location.assign('#/learn/05-streams?step=dotnet'));
  await pressPageDown(projector, 'Place your bet');
  await answers(phone).first().tap();
  await projector.getByText(/1 of 1 ha\w+ bet/).waitFor();
  await waitForIdle(phone);
  network.cut();
  await answers(phone).last().tap();
  await primaryButton(projector).getByText(/^Run /).click();
  await waitForIdle(projector);
  network.restore();
  await expectInView(phone.getByText(/earlier answer counted/));
});

test.for([
  {
    kind: 'bet',
    lesson: '05-streams',
    step: 'dotnet',
    tally: /^[01] of 1 (was|were) right$/,
    status: '1 of 2 have bet',
  },
  {
    kind: 'vote',
    lesson: '04-consensus',
    step: 'idempotency-key',
    tally: /^1 of 1 (was right|voted for it)$/,
    status: '1 of 2 has voted',
  },
])(
  'a $kind that arrives after the verdict doesn’t count, and its phone says so',
  async ({ kind, lesson, step, tally, status }, { room }) => {
    const network = await room.startProxy();
    const projector = await room.openPresenter(PROJECTOR);
    const [phone, latePhone] = [await room.openParticipant(), await room.open(network.url)];
    await projector.getByRole('dialog').getByText('2 here').waitFor();
    await projector.keyboard.press('Escape');
    await projector.evaluate((hash) => location.assign(hash), `#/learn/${lesson}?step=${step}`);
    if (kind === 'bet') await pressPageDown(projector, 'Place your bet');
    await phone.getByText(kind === 'bet' ? 'Place your bet.' : 'Vote for a fix.').waitFor();
    await answers(phone).first().tap();
    await projector.getByText(status).waitFor();
    await answers(latePhone).last().waitFor();
    await waitForIdle(latePhone);
    network.cut();
    await primaryButton(projector).getByText(/^Run /).click();
    await speedUpPlayback(projector);
    await panel(projector).getByText(tally).waitFor();
    await answers(latePhone).last().tap();
    network.restore();
    await latePhone.getByText('too late to count').waitFor();
    await waitForIdle(projector);
    await expectInView(panel(projector).getByText(tally));

    // Going back doesn't open the question, until the trainer asks again.
    await projector.keyboard.press('PageUp');
    if (kind === 'bet') await pressPageDown(projector, 'Place your bet');
    await phone.getByText('This question is closed.').waitFor();
    await projector.getByText(status).waitFor();
    await button(projector, 'Ask again').click();
    await projector.getByText(/^0 of 2 have/).waitFor();
    for (const page of [phone, latePhone])
      await page.getByText(kind === 'bet' ? 'Place your bet.' : 'Vote for a fix.').waitFor();

    // The same answer as in the first round counts, and only once it's given again.
    await answers(latePhone).last().tap();
    await latePhone.getByText(`Your ${kind} is in.`).waitFor();
    await projector.getByText(status).waitFor();
    await answers(phone).first().tap();
    await projector.getByText(/^2 of 2 have/).waitFor();
    await button(projector, '2 here').click();
    const download = projector.waitForEvent('download');
    await button(projector, 'Keep this workshop').click();
    const summary = await readFile(await (await download).path(), 'utf8');
    const rounds = summary.split('Asked again').map((part) => part.match(/1 (bet on|voted for) it/g)?.length);
    expect(rounds).toEqual([1, 2]);
    expect(summary).not.toContain('(changed)');
  },
);

test('“Everyone may break it” says why it has no effect on a comparison', async ({ room }) => {
  const { projector, openStep } = await openRoom(room);
  const notes = await room.openNotes();
  await openStep('slow-worker', '02-sharing-work');
  await notes.getByRole('switch', { name: 'Everyone may break it' }).click();
  await notes.getByText('can’t break a comparison').waitFor();
  await button(projector, '2 here').click();
  await expectInView(projector.getByRole('dialog').getByText('can’t break a comparison'));
});

test('typed texts survive a reload and a lost connection, and count as sent only once they are', async ({ room }) => {
  const network = await room.startProxy();
  const projector = await room.openPresenter(PROJECTOR);
  const phone = await room.open(network.url);
  await phone.getByRole('textbox').fill('Ada');
  await projector.getByRole('combobox', { name: 'Length' }).selectOption('own');
  await projector.getByRole('textbox', { name: 'Your plan’s link' }).fill('#/workshop/3/45');
  await projector.reload();
  await button(projector, '1 here').dispatchEvent('click');
  expect(await projector.getByRole('textbox', { name: 'Your plan’s link' }).inputValue()).toBe('#/workshop/3/45');
  await projector.keyboard.press('Escape');
  await projector.evaluate(() => location.assign('#/learn/05-streams?step=your-consumer'));
  await phone.getByText('The workshop has begun.').waitFor();
  await phone.reload();
  expect(await phone.getByRole('textbox', { name: /^Your name/ }).inputValue()).toBe('Ada');
  await button(phone, 'Save').tap();

  await panel(phone).getByRole('textbox').fill('A lost\npayment.');
  await waitForIdle(phone);
  network.cut();
  await primaryButton(phone).tap();
  await primaryButton(phone).getByText('Sending').waitFor();
  network.restore();
  await primaryButton(phone).getByText('Sent', { exact: true }).waitFor();
  await projector.getByText('1 of 1 have written').waitFor();
  await phone.reload();
  await primaryButton(phone).getByText('Sent', { exact: true }).waitFor();
  expect(await panel(phone).getByRole('textbox').inputValue()).toBe('A lost\npayment.');
});

test('a participant is told while typing that the browser can’t save their name', async ({ room }) => {
  const phone = await room.openParticipant();
  await phone.getByRole('textbox').waitFor();
  await phone.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('', 'QuotaExceededError');
    };
  });
  await phone.getByRole('textbox').fill('Ada');
  await expectInView(phone.getByRole('alert'));
  await button(phone, 'Save').tap();
  expect(await phone.getByRole('textbox').inputValue()).toBe('Ada');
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

test('each phone tunes a goal in its own runs, and follows the projector’s solution', async ({ room }) => {
  const { projector, phones, openStep, click } = await openRoom(room);
  const [first, second] = phones;
  async function tryValue(phone: typeof first, name?: RegExp): Promise<void> {
    if (name) await panel(phone).getByRole('button', { name }).tap();
    await primaryButton(phone).getByText('Run it').tap();
    await primaryButton(phone).getByText('Skip to the result').tap();
  }
  await openStep('tune-timeout', '03-leader-election');
  await panel(projector).getByText('0 of 2 have done it').waitFor();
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
  await panel(projector).getByText('1 of 2 has done it').waitFor();

  await click('Show a solution');
  await click('Skip to the result');
  for (const page of [projector, ...phones])
    await panel(page).getByRole('heading', { name: 'The timeout trade-off' }).waitFor();
  await expectSameRun(projector, phones);
});

test('each phone tries a goal, and the projector runs a choice’s options by their votes', async ({ room }) => {
  const { projector, phones, openStep, click } = await openRoom(room);
  const [first, second] = phones;
  const expectOnProjector = (text: string | RegExp) => panel(projector).getByText(text).first().waitFor();
  await openStep('retries', '04-consensus');
  await expectOnProjector('On your phone: 0 of 2 have done it');
  await expectOnProjector('Raft keeps committed entries safe');
  await action(second, 'Lose a request').tap();
  await primaryButton(second).getByText('Skip to the result').tap();
  await second.getByText('Not yet', { exact: true }).waitFor();
  await action(first, 'Lose a reply').tap();
  await primaryButton(first).getByText('Skip to the result').tap();
  await expectOnProjector('1 of 2 has done it');
  await projector.reload();
  await expectOnProjector('1 of 2 has done it');
  await first.getByText('Goal met').waitFor();

  await click('Show a solution');
  await click('Skip to the result');
  await expectSameRun(projector, phones);
  await click('Choose a fix');
  for (const phone of phones) {
    await phone.getByText('Vote for a fix.').waitFor();
    await answers(phone).nth(1).tap();
  }
  await expectOnProjector('2 of 2 have voted');
  await click('Run the most popular');
  await click('Skip to the result');
  await expectOnProjector('2 of 2 voted for it');
  await showTools(projector);
  await expectOnProjector('2 votes');
  // The votes show during the run too, but only its verdict is something to lose.
  await expectOnProjector('fails: 1 duplicate');

  await room.killServer();
  await room.startServer();
  await projector.reload();
  await second.reload();
  // Until the projector has replayed the option to its verdict, the button would play that option, not the next.
  await expectOnProjector('Not enough here');
  await click('Run the next one');
  await click('Skip to the result');
  await showTools(projector);
  await expectOnProjector('2 votes');
  for (const phone of phones) await button(phone, 'More$').tap();
  for (const page of [projector, ...phones])
    await expect
      .poll(() => answers(page).allTextContents())
      .toEqual([
        expect.stringContaining('fails: 4 of 6 done'),
        expect.stringContaining('fails: 1 duplicate'),
        expect.not.stringMatching(/fails|works/),
      ]);
  await expectSameRun(projector, phones);

  // The goal's solution has a question of its own, which nobody was asked.
  await button(projector, 'Facilitator').click();
  const [download] = await Promise.all([
    projector.waitForEvent('download'),
    menuItem(projector, /^Keep this workshop/).click(),
  ]);
  const kept = readFileSync(await download.path(), 'utf8');
  expect(kept).toContain('2 voted for it');
  expect(kept).not.toContain('This was right');
});

test('each phone plays the game itself, and follows again at the next step', async ({ room }) => {
  const { projector, phones, click } = await openRoom(room);
  await projector.evaluate(() => location.assign('#/learn/02-sharing-work'));
  await primaryButton(phones[0]).getByText('Play the game').tap();
  await button(phones[0], 'Start').tap();
  await click('Play the game');
  await pressPageDown(projector, 'Show the verdict');
  await pressPageDown(projector, 'Next');
  for (const phone of phones) await panel(phone).getByRole('heading', { name: 'Round robin' }).waitFor();
});

test('a phone keeps the game that it began before the projector had loaded the workshop', async ({ room }) => {
  const projector = await room.openPresenter(PROJECTOR);
  let finishLoading = () => {};
  const loading = new Promise<void>((resolve) => {
    finishLoading = resolve;
  });
  await projector.route(WORKSHOP_CHUNK, (route) => loading.then(() => route.continue()));
  // Once the projector has joined, a reload doesn't open this dialog again.
  await projector.getByRole('dialog').waitFor();
  await projector.reload();
  const [early, other] = [await room.openParticipant(), await room.openParticipant()];
  await button(projector, '2 here').waitFor();
  await projector.evaluate(() => location.assign('#/learn/02-sharing-work'));
  await primaryButton(early).getByText('Play the game').tap();
  finishLoading();
  await other.waitForURL(/step=game/);
  await pressPageDown(projector, 'Play the game');
  await pressPageDown(projector, 'Show the verdict');
  await button(early, 'Start').tap();
  await pressPageDown(projector, 'Next');
  await panel(early).getByRole('heading', { name: 'Round robin' }).waitFor();
});

test('a bet placed on one’s own does not count for the room', async ({ room }) => {
  const { projector, phones, openStep, click } = await openRoom(room);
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
  await projector.getByText('1 of 2 have bet').waitFor();
  await answers(phone).first().tap();
  await projector.getByText('2 of 2 have bet').waitFor();
});

test('a phone that watches its own rule follows again at the next step, unlike one on its own', async ({ room }) => {
  const { projector, phones, openStep, click } = await openRoom(room);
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
  await projector.getByRole('heading', { name: 'A rule from the room' }).waitFor();
  await click('Run it');
  await click('Back to the step');
  await panel(projector).getByRole('heading', { name: 'Which offset?' }).waitFor();
  expect(await button(watching, 'With the screen').isVisible()).toBe(true);

  await click('Next');
  await panel(watching).getByRole('heading', { name: 'Auto-commit in .NET' }).waitFor();
  await expectSameRun(projector, [watching]);
  expect(alone.url()).toContain('step=which-offset');
  await button(alone, 'With the screen').tap();
  await panel(alone).getByRole('heading', { name: 'Auto-commit in .NET' }).waitFor();
});

test('the phones follow a run that the projector steps by hand', async ({ room }) => {
  const { projector, phones, openStep } = await openRoom(room);
  await openStep('version-check', '06-shared-state');
  for (const phone of phones) await answers(phone).nth(1).tap();
  await projector.getByText('2 of 2 have bet').waitFor();
  await projector.keyboard.press('PageDown');
  await stepToVerdict(projector);
  for (const phone of phones)
    await panel(phone)
      .getByRole('heading', { name: /Optimistic concurrency/ })
      .waitFor();
  await expectSameRun(projector, phones);
});

test('a following phone has room for the set-up of a goal with two rows of controls', async ({ room }) => {
  const projector = await room.openPresenter(PROJECTOR);
  const phone = await room.openParticipant();
  await projector.getByRole('dialog').getByText('1 here').waitFor();
  await projector.keyboard.press('Escape');
  for (const [step, lesson, label] of [
    ['tune-checks', '02-sharing-work', 'Failures in a row'],
    ['end-the-storm', '02-sharing-work', 'Concurrency limit'],
    ['tune-elections', '04-consensus', 'Longest'],
  ] as const) {
    await goTo(projector, `#/learn/${lesson}?step=${step}`);
    await panel(phone).locator('[data-goal-row]').getByText(label, { exact: true }).waitFor();
    await phone.getByText('Try it yourself.').waitFor();
    const content = panel(phone).locator('[data-panel-content]:visible');
    await expect.poll(() => content.evaluate((box) => box.scrollHeight - box.clientHeight), { message: step }).toBe(0);
  }
});
