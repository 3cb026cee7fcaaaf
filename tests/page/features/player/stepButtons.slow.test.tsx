import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import { isPlayed } from '#engine/curriculum/step.ts';
import { findAwaitedAction } from '#page/features/session/actions.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { hasBegun } from '#page/state/runProgress.ts';
import { getPreset } from '../../../engine/curriculum/support/library.ts';
import { workshops } from '../../../engine/curriculum/support/workshops.ts';
import { finishSeek, getAnswer, getPrimary, getRun, open, panel, playOn, press, setUpPlayer } from './player.tsx';

beforeAll(() => import('#page/features/player/lessonComponents.ts'));
setUpPlayer();
afterEach(() => document.documentElement.removeAttribute('data-theme'));

function expectNoButtonTwice(): void {
  const labels = panel()
    .getAllByRole('button')
    .map((button) => button.getAttribute('aria-label') ?? button.textContent);
  expect(labels.filter((label, index) => labels.indexOf(label) !== index)).toEqual([]);
}

/** The bets whose primary button performs one of the scenario's actions. */
const cases = workshops.flatMap(({ lesson, placed }) =>
  placed.flatMap(({ step }) => {
    if (!isPlayed(step) || step.choice || (step.kind === 'run' && step.goal)) return [];
    const { shownWhen, offers = [] } = getPreset(step.preset);
    return offers.some((offer) => offer.do === shownWhen?.after) ? { lesson, step } : [];
  }),
);

describe.each(['learner', 'trainer with Tools'])('a %s', (role) => {
  it.each(cases)('sees each action once at $step.id of $lesson.id', async ({ lesson, step }) => {
    const isTrainer = role !== 'learner';
    await loadCatalogue(lesson.world);
    if (isTrainer) document.documentElement.dataset.theme = 'projector';
    open(`lesson=${lesson.id}&step=${step.id}${isTrainer ? '&theme=projector' : ''}`);
    await screen.findByRole('button', { name: /^(Run it|Place your bet)$/ });
    if (isTrainer) await press('Tools');
    if (getPrimary().textContent === 'Place your bet') await userEvent.click(getPrimary());
    if (!isTrainer && !('skipsBet' in step)) await press(getAnswer(true));
    await userEvent.click(getPrimary());
    await playOn(() => hasBegun(getRun()) && findAwaitedAction(getRun()) !== undefined);
    await expect.poll(() => document.querySelector('[data-actions="offered"], [data-actions="all"]')).not.toBeNull();
    expectNoButtonTwice();
    expect(getPrimary().textContent).toMatch(/^(Kill|Step)/);
    const { script } = getRun().scenario;
    await userEvent.click(getPrimary());
    await finishSeek();
    expect(getRun().scenario.script).toHaveLength(script.length + 1);
    expectNoButtonTwice();
  });
});
