import { expect, test } from 'vitest';
import { getClipStartMicros, getLeadInStartMicros, renderClipFrames } from '#page/features/share/clip/frames.ts';
import { createSession } from '#runs/playback/session.ts';
import { catalogue } from '#worlds/registry/library.ts';

const scenario = catalogue.presets.find(({ preset }) => preset === 'kill-the-leader-scripted')!;
const world = catalogue.worlds.find(({ id }) => id === scenario.world)!;
const REMARK = { when: { atMs: 800 }, why: 'Nobody has noticed it yet, have they?' };

/** The simulated time of each frame of a clip, in milliseconds, at speed 0.1 and 10 frames per second. */
function getFrameTimes(startMs: number): readonly number[] {
  const session = createSession({
    world,
    scenario: { ...scenario, stops: [REMARK] },
    viewMicros: startMs * 1000,
    now: () => 0,
  });
  session.getState().setSpeed(0.1);
  const shown: number[] = [];
  const draw = () => shown.push(session.getState().viewMicros / 1000);
  const renderer = { session, advance: session.getState().advance, draw };
  for (const share of renderClipFrames(renderer, 10)) expect(share).toBeLessThanOrEqual(1);
  return shown;
}

test('a clip plays for ten seconds, and pauses at a remark long enough to read it', () => {
  const shown = getFrameTimes(100);
  expect(shown[0]).toBe(110);
  expect(shown.at(-1)).toBeCloseTo(1_100, -1);
  const still = shown.filter((ms) => ms === 800).length;
  expect(still).toBeGreaterThan(30);
  // Apart from the remark and the final hold, each frame shows a different time.
  expect(new Set(shown).size).toBe(100);
});

test('a clip that starts at a remark shows it first', () => {
  expect(getFrameTimes(800).slice(0, 30)).toEqual(Array(30).fill(800));
});

test('near the end of the run, a clip starts early enough to have its full length', () => {
  const run = { scenario, untilMicros: 20_000_000, speed: 1, isPlayground: false };
  expect(getClipStartMicros({ ...run, viewMicros: 3_000_000 })).toBe(3_000_000);
  expect(getClipStartMicros({ ...run, viewMicros: 20_000_000 })).toBe(10_000_000);
  expect(getClipStartMicros({ ...run, viewMicros: 1_500_000, untilMicros: 2_000_000 })).toBe(
    (scenario.opensAtMs ?? 0) * 1000,
  );
});

test.each([true, false])('a fast clip starts at the moment in view (playground: %s)', (isPlayground) => {
  const run = { scenario, viewMicros: 24_000_000, untilMicros: 60_000_000, speed: 10, isPlayground };
  expect(getClipStartMicros(run)).toBe(24_000_000);
});

test('a playground’s fast clip plays on beyond the end that its run had', () => {
  const preset = catalogue.presets.find(({ preset }) => preset === 'sandbox-retries')!;
  const session = createSession({
    world: catalogue.worlds.find(({ id }) => id === preset.world)!,
    scenario: preset,
    viewMicros: 24_000_000,
    now: () => 0,
  });
  session.getState().setSpeed(10);
  Array.from(renderClipFrames({ session, advance: (ms) => session.getState().advance(ms), draw: () => {} }, 10));
  expect(session.getState().viewMicros).toBe(124_000_000);
});

test.each([44_000_000, 4_250_000])('a story’s clip leads up to its end at %i µs, and no further', (endMicros) => {
  const preset = catalogue.presets.find(({ preset }) => preset === 'sandbox-retries')!;
  const session = createSession({
    world: catalogue.worlds.find(({ id }) => id === preset.world)!,
    scenario: { ...preset, opensAtMs: 0 },
    viewMicros: getLeadInStartMicros({ scenario: { ...preset, opensAtMs: 0 }, speed: 1 }, endMicros),
    now: () => 0,
  });
  expect(session.getState().viewMicros).toBe(Math.max(0, endMicros - 10_000_000));
  session.getState().setSpeed(1);
  const advance = (ms: number) => session.getState().advance(ms);
  Array.from(renderClipFrames({ session, endMicros, advance, draw: () => {} }, 10));
  expect(session.getState().viewMicros).toBe(endMicros);
});
