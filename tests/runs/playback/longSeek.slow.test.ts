import { describe, expect, it } from 'vitest';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { createComparison } from '#runs/playback/comparison.ts';
import { followPresenter } from '#runs/playback/followPresenter.ts';
import type { Playable } from '#runs/playback/frameLoop.ts';
import { createSession, type Session } from '#runs/playback/session.ts';
import type { SessionActions } from '#runs/playback/types.ts';
import { tokenScenario, tokenWorld } from '../../support/tokenWorld.ts';

const TARGET = 1_000_000;
const INJECT = { do: 'inject', hops: 2 };
const COMPARED = { compare: { first: { label: 'A' }, second: { label: 'B' } } };

/** Each reading of the clock costs `costMs`, so with 0 every seek arrives immediately. */
function open(viewMicros: number, change: Partial<Scenario> = {}, costMs = 2) {
  let clockMs = 0;
  const now = () => (clockMs += costMs);
  const scenario = tokenScenario({ untilMs: 5_000, script: [{ atMs: 10, ...INJECT }], ...change });
  const session = createSession({ world: tokenWorld, scenario, viewMicros, now, hash: true });
  const comparison = createComparison(session, { now });
  const { second } = comparison.getState();
  return { session, comparison, sides: second ? [session, second] : [session] };
}

function finishSeek(playable: Playable, beforeSlice = () => {}): void {
  while (playable.getState().pendingSeekMicros !== undefined) {
    beforeSlice();
    playable.getState().advance(0);
  }
}

function recordMoments(session: Session): readonly number[] {
  const moments: number[] = [];
  session.subscribe(({ viewMicros }) => moments.push(viewMicros));
  return moments;
}

describe.each([
  ['a run', {}],
  ['a comparison', COMPARED],
])('a long seek in %s', (_, change) => {
  it('publishes nothing before its target, and reports its progress separately', () => {
    const { session, comparison, sides } = open(TARGET, change);
    const moments = sides.map(recordMoments);
    const percents: number[] = [];
    finishSeek(comparison.playable, () => {
      percents.push(session.seekProgress.getState());
      for (const side of sides) expect(side.getState().frame.view.nowMicros).toBe(0);
    });
    expect(moments).toEqual(sides.map(() => [TARGET]));
    expect(percents).toEqual(percents.toSorted((a, b) => a - b));
    expect(new Set(percents).size).toBeGreaterThan(10);
  });

  it.each([0, 1])('takes a late follower straight to a presenter at speed %i, who has extended the run', (speed) => {
    const { session, comparison, sides } = open(0, { ...change, untilMs: 100 });
    let wallMs = 0;
    const follower = followPresenter(session, comparison, () => wallMs);
    const run = session.getEditableScenario();
    follower.update(
      { ...run, scenario: { ...run.scenario, untilMs: 5_000 } },
      { viewMicros: TARGET, atMs: 0, speed, speedSetting: 'auto' },
    );
    const moments = sides.map(recordMoments);
    wallMs = 200;
    finishSeek(follower.playable, () => (wallMs += 0.1));
    for (const published of moments) expect(published[0]).toBeGreaterThanOrEqual(TARGET);
  });
});

it('keeps the moment that a seek left in view, even if another seek replaces it', () => {
  const { session } = open(200_000);
  finishSeek(session);
  session.getState().seek(100_000);
  finishSeek(session);
  function readView() {
    const { viewMicros, frontierMicros, frame, frontier } = session.getState();
    const data = frame.view.addresses().map((address) => frame.view.process(address)!.data);
    return { viewMicros, frontierMicros, data, events: [frame.eventCount, frontier.eventCount] };
  }
  const before = readView();
  session.getState().seek(2 * TARGET);
  session.getState().seek(TARGET);
  finishSeek(session, () => expect(readView()).toEqual(before));
  expect(session.getState().viewMicros).toBe(TARGET);
});

it('moves the view with every step of a drag', () => {
  const { session } = open(0);
  session.getState().scrub(TARGET);
  for (const micros of [2 * TARGET, 3 * TARGET]) {
    const { viewMicros } = session.getState();
    session.getState().scrub(micros);
    expect(session.getState().viewMicros).toBeGreaterThan(viewMicros);
    expect(session.getState().pendingSeekMicros).toBe(micros);
  }
});

it.each<[string, (actions: SessionActions) => void]>([
  ['Play', ({ play }) => play()],
  ['Pause', ({ pause }) => pause()],
  ['an automatic pause', ({ autoPause }) => autoPause()],
  ['an action', ({ perform }) => perform(INJECT)],
  ['a step', ({ stepEvent }) => stepEvent(1)],
  ['a step back in time', ({ stepMicros }) => stepMicros(-1_000)],
  ['an edit of the script', ({ removeEntry }) => removeEntry(0)],
  ['opening the counterpart', ({ openCounterpart }) => openCounterpart(tokenScenario({ untilMs: 5_000, seed: 3 }))],
])('%s during a seek has the same effect as after it', (_, act) => {
  const [slow, fast] = [2, 0].map((costMs) => {
    const { session } = open(TARGET, {}, costMs);
    act(session.getState());
    finishSeek(session);
    const { viewMicros, playing, scenario } = session.getState();
    return { viewMicros, playing, scenario, hash: session.history().frontier.hash() };
  });
  expect(slow).toEqual(fast);
});
