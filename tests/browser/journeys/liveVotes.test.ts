import type { Locator, Page } from 'playwright';
import { button, expect, faster, linkOf, playable } from '../../support/journey.ts';
import { expectSameRun, runOn, liveTest as test } from '../../support/liveRoom.ts';

const cardOf = (page: Page) => page.getByRole('region', { name: 'A vote' });

test('people are the servers, and the link replays their votes', async ({ room }) => {
  const wall = await room.openWall();
  const notes = await room.openNotes();
  const phones = [await room.openPhone(), await room.openPhone(), await room.openPhone()];
  await wall.getByRole('dialog').getByText('3 here').waitFor();
  await wall.keyboard.press('Escape');
  await notes.getByRole('button', { name: 'You are the servers' }).click();
  await playable(wall);
  for (const [at, phone] of phones.entries()) await phone.getByText(`You are server ${at + 1}.`).waitFor();
  await expectSameRun(wall, phones);
  await faster(wall);
  await button(wall, 'Play').click();

  const [first, second, third] = phones.map(cardOf) as [Locator, Locator, Locator];
  await second.getByRole('heading', { name: 'Server 3 asks for your vote in term 1.' }).waitFor();
  await cardOf(wall)
    .getByText(/^Server 2 is asked: \w+ decides\.$/)
    .waitFor();
  expect([await first.count(), await third.count()]).toEqual([0, 0]);
  await expectSameRun(wall, phones);
  // By keys: they are on the card already.
  await expect.poll(() => phones[1]!.evaluate(() => document.activeElement?.getAttribute('aria-label'))).toBe('A vote');
  await phones[1]!.keyboard.press('Tab');
  await phones[1]!.keyboard.press('Enter');

  // Nobody has server 5: the wall has answered for it, as Raft does. Server 3 wants to lead itself.
  await third.getByText('for yourself').waitFor();
  await third.getByRole('button', { name: 'No' }).click();

  // The server forgets who is asked, and the wall says it again. The trainer can answer, too.
  await first.waitFor();
  await room.killServer();
  await room.startServer();
  await cardOf(wall).getByRole('button', { name: 'No' }).click();
  await second.getByText('for server 3', { exact: true }).waitFor();
  await second.getByRole('button', { name: 'Vote for server 1' }).click();

  await first.getByRole('heading', { name: 'Server 5 asks for your vote in term 2.' }).waitFor();
  await expectSameRun(wall, phones);
  await wall
    .getByText(/^T1$|^term 1 · S3 leads$/)
    .first()
    .waitFor();

  const voted = await runOn(wall);
  const link = await linkOf(wall);
  const again = await room.openPhone();
  await again.getByRole('button', { name: 'On my own' }).click();
  await again.evaluate((fragment) => {
    location.hash = fragment;
  }, link);
  await expect.poll(() => runOn(again)).toBe(voted);
});
