import { expect, test } from 'vitest';
import { moveClock, NO_CLOCK, startClock } from '#page/features/presenter/lessonClock.ts';

const waiting = moveClock(NO_CLOCK, '05-streams', 'log', 1_000);

test('the clock waits at the first step until the lesson goes on', () => {
  expect(moveClock(waiting, '05-streams', 'log', 2_000).startedAtMs).toBeUndefined();
  expect(moveClock(waiting, '05-streams', 'crash', 3_000)).toMatchObject({ startedAtMs: 3_000, stepSinceMs: 3_000 });
});

test('each step is timed anew, while the lesson’s time goes on', () => {
  const second = moveClock(startClock(waiting, 2_000), '05-streams', 'crash', 5_000);
  expect(startClock(second, 9_000)).toMatchObject({ step: 'crash', startedAtMs: 2_000, stepSinceMs: 5_000 });
});

test('another lesson starts from zero', () => {
  expect(moveClock(startClock(waiting, 2_000), '04-consensus', 'log', 5_000).startedAtMs).toBeUndefined();
});
