import { waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import { getPanelButton } from '../../../src/features/lessons/panelStore.ts';
import { NO_CLOCK } from '../../../src/features/presenter/lessonClock.ts';
import { getLessonClock, setLessonClock } from '../../../src/features/presenter/projectorStore.ts';
import { expectPrimary, getRun, open, panel, press, setUpPlayer } from './player.tsx';

setUpPlayer();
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
    await userEvent.keyboard('{PageDown}');
  }
}

const SKIP = 'Skip to the result';

test('without a room, Page Down shows a goal’s solution, and runs a choice’s options in their order', async () => {
  await openOnProjector('retries');
  await pageDown('Show a solution', SKIP, 'Choose a fix', 'Run it', SKIP);
  expect(getRun().scenario.parameters.delivery).toBe('atMostOnce');
  await pageDown('Run it', SKIP, 'Run it', SKIP);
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
  await expectPrimary('Next');
});
