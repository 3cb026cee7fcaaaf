import { act, render, screen } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { deferPanelUpdates } from '../../../src/features/panels/sessionThrottle.ts';
import { SessionContext, useFrame, useIsPlaying, useSession } from '../../../src/features/panels/useSession.ts';
import type { Session } from '../../../src/playback/session.ts';
import { createTestSession } from './testSession.tsx';

let renders = 0;

function StateSubscriber() {
  const view = useSession((state) => state.viewMicros);
  const speed = useSession((state) => state.speed);
  renders++;
  return <p>{`${view} at ${speed}`}</p>;
}

let frames = 0;

function FrameSubscriber() {
  const frame = useFrame(200);
  frames++;
  return <i>{frame.atMicros}</i>;
}

function Playing() {
  return <b>{useIsPlaying() ? 'plays' : 'stands'}</b>;
}

function renderSubscribers(): Session {
  const session = createTestSession('one-is-not-enough');
  render(
    <SessionContext value={session}>
      <StateSubscriber />
      <FrameSubscriber />
      <Playing />
    </SessionContext>,
  );
  renders = 0;
  frames = 0;
  return session;
}

/** Plays for one second, frame by frame. */
function playOneSecond(session: Session): void {
  for (let frame = 0; frame < 50; frame++) {
    act(() => {
      session.getState().advance(20);
      vi.advanceTimersByTime(20);
    });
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
  it('is throttled while playing', () => {
    const session = renderSubscribers();
    act(() => session.getState().play());
    playOneSecond(session);
    expect(renders).toBeGreaterThanOrEqual(5);
    expect(renders).toBeLessThanOrEqual(11);
    expect(frames).toBeGreaterThanOrEqual(3);
    expect(frames).toBeLessThanOrEqual(6);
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

  it('defers a stage click by one frame, except for the playing flag, but not the next action', () => {
    vi.spyOn(document.body, 'clientHeight', 'get').mockReturnValue(600);
    const session = renderSubscribers();
    const playing = screen.getByText('stands');
    act(() => deferPanelUpdates(session.getState().play));
    expect(playing).toHaveTextContent('plays');
    act(() => deferPanelUpdates(() => session.getState().setSpeed(2)));
    expect(screen.getByText('0 at 1')).toBeVisible();
    act(() => void vi.advanceTimersByTime(20));
    expect(screen.getByText('0 at 2')).toBeVisible();
    act(() => session.getState().setSpeed(4));
    expect(screen.getByText('0 at 4')).toBeVisible();
  });
});
