import { screen } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { formatSpokenTime } from '#common/format/spoken.ts';
import { getBands } from '#page/features/session/bands.ts';
import { Bands } from '#page/features/timeline/Bands.tsx';
import type { Session } from '#runs/playback/session.ts';
import { createTestSession, renderWithSession } from '../session/testSession.tsx';

const SECOND = 1_000_000;

/** Checks that each period of leadership is listed with its start, in order. Returns the items' texts. */
function readLeadership(session: Session): readonly string[] {
  renderWithSession(session, <Bands />);
  const { world, frontier } = session.getState();
  const periods = getBands(world, frontier).filter(({ kind }) => ['leader', 'nobody', 'two'].includes(kind));
  const texts = screen.getAllByRole('listitem').map(({ textContent }) => textContent);
  expect(texts.slice(0, periods.length)).toEqual(
    periods.map(({ fromMicros }) => expect.stringContaining(`at ${formatSpokenTime(fromMicros)}`)),
  );
  return texts;
}

describe('the timeline’s list for screen readers', () => {
  it('has every leader, and overlapping leaders', () => {
    const session = createTestSession('two-leaders');
    session.getState().seek(13 * SECOND);
    const texts = readLeadership(session);
    expect(texts).toContainEqual(expect.stringMatching(/^Coordinator 1 .* with fencing token \d+/));
    expect(texts).toContainEqual(expect.stringMatching(/^Coordinator 1 and coordinator \d/));
  });

  it('has terms, if the world has them, and leaderless periods', () => {
    const session = createTestSession('kill-the-leader', { script: [] });
    session.getState().seek(SECOND);
    session.getState().perform({ do: 'crash', target: 'leader' });
    session.getState().seek(session.getState().untilMicros);
    const texts = readLeadership(session);
    expect(texts).toContainEqual(expect.stringMatching(/^Server \d leads term \d+ for/));
    expect(texts).toContainEqual(expect.stringMatching(/^No leader for/));
  });
});
