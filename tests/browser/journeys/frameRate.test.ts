import type { Page } from 'playwright';
import { restoreFrameRate } from '../../support/frameClock.ts';
import { expect, LAPTOP, PHONE, test } from '../../support/journey.ts';

/** Replaces the page's frames with those of a 120 Hz display that the test steps. */
const installDisplay = (page: Page) =>
  page.evaluateHandle(async () => {
    const callbacks = new Map<number, FrameRequestCallback>();
    let lastId = 1_000_000;
    let draws = 0;
    const post = Worker.prototype.postMessage;
    Worker.prototype.postMessage = function (message, options) {
      if (message.at?.(-1)?.type === 'frame') draws++;
      post.call(this, message, options as StructuredSerializeOptions);
    };
    const requestRealFrame = window.requestAnimationFrame;
    window.requestAnimationFrame = (callback) => {
      callbacks.set(++lastId, callback);
      return lastId;
    };
    window.cancelAnimationFrame = (id) => callbacks.delete(id);
    // In its last real frame, the loop requests the first of ours.
    do await new Promise(requestRealFrame);
    while (callbacks.size === 0);
    let nowMs = performance.now();
    performance.now = () => nowMs;
    return {
      /** Counts the frames in which the stage is drawn, during the second that begins after `waitMs`. */
      countDraws(waitMs: number): number {
        nowMs += waitMs;
        const drawnFrames = Array.from({ length: 124 }, () => {
          nowMs += 1_000 / 120;
          draws = 0;
          const due = [...callbacks.values()];
          callbacks.clear();
          for (const callback of due) callback(nowMs);
          return draws > 0;
        });
        // The first frame after a gap doesn't advance the run.
        return drawnFrames.slice(-120).filter(Boolean).length;
      },
    };
  });

test.for([
  ['a phone', 30, PHONE],
  ['a laptop with a touch screen', 60, { ...LAPTOP, hasTouch: true }],
] as const)(
  'at 120 Hz, %s draws %s frames a second untouched, and 60 after a touch',
  async ([, rate, device], { open }) => {
    const { page } = await open('#/play?s=sandbox-retries', device);
    await restoreFrameRate(page);
    await page.locator('[data-painted]').waitFor();
    const display = await installDisplay(page);
    expect(await display.evaluate(({ countDraws }) => countDraws(10_000))).toBe(rate);
    await page.touchscreen.tap(1, 1);
    expect(await display.evaluate(({ countDraws }) => countDraws(0))).toBe(60);
  },
);
