import { linkToLesson } from '../../../src/simulation/scenarios/customLesson.ts';
import { button, expect, playable } from '../../support/journey.ts';
import { expectSameRun, liveTest as test } from '../../support/liveRoom.ts';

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

test('a lesson of one’s own is led like a workshop: on the wall, in the notes and on the phones', async ({ room }) => {
  const wall = await room.openWall();
  await wall.getByRole('dialog').waitFor();
  await wall.keyboard.press('Escape');
  await wall.evaluate((link) => {
    location.hash = link;
  }, LINK);
  await button(wall, 'Begin').click();
  await playable(wall);
  await wall.locator('[data-cards]').getByText('Who sends the invoices?').waitFor();

  const phone = await room.openPhone();
  await expectSameRun(wall, [phone]);
  await phone.getByRole('button', { name: 'Lesson', exact: true }).click();
  await phone.getByText('Who sends the invoices?').waitFor();

  const notes = await room.openNotes();
  await notes.getByRole('heading', { name: 'Where did invoice 17 go? · 1 of 4' }).waitFor();
  // The run stands still, and only the card is another one.
  await wall.locator('[data-cards]').getByRole('button', { name: 'Next' }).click();
  await wall.locator('[data-cards]').getByText('Talk about it').waitFor();
  await phone.locator('li:has([aria-current=step])').getByText('Talk about it').waitFor();

  // The next run is of the workshop, with its words and its notes.
  await button(notes, 'Next').click();
  await notes.getByText('at most one leader in each term').waitFor();
  await wall.locator('[data-cards]').getByRole('heading', { name: 'The network splits' }).waitFor();
  await expectSameRun(wall, [phone]);
  expect(phone.url()).toContain('partition-3-2');
});
