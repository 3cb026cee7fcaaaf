import { describe, expect, it } from 'vitest';
import { createComparison } from '#runs/playback/comparison.ts';
import { followPresenter } from '#runs/playback/followPresenter.ts';
import { createFrameLimiter } from '#runs/playback/frameLimiter.ts';
import { type FrameHost, PAUSED_WHILE_AWAY, startFrameLoop } from '#runs/playback/frameLoop.ts';
import { createSession, type Session } from '#runs/playback/session.ts';
import { tokenScenario, tokenWorld } from '../../support/tokenWorld.ts';

/** A fake browser whose animation frames the test triggers. */
class FakeHost implements FrameHost {
  atMs = 1_000;
  /** Time spent in system sleep, which the frame clock doesn't count. */
  sleptMs = 0;
  hidden = false;
  private waiting = new Map<number, (atMs: number) => void>();
  private nextId = 1;
  private listeners = new Set<() => void>();

  requestFrame(callback: (atMs: number) => void): number {
    this.waiting.set(this.nextId, callback);
    return this.nextId++;
  }
  cancelFrame(id: number): void {
    this.waiting.delete(id);
  }
  readonly tasks = new Set<() => void>();
  postTask(callback: () => void): () => void {
    this.tasks.add(callback);
    return () => this.tasks.delete(callback);
  }
  runTasks(): void {
    for (const task of this.tasks) {
      this.tasks.delete(task);
      task();
    }
  }
  isFrameDue = (_atMs: number) => true;
  isHidden(): boolean {
    return this.hidden;
  }
  wallMs(): number {
    return this.atMs + this.sleptMs;
  }
  onVisibility(listener: () => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }
  get isAsked(): boolean {
    return this.waiting.size > 0;
  }
  frame(afterMs: number): void {
    this.atMs += afterMs;
    const callbacks = [...this.waiting.values()];
    this.waiting.clear();
    for (const callback of callbacks) callback(this.atMs);
  }
  setHidden(hidden: boolean): void {
    this.hidden = hidden;
    for (const listener of this.listeners) listener();
  }
}

function setUp(): { session: Session; host: FakeHost; frameLoop: { destroy(): void } } {
  const session = createSession({ world: tokenWorld, scenario: tokenScenario({ untilMs: 60_000 }), now: () => 0 });
  const host = new FakeHost();
  return { session, host, frameLoop: startFrameLoop(session, host) };
}

describe('the frame loop', () => {
  it('shows a notice and stops if advancing throws', () => {
    const { session, host } = setUp();
    session.getState().play();
    session.setState({
      advance() {
        throw new Error('there is no server 9');
      },
    });
    host.frame(16);
    host.frame(16);
    expect(session.getState().notice).toMatch(/there is no server 9/);
    expect(host.isAsked).toBe(false);
  });

  it('requests frames only while playing, and advances by the time between them', () => {
    const { session, host } = setUp();
    expect(host.isAsked).toBe(false);
    session.getState().play();
    host.frame(16);
    host.frame(16);
    host.frame(20);
    expect(session.getState().viewMicros).toBe(36_000);
    session.getState().pause();
    expect(host.isAsked).toBe(false);
    host.atMs += 3_000;
    session.getState().play();
    host.frame(16);
    host.frame(10);
    expect(session.getState().viewMicros).toBe(46_000);
  });

  it('stops in a hidden tab and does not catch up', () => {
    const { session, host } = setUp();
    session.getState().play();
    host.frame(16);
    host.frame(16);
    host.setHidden(true);
    expect(host.isAsked).toBe(false);
    host.atMs += 4_000;
    host.setHidden(false);
    host.frame(16);
    expect(session.getState().viewMicros).toBe(16_000);
    host.frame(16);
    expect(session.getState().viewMicros).toBe(32_000);
  });

  it('pauses without advancing after a long absence', () => {
    const { session, host } = setUp();
    session.getState().play();
    host.frame(16);
    host.frame(16);
    host.frame(3_600_000);
    expect(session.getState()).toMatchObject({ viewMicros: 16_000, playing: false, notice: PAUSED_WHILE_AWAY });
    expect(host.isAsked).toBe(false);
  });

  it('pauses after a system sleep that the frame clock missed', () => {
    const { session, host } = setUp();
    session.getState().play();
    host.frame(16);
    host.frame(16);
    host.setHidden(true);
    host.sleptMs += 600_000;
    host.setHidden(false);
    host.frame(16);
    expect(session.getState()).toMatchObject({ viewMicros: 16_000, playing: false, notice: PAUSED_WHILE_AWAY });
    session.getState().play();
    host.frame(16);
    host.frame(16);
    expect(session.getState()).toMatchObject({ viewMicros: 32_000, playing: true, notice: undefined });
  });

  it('pauses if the tab was hidden before the first frame', () => {
    const { session, host } = setUp();
    session.getState().play();
    host.setHidden(true);
    host.atMs += 60_000;
    host.setHidden(false);
    host.frame(16);
    expect(session.getState()).toMatchObject({ viewMicros: 0, playing: false, notice: PAUSED_WHILE_AWAY });
  });

  it('does not count paused time as an absence', () => {
    const { session, host } = setUp();
    session.getState().play();
    host.frame(16);
    session.getState().pause();
    host.atMs += 60_000;
    session.getState().play();
    host.frame(16);
    host.frame(16);
    expect(session.getState()).toMatchObject({ viewMicros: 16_000, playing: true });
  });

  it('finishes a seek, even after an absence, then stops requesting frames', () => {
    let clockMs = 0;
    const scenario = tokenScenario({ untilMs: 60_000 });
    const session = createSession({ world: tokenWorld, scenario, now: () => (clockMs += 1) });
    const host = new FakeHost();
    startFrameLoop(session, host);
    session.getState().seek(500_000);
    host.frame(16);
    const { frontierMicros } = session.history();
    expect(frontierMicros).toBeGreaterThan(0);
    host.frame(60_000);
    expect(session.history().frontierMicros).toBeGreaterThan(frontierMicros);
    while (session.getState().pendingSeekMicros !== undefined) host.frame(16);
    expect(session.getState()).toMatchObject({ viewMicros: 500_000, notice: undefined });
    expect(host.isAsked).toBe(false);
  });

  it('finishes a seek in a hidden tab, but not after `destroy`', () => {
    let clockMs = 0;
    const scenario = tokenScenario({ untilMs: 60_000 });
    const session = createSession({ world: tokenWorld, scenario, viewMicros: 2_000_000, now: () => clockMs++ });
    const host = new FakeHost();
    host.setHidden(true);
    const frameLoop = startFrameLoop(session, host);
    host.runTasks();
    expect(session.getState()).toMatchObject({ viewMicros: 2_000_000, pendingSeekMicros: undefined });
    session.getState().seek(4_000_000);
    frameLoop.destroy();
    host.runTasks();
    expect(session.getState().viewMicros).toBe(2_000_000);
  });

  it('requests no frames after `destroy`', () => {
    const { session, host, frameLoop } = setUp();
    session.getState().play();
    frameLoop.destroy();
    expect(host.isAsked).toBe(false);
    session.getState().pause();
    session.getState().play();
    expect(host.isAsked).toBe(false);
  });
});

