import { act, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, describe, expect, it } from 'vitest';
import { loadCatalogue } from '../../../src/state/catalogues.ts';
import { preset } from '../panels/testSession.tsx';
import {
  betAndRun,
  emulatePhone,
  getPanel,
  getRun,
  heading,
  open,
  panel,
  playOn,
  press,
  pressPrimary,
  setUpPlayer,
} from './player.tsx';

beforeAll(() => Promise.all(['work-queue', 'replicated-queue'].map(loadCatalogue)));
setUpPlayer();

const findHarm = () => panel().findByRole('region', { name: 'What is wrong' });
const queryHarm = () => panel().queryByRole('region', { name: 'What is wrong' });
const seekTo = (ms: number) =>
  act(() => {
    getRun().pause();
    getRun().seek(ms * 1_000);
    // On a busy machine, a seek outlasts its time budget.
    getRun().advance(0, Number.POSITIVE_INFINITY);
  });

/** Three of the five servers crash at 1 s. */
async function loseQuorum(): Promise<void> {
  open('s=kill-the-leader');
  await screen.findAllByRole('button', { name: 'Kill the leader' });
  seekTo(1_000);
  for (const number of [1, 2, 3]) act(() => getRun().perform({ do: 'crash', target: `server-${number}` }));
  seekTo(1_600);
}

describe('the current harm', () => {
  it('replaces the hint while it lasts, and follows rewinding', async () => {
    const hint = preset('kill-the-leader').watch!;
    await loseQuorum();
    expect(await findHarm()).toHaveTextContent(/^There has been no leader for 600 ms\. No quorum/);
    expect(getPanel()).not.toHaveTextContent(hint);
    seekTo(900);
    await waitFor(() => expect(queryHarm()).toBeNull());
    expect(getPanel()).toHaveTextContent(hint);
  });

  it('has both questions', async () => {
    await loseQuorum();
    await userEvent.click(within(await findHarm()).getByRole('button', { name: /^Why\?/ }));
    await panel().findByRole('region', { name: /^Why.*lead/ });
    await userEvent.keyboard('{Escape}');
    await userEvent.click(within(await findHarm()).getByRole('button', { name: /^What would have saved it\?/ }));
    await panel().findByRole('region', { name: 'What would have saved it?' });
  });

  it('is above a phone’s timeline', async () => {
    emulatePhone();
    await loseQuorum();
    expect(within(await findHarm()).getAllByRole('button')).toHaveLength(2);
    panel().getByRole('slider', { name: 'Moment of the run' });
  });

  it('doesn’t give away an open bet', async () => {
    open('s=naive');
    await betAndRun();
    await playOn(() => Number(getRun().frame.metrics.get('lost')?.value) > 0);
    act(() => getRun().pause());
    await heading(preset('naive').question!);
    expect(queryHarm()).toBeNull();
    act(() => getRun().perform({ do: 'crash', target: 'worker-1' }));
    expect(await findHarm()).toHaveTextContent(/lost/);
  });
});

describe('the list of fixes', () => {
  const findFixes = () => panel().findByRole('region', { name: 'What would have saved it?' });

  it('covers the verdict, gives way to a drawer, and closes with the primary button', async () => {
    open(`s=poison&t=${preset('poison').untilMs}`);
    await press(/^What would have saved it\?/);
    expect(await findFixes()).toHaveFocus();
    const events = within(screen.getByRole('navigation', { name: 'Drawers' })).getByRole('button', { name: 'Events' });
    await userEvent.click(events);
    expect(screen.queryByRole('region', { name: 'What would have saved it?' })).toBeNull();
    await userEvent.click(events);
    const fixes = await findFixes();
    await pressPrimary('Back to the guide');
    expect(fixes).not.toBeInTheDocument();
    panel().getByRole('button', { name: /^Why\?/ });
  });
});
