import { act, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, describe, expect, it } from 'vitest';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { sendToPanel } from '#page/state/sidePanel/sidePanel.ts';
import { preset } from '../session/testSession.tsx';
import { openDetails } from './controls.ts';
import { emulatePhone, follow, getRun, go, open, panel, setUpPlayer } from './player.tsx';

/* Nothing that the user opened for one scenario may hide the question of the next. */

beforeAll(() =>
  Promise.all([
    loadCatalogue('work-queue'),
    loadCatalogue('streams'),
    import('#page/features/player/lessonComponents.ts'),
  ]),
);
setUpPlayer();

const findDetails = () => document.querySelector('[data-details]');

async function showDetails(): Promise<void> {
  await screen.findAllByRole('banner');
  act(() => sendToPanel({ type: 'details.open', details: { tab: 'story' } }));
  await screen.findByRole('tablist', { name: 'Details' });
}

async function expectQuestion(id: string): Promise<void> {
  await waitFor(() => expect(getRun().opened.preset).toBe(id));
  await waitFor(() => expect(findDetails()).toBeNull());
  expect(await panel().findByRole('heading', { name: preset(id).question! })).toBeVisible();
}

describe('Details', () => {
  it.each([
    { way: 'a link', id: 'poison', move: () => follow('s=poison') },
    { way: 'a link to another world', id: 'rebalance-loop', move: () => follow('s=rebalance-loop') },
    { way: 'a link to the same scenario', id: 'naive', move: () => follow('s=naive&t=0') },
    { way: 'Back', id: 'race', move: () => go(-1) },
    { way: 'a file', id: 'poison', move: async () => act(() => getRun().open(preset('poison'))) },
    { way: 'its pair', id: 'requeue', move: async () => act(() => getRun().openCounterpart(preset('requeue'))) },
  ])('closes when $way opens a question', async ({ id, move }) => {
    open('s=race');
    await follow('s=naive');
    await showDetails();
    await move();
    await expectQuestion(id);
  });

  it('closes on a phone', async () => {
    emulatePhone();
    open('s=naive');
    await showDetails();
    await follow('s=poison');
    await waitFor(() => expect(findDetails()).toBeNull());
  });

  it('closes when Back leads to another step with the same run', async () => {
    open('lesson=01-work-queues&step=where-is-the-job');
    await follow('lesson=01-work-queues&step=naive');
    await showDetails();
    await go(-1);
    await waitFor(() => expect(findDetails()).toBeNull());
  });

  it('opens for each link that names a panel', async () => {
    open('s=naive&p=log');
    await userEvent.click(await screen.findByRole('button', { name: 'Close the details' }));
    await follow('s=poison&p=log');
    await waitFor(() => expect(getRun().opened.preset).toBe('poison'));
    await screen.findByRole('tablist', { name: 'Details' });
    await follow('s=race');
    await expectQuestion('race');
  });

  it('stays open while the user changes the run, undoes that, or switches to its pair in the middle', async () => {
    open('s=naive&t=3000');
    await openDetails('What if');
    act(() => getRun().setParameter('failureProbability', 0.5));
    await userEvent.click(await screen.findByRole('button', { name: 'Undo all changes' }));
    act(() => getRun().seek(3_000_000));
    act(() => getRun().openCounterpart(preset('requeue')));
    await waitFor(() => expect(location.hash).toContain('s=requeue'));
    expect(findDetails()).not.toBeNull();
  });
});

it('a dialog closes on Back', async () => {
  open('s=race');
  await follow('s=naive');
  await userEvent.click(await screen.findByRole('button', { name: 'Share' }));
  await screen.findByRole('dialog');
  await go(-1);
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
});
