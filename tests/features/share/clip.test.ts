import { expect, test } from 'vitest';
import { framesOf, startOf } from '../../../src/features/share/clip/frames.ts';
import { createSession } from '../../../src/playback/session.ts';
import { catalogue } from '../../../src/worlds/released.ts';

const scenario = catalogue.presets.find(({ preset }) => preset === 'kill-the-leader-scripted')!;
const world = catalogue.worlds.find(({ id }) => id === scenario.world)!;
const REMARK = { when: { atMs: 800 }, why: 'Nobody has noticed it yet, have they?' };

/** The moments that a clip shows, in milliseconds, at a tenth of the run's speed and ten frames a second. */
function momentsFrom(startMs: number): readonly number[] {
  const session = createSession({
    world,
    scenario: { ...scenario, stops: [REMARK] },
    viewMicros: startMs * 1000,
    now: () => 0,
  });
  session.getState().setSpeed(0.1);
  const shown: number[] = [];
  const draw = () => shown.push(session.getState().viewMicros / 1000);
  const film = { session, advance: session.getState().advance, draw };
  for (const share of framesOf(film, 10)) expect(share).toBeLessThanOrEqual(1);
  return shown;
}

test('a clip plays for ten seconds, and stands still at a remark until it is read', () => {
  const shown = momentsFrom(100);
  expect(shown[0]).toBe(110);
  expect(shown.at(-1)).toBeCloseTo(1_100, -1);
  const still = shown.filter((ms) => ms === 800).length;
  expect(still).toBeGreaterThan(30);
  // Besides the remark and the last picture, each frame shows another moment.
  expect(new Set(shown).size).toBe(100);
});

test('a clip that begins at a remark says it first', () => {
  expect(momentsFrom(800).slice(0, 30)).toEqual(Array(30).fill(800));
});

test('near the end of the run, a clip begins early enough to be whole', () => {
  const run = { scenario, untilMicros: 20_000_000, speed: 1 };
  expect(startOf({ ...run, viewMicros: 3_000_000 })).toBe(3_000_000);
  expect(startOf({ ...run, viewMicros: 20_000_000 })).toBe(10_000_000);
  expect(startOf({ ...run, viewMicros: 1_500_000, untilMicros: 2_000_000 })).toBe((scenario.opensAtMs ?? 0) * 1000);
});
