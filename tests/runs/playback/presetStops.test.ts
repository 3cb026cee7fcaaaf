import { expect, test } from 'vitest';
import type { Stop } from '#engine/simulation/scenarios/types.ts';
import { createSession, type Session } from '#runs/playback/session.ts';
import { tokenScenario, tokenWorld } from '../../support/tokenWorld.ts';

const FRAME_MS = 100;
const PRESET_STOP: Stop = { when: { atMs: 200 }, why: 'Node 1 is about to pass it on.' };
const REMARK: Stop = { when: { atMs: 400 }, why: 'Look here.' };

function playToFirstStop(pausesAtPresetStops: boolean, stops = [PRESET_STOP]): Session {
  const preset = tokenScenario({ stops: [PRESET_STOP], speed: 1, untilMs: 1_000 });
  const session = createSession({
    world: tokenWorld,
    scenario: { ...preset, stops },
    getPreset: () => preset,
    now: () => 0,
  });
  session.setState({ pausesAtPresetStops });
  session.getState().play();
  playWhile(session, () => session.getState().stoppedBecause === undefined);
  return session;
}

/** Returns the wall time that has passed. */
function playWhile({ getState }: Session, condition = () => true): number {
  let wallMs = 0;
  for (; getState().playing && condition(); wallMs += FRAME_MS) getState().advance(FRAME_MS);
  return wallMs;
}

test('a preset’s stop pauses by default', () => {
  expect(playToFirstStop(true).getState()).toMatchObject({ playing: false, viewMicros: 200_000 });
});

test('as a caption, a stop holds its moment for the reading time, and the run then plays to its end', () => {
  const session = playToFirstStop(false);
  const heldMs = playWhile(session, () => session.getState().stoppedBecause === PRESET_STOP.why);
  // 30 characters at 15 a second, and 1.5 s to notice them.
  expect([heldMs, session.getState().viewMicros]).toEqual([3_500, 200_000]);
  playWhile(session);
  expect(session.getState().viewMicros).toBe(1_000_000);
});

test('an action ends the hold', () => {
  const { getState } = playToFirstStop(false);
  getState().perform({ do: 'crash', target: 'node-1' });
  getState().advance(FRAME_MS);
  expect(getState().viewMicros).toBeGreaterThanOrEqual(300_000);
});

test('an author’s remark beside the preset’s stop still pauses', () => {
  const session = playToFirstStop(false, [PRESET_STOP, REMARK]);
  playWhile(session);
  expect(session.getState()).toMatchObject({ viewMicros: 400_000, stoppedBecause: REMARK.why });
});
