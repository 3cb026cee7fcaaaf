import { describe, expect, it } from 'vitest';
import { createFrameLimiter } from '#runs/playback/frameLimiter.ts';

const REFRESH_RATES = [59.94, 60, 75, 90, 120, 144, 165, 240];

function createDisplay({ hz = 60, isPhone = true, jitterMs = 0 } = {}) {
  const page = new EventTarget();
  let frame = 0;
  const now = () => (frame * 1_000) / hz + jitterMs * Math.sin(frame ** 2);
  const isDue = createFrameLimiter(page, isPhone, now);
  function nextFrame(): boolean {
    frame++;
    return isDue(now());
  }
  return {
    nextFrame,
    askAgain: () => isDue(now()),
    fire: (type: string, fields = {}) => page.dispatchEvent(Object.assign(new Event(type), fields)),
    /** Returns the frames drawn per second. */
    run: (seconds: number) => Math.round(Array.from({ length: hz * seconds }).filter(nextFrame).length / seconds),
  };
}

describe.each([0, 1.5])('with %s ms of jitter', (jitterMs) => {
  it.each(REFRESH_RATES)('a phone at %s Hz draws 60 frames a second, and 30 after ten seconds', (hz) => {
    const { run } = createDisplay({ hz, jitterMs });
    expect([run(10), run(10)]).toEqual([60, 30]);
  });

  it.each(REFRESH_RATES)('a laptop at %s Hz stays at 60', (hz) => {
    const { run } = createDisplay({ hz, jitterMs, isPhone: false });
    expect([run(10), run(10)]).toEqual([60, 60]);
  });

  it.each([30, 50, 59.94, 60])('a display of %s Hz skips no frame', (hz) => {
    const { nextFrame } = createDisplay({ hz, jitterMs, isPhone: false });
    expect(Array.from({ length: 5_000 }, nextFrame)).not.toContain(false);
  });

  it('a display of 120 Hz draws every other frame, in all of the page’s loops', () => {
    const { nextFrame, askAgain } = createDisplay({ hz: 120, jitterMs });
    for (let frame = 0; frame < 200; frame++) {
      const isEven = frame % 2 === 0;
      expect([nextFrame(), askAgain()]).toEqual([isEven, isEven]);
    }
  });
});

it.each(['pointerup', 'pointermove', 'touchmove', 'click', 'keydown', 'wheel', 'input'])(
  '%s gives an idle phone 60 frames a second for another ten seconds',
  (type) => {
    const { run, fire } = createDisplay();
    run(15);
    fire(type);
    expect([run(1), run(9), run(10)]).toEqual([60, 60, 30]);
  },
);

it.each(['pointerup', 'pointercancel'])('a resting finger counts as input until %s', (type) => {
  const { run, fire } = createDisplay();
  fire('pointerdown', { buttons: 1 });
  expect(run(30)).toBe(60);
  fire(type, { buttons: 0 });
  expect([run(10), run(10)]).toEqual([60, 30]);
});

it.each([
  ['click', true],
  ['pointerup', true],
  ['keydown', true],
  ['pointermove', false],
])('an early frame after %s is drawn: %s', (type, isDrawn) => {
  const { nextFrame, fire } = createDisplay({ hz: 144 });
  nextFrame();
  fire(type);
  expect(nextFrame()).toBe(isDrawn);
});

it.each([
  ['a stall', 5_000],
  ['a clock that went back', 0],
])('keeps the cap after %s', (_, atMs) => {
  const isDue = createFrameLimiter(new EventTarget(), false, () => 0);
  expect([1_000, atMs, atMs + 8, atMs + 16].map(isDue)).toEqual([true, true, false, true]);
});
