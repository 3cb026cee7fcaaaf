import { act, cleanup, screen, waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, describe, expect, it } from 'vitest';
import { askAboutScore } from '#page/features/player/readout/askAboutScore.ts';
import { openCard } from '#page/features/session/cards/openCard.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { useSidePanel } from '#page/state/sidePanel/sidePanel.ts';
import { finishSeek, follow, getRun, getSession, go, open, reload, setUpPlayer } from './player.tsx';

beforeAll(() => loadCatalogue('work-queue'));
setUpPlayer();

const FAILURES = 's=sandbox-retries&r=3&do=set:failureProbability=0.8@7000&t=16000&e=7';

function readCover() {
  const { why, card } = useSidePanel.getState();
  return why?.linkValue ?? card?.kind;
}

async function leaveForOtherPage(): Promise<void> {
  history.pushState(null, '', '#/failures');
  cleanup();
  await go(-1);
  reload();
}

async function leaveForOtherRun(): Promise<void> {
  await follow('s=naive');
  await waitFor(() => expect(readCover()).toBeUndefined());
  await go(-1);
}

describe.each([
  { cover: 'an answer', show: () => askAboutScore(getSession()), expected: 'status@16000' },
  { cover: 'a card', show: () => openCard(getSession(), { kind: 'job', id: 3 }), expected: 'job' },
])('$cover', ({ show, expected }) => {
  it.each([
    ['page', leaveForOtherPage],
    ['run', leaveForOtherRun],
  ])('is open after Back from another %s', async (_, leaveAndReturn) => {
    open(FAILURES);
    await finishSeek();
    act(show);
    await waitFor(() => expect(location.hash).toMatch(/why=|card=/));
    await leaveAndReturn();
    await waitFor(async () => {
      await finishSeek();
      expect(readCover()).toBe(expected);
    });
  });
});

it('Back leads from Side by side to its run, and Forward to the comparison', async () => {
  open('s=naive');
  await follow(FAILURES);
  await finishSeek();
  act(() => getRun().seek(5_000_000));
  await finishSeek();
  act(() => getRun().perform({ do: 'crash', target: 'worker-1' }));
  const { script } = getRun().scenario;
  await userEvent.click(await screen.findByRole('button', { name: 'Side by side' }));
  await finishSeek();
  expect(getRun().scenario.compare).toBeDefined();
  await go(-1);
  await finishSeek();
  expect(getRun()).toMatchObject({ isPlayground: true, scenario: { script } });
  await go(1);
  expect(getRun()).toMatchObject({ selectedSide: 'second', showsBoth: true, scenario: { compare: {} } });
});
