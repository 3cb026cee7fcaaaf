import { act, render, screen } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { SessionContext, useFrame, useSession } from '#page/features/session/useSession.ts';
import type { Session } from '#runs/playback/session.ts';
import { createTestSession } from './testSession.tsx';

function StateSubscriber() {
  const view = useSession((state) => state.viewMicros);
  const speed = useSession((state) => state.speed);
  return <p>{`${view} at ${speed}`}</p>;
}

function FrameSubscriber() {
  const frame = useFrame(200);
  return <i>{frame.atMicros}</i>;
}

function renderSubscribers(): Session {
  const session = createTestSession('one-is-not-enough');
  render(
    <SessionContext value={session}>
      <StateSubscriber />
      <FrameSubscriber />
    </SessionContext>,
  );
  return session;
}

/** Plays for one second, in 50 frames. */
function playOneSecond(session: Session, afterFrame?: () => void): void {
  for (let frame = 0; frame < 50; frame++) {
    act(() => {
      session.getState().advance(20);
      vi.advanceTimersByTime(20);
    });
    afterFrame?.();
  }
}

beforeEach(() => {
  vi.useFakeTimers();
});

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

describe('a panel’s subscription', () => {
  it('shows new values several times a second while playing, but not on every frame', () => {
    const session = renderSubscribers();
    act(() => session.getState().play());
    const [states, frames] = [new Set<string | null>(), new Set<string | null>()];
    playOneSecond(session, () => {
      states.add(screen.getByText(/ at /).textContent);
      frames.add(screen.getByText(/^\d+$/).textContent);
    });
    for (const shown of [states, frames]) {
      expect(shown.size).toBeGreaterThanOrEqual(3);
      expect(shown.size).toBeLessThan(15);
    }
  });

  it('updates immediately on user actions, and is exact when paused', () => {
    const session = renderSubscribers();
    act(() => session.getState().play());
    act(() => session.getState().advance(30));
    act(() => session.getState().setSpeed(2));
    expect(screen.getByText(`${session.getState().viewMicros} at 2`)).toBeVisible();
    act(() => session.getState().advance(30));
    act(() => session.getState().pause());
    expect(screen.getByText(`${session.getState().viewMicros} at 2`)).toBeVisible();
    act(() => session.getState().seek(1_234_000));
    expect(screen.getByText('1234000 at 2')).toBeVisible();
    expect(screen.getByText('1234000', { selector: 'i' })).toBeVisible();
  });

  it('gets the frame of an action immediately, however recent the last update', () => {
    const session = renderSubscribers();
    act(() => session.getState().play());
    playOneSecond(session);
    for (let action = 0; action < 2; action++) {
      act(() => session.getState().advance(20));
      act(() => session.getState().setParameter('workers', 2 + action));
      expect(screen.getByText(`${session.getState().frame.atMicros}`, { selector: 'i' })).toBeVisible();
    }
  });
});
