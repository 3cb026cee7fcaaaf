import { act, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { beforeAll, describe, expect, it } from 'vitest';
import { openCard } from '#page/features/session/cards/openCard.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { closeCard, openDetails, useSidePanel } from '#page/state/sidePanel/sidePanel.ts';
import { betAndRun, finishSeek, getRun, getSession, open, press, setUpPlayer, skipToResult } from './player.tsx';

beforeAll(() => Promise.all(['work-queue', 'replicated-queue'].map(loadCatalogue)));
setUpPlayer();

const getCard = () => useSidePanel.getState().card;
const getQuery = () => location.hash.split('?')[1]!;

async function visit(query: string): Promise<void> {
  open(query);
  await finishSeek();
}

describe('a link with a card', () => {
  it.each([
    ['s=exponential&t=9000&card=job-4', 'Trace', { kind: 'job', id: 4 }],
    ['s=exponential&t=9000&sel=4', 'Trace', { kind: 'job', id: 4 }],
    ['s=exponential&t=9000&sel=4&p=inspector', 'Trace', { kind: 'job', id: 4 }],
    ['s=exponential&t=9000&card=job-999999', 'Trace', { kind: 'job', id: 999_999 }],
    ['s=sandbox-raft&t=900&card=entry-3-1', 'Log entry', { kind: 'logEntry', index: 3, term: 1 }],
    ['s=sandbox-raft&t=900&card=entry-0-0', 'Log entry', { kind: 'logEntry', index: 0, term: 0 }],
    ['s=sandbox-raft&t=900&card=message-999999', 'Message', { kind: 'message', id: 999_999 }],
    ['s=sandbox-raft&t=900&card=election-999999', 'Election', { kind: 'election', id: 999_999 }],
    ['s=sandbox-raft&t=900&card=step&event=999999', 'Current step', { kind: 'step' }],
  ])('%s opens it', async (query, name, subject) => {
    await visit(query);
    await within(await screen.findByRole('region', { name })).findByRole('button', { name: 'Close' });
    expect(getCard()).toMatchObject(subject);
    expect(getRun()).toMatchObject({ playing: false, edited: false });
  });

  it('opens it on the second side of a comparison', async () => {
    await visit('s=naive&vs=exponential&t=5000&side=second&card=job-4');
    await waitFor(() => expect(getCard()?.session.getState().side).toBe('second'));
  });

  it('tells apart two steps with the same time', async () => {
    // The photo store goes down at 4 s, and its refusals reach two workers 50 ms later.
    await visit('s=exponential&t=4050');
    const event = getRun().frame.eventCount - 1;
    act(() => {
      getSession().rewindToEvent(event);
      openCard(getSession(), { kind: 'step' });
    });
    await waitFor(() => expect(getQuery()).toContain('card=step'));
    await visit(getQuery());
    expect(getRun()).toMatchObject({ viewMicros: 4_050_000, frame: { eventCount: event } });

    act(closeCard);
    await waitFor(() => expect(getQuery()).not.toMatch(/card=|event=|t=/));
  });

  it.each(['event=summer-sale', 'event=12', 'card=summary_large'])('ignores %s that a site appended', async (part) => {
    await visit(`s=exponential&t=4000&e=1&${part}`);
    await screen.findByRole('region', { name: 'Guide' });
    expect(getRun().viewMicros).toBe(4_000_000);
    expect(getCard()).toBeUndefined();
  });
});

describe('an open card', () => {
  const ENTRY = { kind: 'logEntry', index: 1, term: 1 } as const;

  it('resumes the run that it paused, unless the user has moved the playhead', async () => {
    await visit('s=sandbox-raft');
    act(() => openCard(getSession(), ENTRY));
    expect(getRun().playing).toBe(false);
    act(closeCard);
    expect(getRun().playing).toBe(true);
    act(() => {
      openCard(getSession(), ENTRY);
      getRun().seek(100_000);
      closeCard();
    });
    expect(getRun().playing).toBe(false);
  });

  it('gives way to Details', async () => {
    await visit('s=exponential&t=9000&card=job-4');
    act(() => openDetails({ tab: 'story' }));
    expect(getCard()).toBeUndefined();
  });

  it('takes the focus, and gives it back on Escape', async () => {
    await visit('s=exponential&t=9000');
    const opener = await screen.findByRole('button', { name: /^Share/ });
    opener.focus();
    act(() => openCard(getSession(), { kind: 'job', id: 4 }));
    const card = await screen.findByRole('region', { name: 'Trace' });
    expect(document.activeElement).toBe(card);
    await userEvent.keyboard('{Escape}');
    await waitFor(() => expect(document.activeElement).toBe(opener));
  });
});

it('Workshop 1 opens a job that was retried', async () => {
  await visit('lesson=01-work-queues&stage=observe&step=exponential&s=exponential');
  await betAndRun();
  await skipToResult();
  await press(/^Open a job/);
  const { id } = getCard() as { id: number };
  const attempts = getRun().queryEventLog({ itemId: id, untilMicros: getRun().viewMicros });
  expect(Math.max(...attempts.map(({ entry }) => Number(entry.data.attempt ?? 0)))).toBeGreaterThan(2);
  expect(getRun().stageView).toBe('picture');
});
