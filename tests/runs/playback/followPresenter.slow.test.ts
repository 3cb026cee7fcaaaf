import { describe, expect, test } from 'vitest';
import { createComparison } from '#runs/playback/comparison.ts';
import {
  FOLLOWER_LAG_MS,
  followPresenter,
  MAX_EXTRAPOLATION_MS,
  type PlaybackAnchor,
  PresenterClockEstimator,
} from '#runs/playback/followPresenter.ts';
import { createSession, type Session } from '#runs/playback/session.ts';
import { tokenScenario, tokenWorld } from '../../support/tokenWorld.ts';

const playing = (atMs: number, speed = 1): PlaybackAnchor => ({ viewMicros: atMs * 1000 * speed, atMs, speed });

describe('a participant’s estimate of the presenter’s clock', () => {
  test('is never ahead of the presenter, and stays monotonic despite jitter', () => {
    const clock = new PresenterClockEstimator();
    const delays = [30, 400, 90, 31, 250, 480, 35];
    const updates = delays.map((delay, at) => ({ anchor: playing(at * 500), heardMs: at * 500 + delay }));
    let last = 0;
    for (let nowMs = 30; nowMs < 3500; nowMs += 10) {
      for (const { anchor, heardMs } of updates)
        if (heardMs > nowMs - 10 && heardMs <= nowMs) clock.update(anchor, nowMs);
      const view = clock.at(nowMs)!;
      expect(view).toBeLessThanOrEqual(nowMs * 1000);
      expect(view).toBeGreaterThanOrEqual(last);
      last = view;
    }
    expect(last).toBeGreaterThan(3_000_000);
  });

  test('extrapolates briefly without updates, then waits', () => {
    const clock = new PresenterClockEstimator();
    clock.update(playing(1000), 1000);
    expect(clock.at(1000 + FOLLOWER_LAG_MS + 500)).toBe(1_500_000);
    expect(clock.at(60_000)).toBe((1000 + MAX_EXTRAPOLATION_MS) * 1000);
  });

  test('goes to the start at once when a playground starts again', () => {
    const clock = new PresenterClockEstimator();
    for (const atMs of [60_000, 60_500, 60_540]) clock.update(playing(atMs), atMs);
    clock.at(60_540);
    clock.update({ viewMicros: 0, atMs: 60_560, speed: 1 }, 60_560);
    expect(clock.at(60_560)).toBe(0);
    expect(clock.at(60_560 + FOLLOWER_LAG_MS + 100)).toBe(100_000);
  });

  test('treats a burst of anchors like the last one', () => {
    const clock = new PresenterClockEstimator();
    clock.update(playing(0), 20);
    // Twenty anchors were buffered during a network outage.
    for (let at = 500; at <= 10_000; at += 500) clock.update(playing(at), 10_020);
    expect(clock.at(10_020 + FOLLOWER_LAG_MS)).toBe(10_000_000);
  });

  test('matches a paused presenter exactly, even after a rewind, and resumes from there', () => {
    const clock = new PresenterClockEstimator();
    clock.update(playing(5000), 5000);
    clock.at(5400);
    clock.update({ viewMicros: 4_900_001, atMs: 5500, speed: 0, event: 7 }, 5510);
    expect([clock.at(9000), clock.event, clock.isMoving]).toEqual([4_900_001, 7, false]);
    clock.update({ viewMicros: 4_900_001, atMs: 9000, speed: 2 }, 9010);
    expect(clock.at(9010)).toBe(4_900_001);
  });

  test.each([20, 100, 300])('follows a slowdown without a jump, with a delay of %s ms', (delayMs) => {
    const anchors = [
      playing(0),
      playing(500),
      { viewMicros: 1_000_000, atMs: 1000, speed: 0.1 },
      { viewMicros: 1_050_000, atMs: 1500, speed: 0.1 },
      { viewMicros: 1_100_000, atMs: 2000, speed: 1 },
    ];
    const clock = new PresenterClockEstimator();
    clock.update(anchors[0]!, 0);
    const views: number[] = [];
    for (let nowMs = 10; nowMs <= 2500; nowMs += 10) {
      for (const anchor of anchors.slice(1)) if (anchor.atMs + delayMs === nowMs) clock.update(anchor, nowMs);
      views.push(clock.at(nowMs)!);
    }
    const steps = views.slice(1).map((view, index) => view - views[index]!);
    expect(Math.min(...steps)).toBeGreaterThanOrEqual(0);
    if (delayMs <= FOLLOWER_LAG_MS) expect(Math.max(...steps)).toBe(10_000);
    expect(views.at(-1)).toBe((1600 - FOLLOWER_LAG_MS) * 1000);
  });

  test('follows a new presenter whose clock differs by hours', () => {
    const clock = new PresenterClockEstimator();
    clock.update(playing(10_000_000), 500);
    clock.update({ viewMicros: 3_000_000, atMs: 1000, speed: 1 }, 1500);
    expect(clock.at(1500 + FOLLOWER_LAG_MS + 100)).toBe(3_100_000);
  });
});

