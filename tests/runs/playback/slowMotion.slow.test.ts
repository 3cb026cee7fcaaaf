import { describe, expect, test } from 'vitest';
import type { Slowdown } from '#engine/narration/types.ts';
import { createSession, type Session } from '#runs/playback/session.ts';
import { getSpeedFactor } from '#runs/playback/slowMotion.ts';
import { tokenScenario, tokenWorld } from '../../support/tokenWorld.ts';

const SLOWDOWNS: readonly Slowdown[] = [
  { fromMs: 1_000, toMs: 1_100, factor: 0.1 },
  { fromMs: 1_100, toMs: 1_200, factor: 0.5 },
  { fromMs: 2_000, toMs: 2_010, factor: 0.25 },
];

function createSlowedSession(): Session {
  const scenario = tokenScenario({ untilMs: 5_000, speed: 1 });
  const session = createSession({ world: tokenWorld, scenario, now: () => 0, hash: true });
  session.setState({ slowMotion: { scenario: session.getState().scenario, slowdowns: SLOWDOWNS } });
  return session;
}

function play(session: Session, wallMs: number, frameMs = 10): number {
  session.getState().play();
  for (let passedMs = 0; passedMs < wallMs; passedMs += frameMs)
    session.getState().advance(Math.min(frameMs, wallMs - passedMs));
  return session.getState().viewMicros / 1_000;
}

describe('Auto', () => {
  test.each([1, 16.7, 333, 5_000])('reaches the same moments with frames of %s ms', (frameMs) => {
    const viewMsAfter = (wallMs: number) => play(createSlowedSession(), wallMs, frameMs);
    expect(viewMsAfter(990)).toBeCloseTo(990, 1);
    expect(viewMsAfter(1_500)).toBeCloseTo(1_050, 1);
    expect(viewMsAfter(2_100)).toBeCloseTo(1_150, 1);
    expect(viewMsAfter(3_500)).toBeCloseTo(2_470, 1);
  });

  test('changes neither the run nor its scenario, and does not count as a slow device', () => {
    const [slowed, fixed] = [createSlowedSession(), createSlowedSession()];
    fixed.getState().setSpeed(1);
    play(slowed, 1_500);
    expect(getSpeedFactor(slowed.getState())).toBe(0.1);
    expect(slowed.getState()).toMatchObject({ effectiveSpeed: 1, edited: false });
    for (const session of [slowed, fixed]) play(session, 10_000, 500);
    expect(slowed.history().frontier.hash()).toBe(fixed.history().frontier.hash());
  });

  test('is off at a chosen speed, until it is chosen again or another run opens', () => {
    const session = createSlowedSession();
    const { setSpeed, open, opened } = session.getState();
    setSpeed(2);
    expect(play(session, 510)).toBe(1_020);
    setSpeed('auto');
    expect(play(session, 100)).toBeCloseTo(1_030, 1);
    setSpeed(2);
    open(opened);
    expect(session.getState()).toMatchObject({ speed: 1, isAutoSpeed: true });
  });

  test('ignores the slowdowns of the run before an edit', () => {
    const session = createSlowedSession();
    play(session, 500);
    session.getState().perform({ do: 'crash', target: 'node-1' });
    expect(play(session, 1_000)).toBeCloseTo(1_500, 1);
  });
});
