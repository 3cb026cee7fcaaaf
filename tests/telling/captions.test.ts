import { describe, expect, test } from 'vitest';
import { narrate } from '../../src/lab/narrate.ts';
import type { Scenario } from '../../src/scenarios/types.ts';
import { readingMs } from '../../src/telling/commentator.ts';
import { worldOf } from '../../src/worlds/index.ts';
import { catalogue, library } from '../../src/worlds/released.ts';

/** How much faster than the scenario opens. */
const SPEEDS = [1, 4, 20];
/** A caption stands on one line of a laptop. */
const LETTERS_MOST = 96;

const complete = (id: string): Scenario => catalogue.presets.find(({ preset }) => preset === id)!;
const told = (id: string, factor = 1, changes: Partial<Scenario> = {}) => {
  const scenario = { ...complete(id), ...changes };
  return narrate(scenario, worldOf(scenario.world)!, scenario.speed * factor);
};

describe.each(library.map(({ preset }) => [preset!] as const))('%s', (id) => {
  const known = new Map<number, ReturnType<typeof told>>();
  const toldAt = (factor: number) => {
    const captions = known.get(factor) ?? told(id, factor);
    known.set(factor, captions);
    return captions;
  };

  test.each(SPEEDS)('is told in sentences that can be read, one at a time, %i times as fast', (factor) => {
    const captions = toldAt(factor);
    expect(captions.length).toBeGreaterThan(0);
    expect(new Set(captions.map(({ text }) => text)).size).toBe(captions.length);
    for (const [place, { text, wallMs }] of captions.entries()) {
      expect(text).toMatch(/^“?[A-Z0-9].*[.?]$/);
      expect(text.length, text).toBeLessThanOrEqual(LETTERS_MOST);
      const next = captions[place + 1];
      if (next) expect(next.wallMs - wallMs, text).toBeGreaterThanOrEqual(Math.min(1_500, readingMs(text)));
    }
  });

  test('is told without a look ahead', () => {
    const { opensAtMs = 0, untilMs, script } = complete(id);
    const half = Math.round((opensAtMs + untilMs) / 2);
    const before = (all: ReturnType<typeof told>) => all.filter(({ atMs }) => atMs < half).map(({ text }) => text);
    const cut = told(id, 1, { untilMs: half, script: script.filter(({ atMs }) => atMs <= half) });
    expect(before(cut)).toEqual(before(toldAt(1)));
  });
});

test.each([
  [{ do: 'crash', target: 'worker-2' }, true],
  [{ do: 'crash', target: 'worker-1' }, false],
  [{ do: 'pause', target: 'worker-1' }, false],
  [{ do: 'cut', from: 'broker', to: 'worker-1' }, false],
])('after %j, it is said that worker 1 takes the first job: %s', (action, isSaid) => {
  const script = [{ atMs: 1_000, ...action }] as Scenario['script'];
  const texts = told('worker-dies', 1, { script }).map(({ text }) => text);
  expect(texts.includes('Job 1 arrives. Worker 1 takes it.')).toBe(isSaid);
});

test('a comparison tells what happens to both plainly, and the rest with the name of its side', () => {
  const texts = told('one-slow-worker').map(({ text }) => text);
  expect(texts).toContain('Worker 3 now needs 4 times as long.');
  expect(texts).toContain('Round robin: 4 jobs wait for worker 3.');
  // The decision that sets them apart, once after each action.
  const apart = texts.filter((text) =>
    /^Job \d+: round robin sends it to worker 3, least busy first to worker \d\.$/.test(text),
  );
  expect(apart).toHaveLength(1);
  expect(
    told('full-house')
      .map(({ text }) => text)
      .join(' '),
  ).not.toMatch(/sends it to worker \d, /);
});
