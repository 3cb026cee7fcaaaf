import { act, render, screen } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { deferPanelUpdates } from '../../../src/features/panels/sessionThrottle.ts';
import { SessionContext, useFrame, useIsPlaying, useSession } from '../../../src/features/panels/useSession.ts';
import type { Session } from '../../../src/playback/session.ts';
import { sessionOf } from './withSession.tsx';

let renders = 0;

function Reader() {
  const view = useSession((state) => state.viewMicros);
  const speed = useSession((state) => state.speed);
  renders++;
  return <p>{`${view} at ${speed}`}</p>;
}

let frames = 0;

function Lister() {
  const frame = useFrame(200);
  frames++;
  return <i>{frame.atMicros}</i>;
}

function Playing() {
  return <b>{useIsPlaying() ? 'plays' : 'stands'}</b>;
}

function show(): Session {
  const session = sessionOf('one-is-not-enough');
  render(
    <SessionContext value={session}>
      <Reader />
      <Lister />
      <Playing />
    </SessionContext>,
  );
  renders = 0;
  frames = 0;
  return session;
}

/** A second of playing, frame by frame. */
function playASecond(session: Session): void {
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

describe('what a panel shows', () => {
  it('follows the time on a beat while playing, not frame by frame', () => {
    const session = show();
    act(() => session.getState().play());
    playASecond(session);
    expect(renders).toBeGreaterThanOrEqual(5);
    expect(renders).toBeLessThanOrEqual(11);
    expect(frames).toBeGreaterThanOrEqual(3);
    expect(frames).toBeLessThanOrEqual(6);
  });

  it('follows actions at once, and is exact as soon as it is paused', () => {
    const session = show();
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

  it('has the frame of an action at once, however new the last one is', () => {
    const session = show();
    act(() => session.getState().play());
    playASecond(session);
    for (let action = 0; action < 2; action++) {
      act(() => session.getState().advance(20));
      act(() => session.getState().setParameter('workers', 2 + action));
      expect(screen.getByText(`${session.getState().frame.atMicros}`, { selector: 'i' })).toBeVisible();
    }
  });

  it('hears of a press on the stage one picture later, but for Play itself, and of the next action at once again', () => {
    vi.spyOn(document.body, 'clientHeight', 'get').mockReturnValue(600);
    const session = show();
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
