import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, describe, expect, it } from 'vitest';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { expectPrimary, follow, open, setUpPlayer } from './player.tsx';

const button = (name: string) => screen.findByRole('button', { name });
const stage = () => screen.findByRole('region', { name: 'Who is doing what?' });

beforeAll(() => Promise.all([loadCatalogue('work-queue'), loadCatalogue('distribution')]));
setUpPlayer();

describe('changing the mode', () => {
  it('turns Auto off in a game', async () => {
    open('s=be-the-dispatcher');
    await userEvent.click(await button('Not now'));
    expect(await screen.findByRole('button', { name: /^Time and speed/ })).not.toHaveTextContent('Auto');
  });

  it('keeps the stage mounted from a scenario to a playground and through a lesson', async () => {
    open('s=naive');
    const before = await stage();
    for (const [query, mode, primary] of [
      ['s=sandbox-queue', 'playground'],
      ['lesson=01-work-queues&step=naive', 'scenario', 'Place your bet'],
      ['lesson=01-work-queues&step=recap', 'text', 'Save my take-home'],
      ['s=poison', 'scenario', 'Run it'],
    ] as const) {
      await follow(query);
      if (primary) await expectPrimary(primary);
      expect(before).toBeInTheDocument();
      expect(before.closest('[data-mode]')).toHaveAttribute('data-mode', mode);
    }
  });

  it('keeps the stage mounted when the user leaves a game and returns to it', async () => {
    open('s=be-the-dispatcher');
    const notNow = await button('Not now');
    const before = await stage();
    expect(screen.queryByRole('button', { name: 'Play' })).toBeNull();

    await userEvent.click(notNow);
    await button('Play');
    expect(await stage()).toBe(before);

    await userEvent.click(await button('Play the game'));
    await button('Start');
    expect(await stage()).toBe(before);
  });
});
