import type { Page } from 'playwright';
import { button, expect, menuItem, PHONE, PROJECTOR, ready, test } from '../../support/journey.ts';

const next = (page: Page) => page.getByRole('button', { name: 'Next', exact: true });

/** Which card the projected page shows. */
const projected = (page: Page, where: string) =>
  page.getByRole('button', { name: new RegExp(`: ${where} of \\d+ · \\d+ min left`) }).waitFor();
/** Which card the notes are about. */
const noted = (page: Page, where: string) =>
  page.getByRole('heading', { name: new RegExp(`^${where} of \\d+$`) }).waitFor();

async function openNotes(page: Page): Promise<Page> {
  await button(page, 'Stages and notes').click();
  const [notes] = await Promise.all([
    page.context().waitForEvent('page'),
    menuItem(page, /^Facilitator notes/).click(),
  ]);
  return notes;
}

test('the notes follow the projected page and steer it, through a reload of either', async ({ open }) => {
  const { page } = await open('#/learn/03-leader-election?theme=projector', PROJECTOR);
  await ready(page);
  await next(page).click();
  const notes = await openNotes(page);
  await noted(notes, 'Context · 2');

  // Another workshop in the same browser hears nothing of it.
  const other = await page.context().newPage();
  await other.goto(page.url().replace(/#.*/, '#/learn/04-consensus?theme=projector'));
  await projected(other, 'Context · 1');

  await button(notes, 'Play').click();
  await button(page, 'Pause').waitFor();
  await button(notes, 'Pause').click();
  await button(page, 'Play').waitFor();

  await next(notes).click();
  await projected(page, 'Context · 3');
  await notes.reload();
  await noted(notes, 'Context · 3');
  await page.reload();
  await projected(page, 'Context · 3');
  await button(notes, 'Play').waitFor();
  await noted(notes, 'Context · 3');
  await next(notes).click();
  await projected(page, 'Context · 4');
  await next(page).click();
  await noted(notes, 'Context · 5');
  await projected(other, 'Context · 1');

  // What lies over the lesson takes the remote nothing.
  await button(page, 'Story').click();
  await next(page).waitFor({ state: 'detached' });
  await next(notes).click();
  await projected(page, 'Context · 5');
});

test('on another device the notes are read without a remote, and say so', async ({ open }) => {
  const { page } = await open('#/notes?lesson=03-leader-election&stage=observe', PHONE);
  await page.getByText('have no remote').waitFor();
  await next(page).click();
  await noted(page, 'Observe · 2');
  expect(await button(page, 'Play').count()).toBe(0);
});

test('the stage shows the run that a card is about, and waits for Play', async ({ open }) => {
  const { page } = await open('#/learn/02-sharing-work?stage=observe&theme=projector', PROJECTOR);
  await ready(page);
  const notes = await openNotes(page);
  for (const card of [2, 3, 4, 5]) {
    await next(notes).click();
    await projected(page, `Observe · ${card}`);
  }
  await page.getByRole('region', { name: 'Work stealing' }).waitFor();
  await button(notes, 'Play').waitFor();
});
