import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright';
import { inject } from 'vitest';
import {
  action,
  button,
  expect,
  getPositionMicros,
  pause,
  pickTool,
  play,
  primaryButton,
  scrubTo,
  test as visit,
  waitForPlayer,
  waitUntilPlayable,
} from '../../support/journey.ts';
import { expectSameRun, getRunFingerprint, liveTest as test } from '../../support/liveSession.ts';

const goTo = (page: Page, fragment: string) =>
  page.evaluate((hash) => {
    location.hash = hash;
  }, fragment);

/** Plays until `ms` of simulated time have passed. */
async function playFor(presenter: Page, ms: number): Promise<void> {
  const from = await getPositionMicros(presenter);
  await play(presenter);
  await expect.poll(() => getPositionMicros(presenter)).toBeGreaterThan(from + ms * 1_000);
}

test('participants compute the presenter’s run, whatever the presenter does', async ({ room }) => {
  const presenter = await room.openPresenter();
  const phones = [await room.openParticipant(), await room.openParticipant()];
  for (const phone of phones) await phone.getByText('Look at the screen.').waitFor();
  await presenter.getByRole('dialog').getByText('2 here').waitFor();
  // The presenter's URL is projected, so it must not contain the secret.
  expect(presenter.url()).not.toContain('lead');
  await presenter.keyboard.press('Escape');

  await goTo(presenter, '#/play?s=naive');
  await waitUntilPlayable(presenter);
  await expectSameRun(presenter, phones);

  await playFor(presenter, 500);
  await pause(presenter);
  await expectSameRun(presenter, phones);
  for (const key of ['ArrowRight', 'ArrowRight', 'ArrowLeft']) {
    await presenter.keyboard.press(key);
    await expectSameRun(presenter, phones);
  }

  // The step's card covers the actions.
  await presenter.keyboard.press('Escape');
  await scrubTo(presenter, 300);
  await expectSameRun(presenter, phones);
  await action(presenter, 'Kill a worker').click();
  await play(presenter);
  await pause(presenter);
  await expectSameRun(presenter, phones);

  await room.killServer();
  await scrubTo(presenter, 900);
  await room.startServer();
  await expectSameRun(presenter, phones);

  await goTo(presenter, '#/play?s=kill-the-leader');
  await waitUntilPlayable(presenter);
  await playFor(presenter, 300);
  const late = await room.openParticipant();
  await pause(presenter);
  await expectSameRun(presenter, [...phones, late]);
  await presenter.getByRole('button', { name: '3 here' }).waitFor();
});

test('a participant’s bet does not start the run, and the presenter shows the number of bets', async ({ room }) => {
  const presenter = await room.openPresenter();
  const phones = [await room.openParticipant(), await room.openParticipant(), await room.openParticipant()];
  await presenter.getByRole('dialog').getByText('3 here').waitFor();
  await presenter.keyboard.press('Escape');
  await goTo(presenter, '#/play?s=naive');
  await waitUntilPlayable(presenter);
  await presenter.getByText('0 of 3 have bet').waitFor();

  const answer = (page: Page, place: number) => page.locator('[data-answers] button').nth(place);
  await answer(phones[0]!, 1).click();
  await answer(phones[1]!, 1).click();
  await presenter.getByText('2 of 3 have bet').waitFor();
  await phones[0]!.getByText('Your bet is in.').waitFor();
  await expectSameRun(presenter, phones);
  expect(await getPositionMicros(presenter)).toBe(0);

  // The tally is hidden until the trainer reveals it.
  const getBar = (place: number) =>
    presenter
      .getByRole('listitem')
      .filter({ hasText: /^[123]/ })
      .nth(place);
  await expect.poll(() => getBar(1).innerText()).not.toMatch(/2$/);
  await presenter.getByRole('button', { name: 'Show the bets' }).click();
  await expect.poll(() => getBar(1).innerText()).toMatch(/2$/);

  // A restart loses all bets. Each participant resends theirs, even after a reload.
  await room.killServer();
  await room.startServer();
  await phones[1]!.reload();
  await answer(phones[2]!, 0).click();
  await presenter.getByText('3 of 3 have bet').waitFor();
  await expect.poll(() => getBar(0).innerText()).toMatch(/1$/);
});

test('a participant plays independently, then follows the presenter again', async ({ room }) => {
  const presenter = await room.openPresenter();
  const phone = await room.openParticipant();
  await phone.getByText('Look at the screen.').waitFor();
  await presenter.keyboard.press('Escape');
  await goTo(presenter, '#/play?s=naive');
  await waitUntilPlayable(presenter);
  await expectSameRun(presenter, [phone]);

  await phone.getByRole('button', { name: 'On my own' }).click();
  await play(phone);
  await action(phone, 'Kill a worker').click();
  await expect.poll(() => getPositionMicros(phone)).toBeGreaterThan(300_000);
  expect(await getPositionMicros(presenter)).toBe(0);
  await scrubTo(presenter, 700);
  await phone.getByRole('button', { name: 'With the screen' }).click();
  await expectSameRun(presenter, [phone]);
});