describe('under the frame rate cap', () => {
  type Mode = 'a run' | 'a comparison' | 'a follower';

  /** Returns the simulated milliseconds after one second. Each reading of the session's clock costs `costMs`. */
  function playOneSecond(mode: Mode, hz: number, isIdle: boolean, speed: number, costMs: number): number {
    let clockMs = 0;
    const now = () => (clockMs += costMs);
    const sides = mode === 'a comparison' ? { compare: { first: { label: 'A' }, second: { label: 'B' } } } : {};
    const scenario = tokenScenario({ untilMs: 600_000, speed, ...sides });
    const session = createSession({ world: tokenWorld, scenario, now });
    const comparison = createComparison(session, { now });
    const host = new FakeHost();
    host.isFrameDue = createFrameLimiter(new EventTarget(), isIdle, () => host.atMs);
    host.atMs += 10_000;
    const follower = mode === 'a follower' ? followPresenter(session, comparison, () => host.atMs) : undefined;
    startFrameLoop((follower ?? comparison).playable, host);
    session.getState().play();
    follower?.update(session.getEditableScenario(), { viewMicros: 200_000_000, atMs: 0, speed, speedSetting: 'auto' });
    for (let frame = 0; frame <= hz; frame++) host.frame(1_000 / hz);
    return session.history().frontierMicros / 1_000;
  }

  describe.each([
    [30, false],
    [90, false],
    [120, false],
    [60, true],
    [144, true],
  ])('at %s Hz, idle: %s', (hz, isIdle) => {
    it('a second plays a second', () => {
      expect(playOneSecond('a run', hz, isIdle, 1, 0)).toBeCloseTo(1_000, 1);
    });

    it.each<Mode>(['a run', 'a comparison', 'a follower'])('%s has the top speed that it has at 60 Hz', (mode) => {
      const ratio = playOneSecond(mode, hz, isIdle, 1_000, 0.5) / playOneSecond(mode, 60, false, 1_000, 0.5);
      expect(Math.abs(ratio - 1)).toBeLessThan(0.15);
    });
  });

  it('a skipped frame advances a paused seek, but not playback', () => {
    let clockMs = 0;
    const scenario = tokenScenario({ untilMs: 60_000 });
    const session = createSession({ world: tokenWorld, scenario, now: () => clockMs++ });
    const host = new FakeHost();
    host.isFrameDue = () => false;
    startFrameLoop(session, host);
    session.getState().play();
    host.frame(8);
    host.frame(8);
    expect(session.getState().viewMicros).toBe(0);
    session.getState().pause();
    session.getState().seek(50_000_000);
    const { frontierMicros } = session.history();
    host.frame(8);
    expect(session.history().frontierMicros).toBeGreaterThan(frontierMicros);
  });
});
