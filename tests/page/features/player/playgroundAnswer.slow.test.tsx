import { act, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, expect, it } from 'vitest';
import { askWhy } from '#page/features/session/askWhy.ts';
import { openCard } from '#page/features/session/cards/openCard.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { closeCard, closeWhy, useSidePanel } from '#page/state/sidePanel/sidePanel.ts';
import { mockStageSize } from '../stage/support.ts';
import { finishSeek, getRun, getSession, open, setUpPlayer } from './player.tsx';

beforeAll(() => loadCatalogue('work-queue'));
setUpPlayer();

/** The numbers on the cards that lie on a highlight. */
const getHighlightedJobs = () =>
  [...document.querySelectorAll('rect[stroke="var(--highlight-line)"]')].map((rect) => rect.parentElement!.textContent);

it('highlights the job that the answer’s question names, until the answer closes', async () => {
  mockStageSize();
  open('s=sandbox-queue&r=3&do=set:failureProbability=0.5@9000&t=14000&e=7');
  const readout = within(await screen.findByRole('region', { name: 'How it is doing' }));
  await finishSeek();
  await userEvent.click(await readout.findByRole('button', { name: 'Why?' }));
  const question = await screen.findByRole('heading', { name: /^Why is job \d+ lost/ });
  expect(getHighlightedJobs()).toEqual([/\d+/.exec(question.textContent)![0]]);
  act(closeWhy);
  expect(getHighlightedJobs()).toEqual([]);
});

it('keeps a message’s card that replaces the answer, and plays on once the card closes', async () => {
  open('s=sandbox-queue&r=3&t=14000&e=7');
  await finishSeek();
  act(() => getRun().play());
  act(() => askWhy(getSession(), { kind: 'run' }));
  act(() => openCard(getSession(), { kind: 'message', id: 999_999 }));
  expect([getRun().playing, useSidePanel.getState().card?.kind]).toEqual([false, 'message']);
  act(closeCard);
  expect(getRun().playing).toBe(true);
});