describe('a session that follows the presenter', () => {
  const createTokenSession = () =>
    createSession({ world: tokenWorld, scenario: tokenScenario({ untilMs: 5_000 }), now: () => 0, hash: true });

  /** The event count and digest of a session's run at its current event. */
  const getDigest = (session: Session) => {
    const { eventCount } = session.getState().frame;
    return `${eventCount} ${session.history().atEvent(eventCount).hash()}`;
  };

  function setUp() {
    const projector = createTokenSession();
    const phone = createTokenSession();
    let nowMs = 0;
    const follower = followPresenter(phone, createComparison(phone, { now: () => 0 }), () => nowMs);
    const sendUpdate = () => {
      const { viewMicros, playing, speed } = projector.getState();
      const event = projector.getViewEventCount();
      follower.update(projector.getEditableScenario(), {
        viewMicros,
        atMs: nowMs,
        speed: playing ? speed : 0,
        speedSetting: speed,
        event,
      });
    };
    /** Advances both sessions. The participant gets only one in `every` anchors. */
    const pass = (ms: number, every: number) => {
      for (let frame = 0; frame * 16 < ms; frame++) {
        nowMs += 16;
        projector.getState().advance(16);
        if (frame % every === 0) sendUpdate();
        follower.playable.getState().advance(16);
      }
    };
    const expectSame = () => {
      sendUpdate();
      expect(phone.getState().viewMicros).toBe(projector.getState().viewMicros);
      expect(getDigest(phone)).toBe(getDigest(projector));
    };
    return { projector: () => projector.getState(), phone: () => phone.getState(), pass, expectSame, follower };
  }

  test.each([1, 7, 500])(
    'matches the presenter’s digest after any action, with one in %s updates delivered',
    (every) => {
      const { projector, pass, expectSame } = setUp();
      projector().play();
      pass(900, every);
      projector().pause();
      expectSame();
      for (let step = 0; step < 5; step++) {
        projector().stepEvent(1);
        expectSame();
      }
      projector().stepEvent(-1);
      expectSame();
      projector().seek(300_000);
      expectSame();
      projector().perform({ do: 'crash', target: 'node-1' });
      projector().play();
      pass(600, every);
      // The participant may already have simulated past this action.
      projector().perform({ do: 'restart', target: 'node-1' });
      pass(300, every);
      projector().pause();
      expectSame();
      projector().undo();
      expectSame();
      projector().setSeed(99);
      projector().seek(700_000);
      expectSame();
    },
  );

  test('adopts the presenter’s choice in the speed menu', () => {
    const phone = createTokenSession();
    const follower = followPresenter(phone, createComparison(phone), () => 0);
    follower.update(phone.getEditableScenario(), { ...playing(0, 5), speedSetting: 5 });
    expect(phone.getState()).toMatchObject({ speed: 5, isAutoSpeed: false });
    follower.update(phone.getEditableScenario(), { ...playing(0, 0.2), speedSetting: 'auto' });
    expect(phone.getState()).toMatchObject({ speed: phone.getState().opened.speed, isAutoSpeed: true });
  });

  test('is driven only by the presenter’s clock, and never pauses for an absence', () => {
    const { projector, phone, pass, follower } = setUp();
    projector().play();
    pass(500, 4);
    follower.playable.getState().pause();
    follower.playable.setState({ notice: 'Paused while you were away.', playing: false });
    expect(phone()).toMatchObject({ playing: true, notice: undefined });
    expect(phone().viewMicros).toBeGreaterThan(0);
    expect(phone().viewMicros).toBeLessThanOrEqual(projector().viewMicros);
  });
});
