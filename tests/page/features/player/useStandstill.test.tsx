import { act, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { useStandstill } from '#page/features/player/lesson/useStandstill.ts';
import { ensurePlaying } from '#page/features/session/actions.ts';
import { stopTheCluster } from '#worlds/raft/teaching/goals.ts';
import { createTestSession, renderWithSession } from '../session/testSession.tsx';

const goal = { ...stopTheCluster, playsForMs: 80 };

test('a goal with `playsForMs` plays that long after each press, and then stands still', async () => {
  const session = createTestSession('kill-the-leader', { stops: [], speed: 1 });
  const start = session.getState().scenario;
  const Status = () => <p>{useStandstill(goal, start) ? 'locked' : 'free'}</p>;
  renderWithSession(session, <Status />);
  screen.getByText('free');

  for (const target of ['server-2', 'server-3']) {
    const pressedAtMicros = session.getState().viewMicros;
    act(() => {
      ensurePlaying(session);
      session.getState().perform({ do: 'elect', target });
    });
    await screen.findByText('locked');
    act(() => {
      while (session.getState().playing) session.getState().advance(1);
    });
    expect((session.getState().viewMicros - pressedAtMicros) / 1_000).toBeCloseTo(80, 0);
    await screen.findByText('free');
  }
});
