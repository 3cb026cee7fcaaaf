import { linkToLesson } from '#engine/simulation/scenarios/customLesson.ts';
import { button, expect, panel, waitForIdle, waitUntilPlayable } from '../../support/journey.ts';
import { expectSameRun, liveTest as test } from '../../support/liveSession.ts';

const LINK = linkToLesson({
  format: 1,
  title: 'Where did invoice 17 go?',
  by: 'Platform team',
  cards: [
    { run: { preset: 'kill-the-leader', seed: 7 }, say: 'Who sends the **invoices**?', notes: 'Ask who was on call.' },
    { say: 'Talk about it with your neighbour.' },
    '04-consensus/split-vote',
  ],
})!;

test('a custom lesson works in a live session: for the presenter, the notes and the participants', async ({ room }) => {
  const presenter = await room.openPresenter();
  await presenter.getByRole('dialog').waitFor();
  await presenter.keyboard.press('Escape');
  await presenter.evaluate((link) => {
    location.hash = link;
  }, LINK);
  await button(presenter, 'Begin').click();
  await waitUntilPlayable(presenter);
  await panel(presenter).getByText('Who sends the invoices?').waitFor();

  const phone = await room.openParticipant();
  await expectSameRun(presenter, [phone]);
  await panel(phone).getByText('Who sends the invoices?').waitFor();

  const notes = await room.openNotes();
  await notes.getByRole('heading', { name: /^Step · 1 of/ }).waitFor();
  await notes.getByText('Ask who was on call.').waitFor();
  await waitForIdle(phone);
  expect(await phone.evaluate(() => JSON.stringify({ ...localStorage }))).not.toContain('on call');
  // Only the step changes, not the run.
  await button(notes, 'Next step').click();
  for (const page of [presenter, phone]) await panel(page).getByText('Talk about it').last().waitFor();

  // The next step comes from a built-in workshop, with its text and its bet.
  await presenter.keyboard.press('PageDown');
  await notes.getByRole('heading', { name: /^Step · 3 of/ }).waitFor();
  await button(notes, 'Place your bet').click();
  await phone.locator('[data-answers] button').first().click();
  await presenter.getByText('1 of 1 have bet').waitFor();
  await expectSameRun(presenter, [phone]);
  expect(phone.url()).toContain('split-vote');
});
