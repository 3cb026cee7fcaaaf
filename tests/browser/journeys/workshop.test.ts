import { readFileSync } from 'node:fs';
import type { Page } from 'playwright';
import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { workshop } from '#worlds/work-queue/teaching/workshop.ts';
import { button, expect, expectAbsent, LAPTOP, PHONE, panel, primaryButton, showTools } from '../../support/journey.ts';
import { expectSameRun, getRunFingerprint, liveTest as test } from '../../support/liveSession.ts';

const BUILD = getLessonPath(workshop).all.get('build')!;
const RECAP = getLessonPath(workshop).all.get('recap')!;
const ANSWER = 'In a table, and nobody would notice.';

/** Presses the projector's primary button from the trainer's phone, once it has this label. */
const press = (notes: Page, label: string): Promise<void> =>
  notes.getByRole('navigation', { name: 'Remote' }).getByRole('button', { name: label, exact: true }).click();

/** Moves the projector on, step by step, from the trainer's phone. */
async function skipTo(notes: Page, heading: RegExp): Promise<void> {
  const title = notes.getByRole('heading', { level: 1 });
  while (!heading.test(await title.innerText())) {
    const before = await title.innerText();
    await button(notes, 'Next step').click();
    await expect.poll(() => title.innerText()).not.toBe(before);
  }
}

test('a trainer leads Workshop 1 from the first step to the last, with six phones', async ({ room }) => {
  // The presenter and the busiest participant prefetch all chunks meanwhile, as in real use.
  const presenter = await room.openPresenter({ ...LAPTOP, serviceWorkers: 'allow' });
  const notes = await room.openNotes();
  const first = await room.openParticipant({ ...PHONE, serviceWorkers: 'allow' });
  const phones = [first, ...(await Promise.all(Array.from({ length: 5 }, () => room.openParticipant())))];
  const second = phones[1]!;
  await presenter.getByRole('dialog').getByText('6 here').waitFor();
  await presenter.keyboard.press('Escape');
  await notes.getByRole('button', { name: /^1\. / }).click();
  await notes.getByRole('heading', { name: 'Context · 1 of' }).waitFor();
  await press(notes, 'Place your bet');

  // Everyone bets, and the run starts only when the trainer plays it.
  await Promise.all(
    phones.map((phone, at) =>
      phone
        .locator('[data-answers] button')
        .nth(at % 3)
        .click(),
    ),
  );
  await notes.getByText('6 here, 6 have bet').waitFor();
  await notes.getByRole('button', { name: 'Show the bets' }).click();
  await notes.getByRole('switch', { name: 'Everyone may break it' }).click();
  await press(notes, 'Run it');
  // The participant's run is playing too.
  await expect.poll(() => getRunFingerprint(first)).toBeUndefined();
  await button(first, 'Kill a worker').click();
  await presenter
    .getByRole('region', { name: 'What people do' })
    .getByText(/ killed worker/)
    .waitFor();
  await press(notes, 'Pause');
  await expectSameRun(presenter, phones);

  await skipTo(notes, /^Discuss/);
  await first.getByRole('textbox').fill(ANSWER);
  await primaryButton(first).getByText('Send').click();
  await notes.getByRole('button', { name: 'Show', exact: true }).click();
  await presenter.getByText(ANSWER).waitFor();
  await expectAbsent(second.getByText(ANSWER));

  await skipTo(notes, new RegExp(`^Implement · ${BUILD.index + 1} `));
  await button(notes, 'Optional: Write a retry policy').click();
  await second.locator('ol button[aria-pressed]').first().click();
  await primaryButton(second).getByText('Run checks').click();
  await notes
    .getByRole('region', { name: 'Rules' })
    .getByText(/3 of 4 checks/)
    .waitFor();
  const chosenRule = await second.locator('ol button[aria-pressed]').first().innerText();
  await notes.getByRole('button', { name: 'Put on the screen' }).click();
  await showTools(presenter);
  await presenter.getByRole('button', { name: 'The rule of this run' }).waitFor();
  // The participant's rule takes the place of the trainer's, until the lesson goes on.
  const shownRule = await panel(presenter).locator('pre').innerText();
  expect(shownRule).toContain(chosenRule.match(/return [^;\n]+/)![0]);
  await expectAbsent(presenter.getByRole('button', { name: 'Stress-test with' }));
  await press(notes, 'Run it');
  await press(notes, 'Back to the step');
  await presenter.getByRole('button', { name: 'Stress-test with' }).waitFor();

  await skipTo(notes, new RegExp(`^Reflect · ${RECAP.index + 1} `));
  const participantDownload = first.waitForEvent('download');
  await first.getByRole('button', { name: 'Save my take-home' }).click();
  await first.getByRole('button', { name: '.NET on AWS' }).click();
  const own = readFileSync(await (await participantDownload).path(), 'utf8');
  expect(own).toMatch(/Where you were (right|wrong)/);
  expect(own).toContain(ANSWER);
  const presenterDownload = presenter.waitForEvent('download');
  await notes.getByRole('button', { name: 'Keep this workshop' }).click();
  const file = readFileSync(await (await presenterDownload).path(), 'utf8');
  expect(file.match(/2 bet on it\./g)).toHaveLength(3);
  expect(file).toContain(ANSWER);
  expect(file).toContain('3 of 4 checks');
  expect(file).toMatch(/href="[^"]+&amp;do=crash/);
});
