import type { Page } from 'playwright';
import { workshops } from '../../engine/curriculum/support/workshops.ts';
import { button, expect, PROJECTOR, panel, pressProcess, primaryButton } from '../../support/journey.ts';
import { liveTest as test } from '../../support/liveSession.ts';

const SWITCH = 'Everyone may break it';

/** The steps whose notes ask for the switch, with the buttons that the same sentence says to press first. */
const cases = workshops.flatMap(({ lesson, placed }) =>
  placed.flatMap(({ step }) => {
    const sentence = step.notes?.split('. ').find((one) => one.includes(SWITCH));
    return sentence
      ? {
          lesson: lesson.id,
          step: step.id,
          presses: [...sentence.matchAll(/\*([^*]+)\*(?=,| and)/g)].map((match) => match[1]!),
        }
      : [];
  }),
);

/** Taps the last process of the world's main kind: a box at its corner, or a circle at its centre. */
async function tapProcess(phone: Page): Promise<void> {
  const list = (kind: string) => phone.locator(`[data-address^="${kind}"]`);
  // A consumer group's coordinator isn't a circle.
  const circles = list('coordinator')
    .or(list('server'))
    .filter({ has: phone.locator('circle') });
  const boxes = list('worker').or(list('consumer'));
  await circles.or(boxes).first().waitFor();
  if ((await circles.count()) > 0) await circles.last().locator('circle').first().tap({ force: true });
  else await pressProcess(phone, (await boxes.last().getAttribute('data-address'))!, 'tap');
}

test.for(cases)(
  'a phone can break the run as the notes of $step in $lesson say',
  async ({ lesson, step, presses }, { room }) => {
    const projector = await room.openPresenter(PROJECTOR);
    const phone = await room.openParticipant();
    const notes = await room.openNotes();
    await projector.getByRole('dialog').getByText('1 here').waitFor();
    await projector.keyboard.press('Escape');
    await projector.evaluate((hash) => location.assign(hash), `#/learn/${lesson}?step=${step}`);
    await button(projector, 'Facilitator').waitFor();
    // Reads the label and clicks in one task, because the verdict can replace the button at any moment.
    const leadOn = () =>
      primaryButton(projector).evaluate((primary: HTMLElement) => {
        const isOver = /^(Next|Choose a fix|Try the fix)$/.test(primary.textContent);
        if (!isOver && primary.textContent !== 'Pause') primary.click();
        return isOver;
      });
    await expect.poll(leadOn, { interval: 500 }).toBe(true);

    for (const name of presses) await panel(projector).getByRole('button', { name, exact: true }).click();
    await notes.getByRole('switch', { name: SWITCH }).click();
    await phone.getByText('Break it!').waitFor();
    await tapProcess(phone);
    await projector
      .getByText(/ (killed|restarted) .+\.$/)
      .first()
      .waitFor();
  },
);
