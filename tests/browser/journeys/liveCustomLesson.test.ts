import { linkToLesson } from '../../../src/simulation/scenarios/customLesson.ts';
import { button, expect, waitUntilPlayable } from '../../support/journey.ts';
import { expectSameRun, liveTest as test } from '../../support/liveSession.ts';

const LINK = linkToLesson({
  format: 1,
  title: 'Where did invoice 17 go?',
  by: 'Platform team',
  cards: [
    { run: { preset: 'kill-the-leader', seed: 7 }, say: 'Who sends the **invoices**?' },
    { say: 'Talk about it with your neighbour.' },
    '04-consensus/partition-3-2',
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
  await presenter.locator('[data-cards]').getByText('Who sends the invoices?').waitFor();

  const phone = await room.openParticipant();
  await expectSameRun(presenter, [phone]);
  await phone.getByRole('button', { name: 'Lesson', exact: true }).click();
  await phone.getByText('Who sends the invoices?').waitFor();

  const notes = await room.openNotes();
  await notes.getByRole('heading', { name: 'Where did invoice 17 go? · 1 of 4' }).waitFor();
  // Only the card changes, not the run.
  await presenter.locator('[data-cards]').getByRole('button', { name: 'Next' }).click();
  await presenter.locator('[data-cards]').getByText('Talk about it').waitFor();
  await phone.locator('li:has([aria-current=step])').getByText('Talk about it').waitFor();

  // The next card comes from a built-in workshop, with its text and notes.
  await button(notes, 'Next').click();
  await notes.getByText('at most one leader in each term').waitFor();
  await presenter.locator('[data-cards]').getByRole('heading', { name: 'The network splits' }).waitFor();
  await expectSameRun(presenter, [phone]);
  expect(phone.url()).toContain('partition-3-2');
});
