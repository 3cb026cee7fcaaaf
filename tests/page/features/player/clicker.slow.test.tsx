import { act, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { getPanelButton } from '#page/features/lessons/panelStore.ts';
import { NO_CLOCK } from '#page/features/presenter/lessonClock.ts';
import { executeNotesCommand, getNotesUpdate } from '#page/features/presenter/notesChannel.ts';
import { getLessonClock, setLessonClock } from '#page/features/presenter/projectorStore.ts';
import { workshop } from '#worlds/raft/teaching/workshop.ts';
import { expectPrimary, getRun, open, panel, press, setUpPlayer } from './player.tsx';

setUpPlayer();

/** The page's clock stands still, except when a test moves it. */
let nowMs = 0;
beforeEach(() => {
  nowMs = performance.now();
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  return () => clock.mockRestore();
});
afterEach(() => document.documentElement.removeAttribute('data-theme'));

async function openOnProjector(step: string, lesson = '04-consensus'): Promise<void> {
  document.documentElement.dataset.theme = 'projector';
  setLessonClock(NO_CLOCK);
  open(`lesson=${lesson}&step=${step}&theme=projector`);
  // The code that listens for the clicker loads on demand, and then also keeps the clock.
  await waitFor(() => expect(getLessonClock().step).toBe(step));
}

async function pageDown(...labels: readonly string[]): Promise<void> {
  for (const label of labels) {
    await waitFor(() => expect(getPanelButton('primary')?.label).toBe(label));
    nowMs += 5_000;
    await userEvent.keyboard('{PageDown}');
  }
}

/** Opening a step is asynchronous, so only the button's handler shows at once whether it was pressed. */
function spyOnPrimary() {
  return vi.spyOn(getPanelButton('primary') as { onPress: () => void }, 'onPress');
}

const SKIP = 'Skip to the result';

test('without a room, Page Down shows a goal’s solution, and runs a choice’s tempting fix and then the right one', async () => {
  await openOnProjector('retries');
  await pageDown('Show a solution', SKIP, 'Choose a fix', 'Run it', SKIP);
  expect(getRun().scenario.parameters.delivery).toBe('atMostOnce');
  await pageDown('Run the next one', SKIP);
  await expectPrimary('Next');
});

test('Page Down leads on after the trainer has missed a goal', async () => {
  await openOnProjector('retries');
  await press('Lose a request');
  await pageDown(SKIP);
  await panel().findByText('Not yet');
  await pageDown('Show a solution', SKIP);
  await expectPrimary('Choose a fix');
});

test('Page Down runs the value that the trainer has chosen for a tuned goal, and otherwise its solution', async () => {
  await openOnProjector('tune-timeout', '03-leader-election');
  await expectPrimary('Show a solution');
  await press(/^2\ss$/);
  await pageDown('Run it', SKIP);
  await panel().findByText('1 false alarm');
  await pageDown('Show a solution', SKIP);
  await expectPrimary('Back to the step');
});

test('Page Down doesn’t skip a verdict that has just appeared', async () => {
  await openOnProjector('retries');
  await pageDown('Show a solution', SKIP);
  await expectPrimary('Choose a fix');
  const pressed = spyOnPrimary();
  nowMs += 300;
  await userEvent.keyboard('{PageDown}');
  expect(pressed).not.toHaveBeenCalled();
  await pageDown('Choose a fix');
  await expectPrimary('Run it');
});

test('Page Down does nothing on the closing screen', async () => {
  await openOnProjector(getLessonPath(workshop).main.at(-1)!.step.id);
  await press('Skip to the end');
  await expectPrimary('Next: Workshop 5');
  const pressed = spyOnPrimary();
  await pageDown('Next: Workshop 5');
  expect(pressed).not.toHaveBeenCalled();
});

test('the projector hides the menus, the links and the transport at a verdict, and Tools shows them until the next step', async () => {
  const getShown = () =>
    ['Share', 'Details', 'Play', /^Try it yourself/].filter((name) => screen.queryByRole('button', { name }));
  await openOnProjector('retries');
  await pageDown('Show a solution');
  await screen.findByRole('region', { name: 'Transport' });
  await pageDown(SKIP);
  await expectPrimary('Choose a fix');
  await waitFor(() => expect(getShown()).toEqual([]));
  await userEvent.click(screen.getByRole('button', { name: 'Tools' }));
  await waitFor(() => expect(getShown()).toHaveLength(4));
  await pageDown('Choose a fix');
  await waitFor(() => expect(getShown()).toEqual([]));
});

test('a press of the notes’ Skip that arrives after the verdict does nothing', async () => {
  const skip = () => act(() => executeNotesCommand({ do: 'press', button: 'run' }, undefined, undefined));
  await openOnProjector('retries');
  await pageDown('Show a solution');
  await expectPrimary(SKIP);
  expect(getNotesUpdate(undefined, undefined)).toMatchObject({ buttons: { run: SKIP, primary: undefined } });
  skip();
  await expectPrimary('Choose a fix');
  const pressed = spyOnPrimary();
  skip();
  expect(pressed).not.toHaveBeenCalled();
});