test('the trainer’s phone controls the presenter’s lesson', async ({ room }) => {
  const presenter = await room.openPresenter();
  const notes = await room.openNotes();
  const phone = await room.openParticipant();
  await presenter.getByRole('dialog').getByText('1 here').waitFor();
  await presenter.keyboard.press('Escape');
  await notes.getByRole('button', { name: /^4\. / }).click();
  await notes.getByRole('heading', { name: 'Context · 1 of' }).waitFor();
  await notes.getByText('All steps').click();
  await notes.getByRole('button', { name: /^2\. / }).click();
  await button(notes, 'Place your bet').click();
  await phone.locator('[data-answers] button').nth(1).click();
  await notes.getByText('1 here, 1 have bet').waitFor();
  await notes.getByRole('button', { name: 'Show the bets' }).click();
  await presenter.getByRole('listitem').filter({ hasText: /^2/ }).getByText('1', { exact: true }).waitFor();
  await presenter.getByText(/Context · 2 of/).waitFor();
  await notes.getByRole('heading', { name: 'Context · 2 of' }).waitFor();
  await button(notes, 'Run it').click();
  await primaryButton(presenter).getByText('Kill the leader').waitFor();
  // The phone is still the trainer's after a reload.
  await notes.reload();
  await button(notes, 'Restart this step').click();
  await primaryButton(presenter).getByText('Place your bet').waitFor();
  await expectSameRun(presenter, [phone]);
});

test('participants may inject faults, and the presenter shows who did', async ({ room }) => {
  const presenter = await room.openPresenter();
  const phones = [await room.openParticipant(), await room.openParticipant()];
  const [first, second] = phones as [Page, Page];
  await first.getByLabel('Your name').fill('Pair 3');
  await first.getByRole('button', { name: 'Save' }).click();
  await presenter.getByRole('switch', { name: 'Everyone may break it' }).click();
  await presenter.keyboard.press('Escape');
  await goTo(presenter, '#/play?s=kill-the-leader');
  await waitUntilPlayable(presenter);
  const actionFeed = presenter.getByRole('region', { name: 'What people do' });
  // A paused run takes no actions, so it invites none.
  expect(await actionFeed.innerText()).toBe('');
  await play(presenter);
  await actionFeed.getByText('Everyone may break it.').waitFor();
  await expect.poll(() => getRunFingerprint(first)).toBeUndefined();
  await button(first, 'Kill the leader').click();
  await actionFeed.getByText('Pair 3 killed the leader.').waitFor();
  await second.getByText('Pair 3 killed the leader.').waitFor();
  // The run pauses at its verdict.
  await presenter.locator('[data-verdict]').waitFor();
  // Slowly, so that the run doesn't end before the second participant has acted.
  await presenter.keyboard.press(',');
  await play(presenter);
  await second.locator('[data-verdict]').waitFor({ state: 'detached' });
  await expect.poll(() => getRunFingerprint(second)).toBeUndefined();
  await pickTool(second, 'Freeze');
  await second.locator('[data-address="server-2"] circle').first().click({ force: true });
  await actionFeed.getByText(/ froze server 2\.$/).waitFor();
  await pause(presenter);
  await expectSameRun(presenter, phones);
  const marks = presenter.getByRole('button', { name: /^(Kill the leader|Freeze server 2) at / });
  expect(await marks.count()).toBe(2);

  // The presenter's Undo also reverts participants' actions.
  await button(presenter, 'Undo').click();
  await expect.poll(() => marks.count()).toBe(1);
  await expectSameRun(presenter, phones);

  // Participants can't act while the presenter is paused or rewound.
  await second.locator('[data-address="server-3"]').press('Enter');
  await second.getByText('The run is paused.').waitFor();
  await scrubTo(presenter, 100);
  await expect.poll(() => action(first, 'Kill the leader').count()).toBe(0);
  await expectSameRun(presenter, phones);
});

visit('a static site neither requests nor caches the live chunk', async ({ open }) => {
  const { page } = await open('#/play?s=naive');
  await waitForPlayer(page);
  const requested = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
  expect(requested.length).toBeGreaterThan(5);
  expect(requested.filter((name) => /\/live/.test(name))).toEqual([]);
  // The page later prefetches all its chunks. Only the entry chunk may refer to the live chunk, which it loads on a
  // live server.
  const folder = inject('pageFolder');
  const readBuiltFile = (file: string) => readFileSync(join(folder, file), 'utf8');
  const scripts = readdirSync(join(folder, 'assets')).filter(
    (file) => file.endsWith('.js') && !file.startsWith('live-'),
  );
  expect(scripts.filter((file) => /\blive-[\w-]{8}\.js/.test(readBuiltFile(`assets/${file}`)))).toEqual([
    expect.stringMatching(/^page-/),
  ]);
  expect(readBuiltFile('offline.js')).not.toContain('assets/live-');
});
