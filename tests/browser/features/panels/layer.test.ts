import { expect, test } from 'vitest';
import { getMarkBounds } from '#engine/scene/markBounds.ts';
import { contains } from '#engine/scene/parts/box.ts';
import type { Mark } from '#engine/scene/scene.ts';
import { createCanvasRenderer } from '#page/features/stage/drawing.ts';
import { createCachedLayer } from '#page/features/stage/layer.ts';
import { reconcileMarks } from '#page/features/stage/reconcileMarks.ts';
import { createRendererClient } from '#page/features/stage/rendererClient.ts';
import { createSceneController } from '#page/features/stage/sceneController.ts';
import { library } from '#worlds/registry/library.ts';
import { createTestSession } from '../../../page/features/session/testSession.tsx';
import { stages } from '../../../support/stages.ts';
import '@fontsource-variable/inter/index.css';
import '#page/ui/tokens.css';

const VIEWPORT = { size: { width: 700, height: 400 }, unit: 1, insets: { top: 0, bottom: 0 } };

/** Yields the marks of a scenario's shapes at `count` evenly spaced times. */
function* sampleMarks(preset: string, count: number): Generator<readonly Mark[]> {
  const session = createTestSession(preset);
  const show = createSceneController(session, stages[session.getState().world.id]!, VIEWPORT);
  for (let step = 1; step <= count; step++) {
    const { seek, untilMicros } = session.getState();
    seek(Math.round((untilMicros * step) / (count + 1)));
    while (session.getState().pendingSeekMicros !== undefined) session.getState().advance(16);
    show.renew();
    const { staticObjects, nodes } = show.picture();
    yield [...staticObjects, ...nodes].flatMap(({ marks }) => marks);
  }
}

test('no mark of any scenario is drawn outside its bounds', async () => {
  await document.fonts.load("650 14px 'Inter Variable'");
  const svg = document.body.appendChild(document.createElementNS('http://www.w3.org/2000/svg', 'svg'));
  svg.style.cssText = 'position: fixed; inset: 0; font-family: var(--font-sans)';
  for (const { preset } of library)
    for (const marks of sampleMarks(preset!, 1)) {
      const group = document.createElementNS('http://www.w3.org/2000/svg', 'g');
      svg.replaceChildren(group);
      reconcileMarks(group, marks);
      const outOfBounds = marks.flatMap((mark, i) => {
        const { x, y, width, height } = group.children[i]!.getBoundingClientRect();
        const [drawn, extent] = [{ x, y, width, height }, getMarkBounds(mark)];
        return width + height > 0 && !contains(extent!, drawn, 0.1) ? [{ drawn, extent }] : [];
      });
      expect(outOfBounds, preset).toEqual([]);
    }
  svg.remove();
});

/** Maps each CSS value to a distinct colour. */
const resolve = (css: string) =>
  css.startsWith('var(--font')
    ? 'sans-serif'
    : `hsl(${[...css].reduce((sum, letter) => sum * 7 + letter.charCodeAt(0), 0) % 360} 70% 50%)`;

function expectSamePixels(patched: Uint8ClampedArray, whole: Uint8ClampedArray): void {
  expect(whole.some((value) => value > 0)).toBe(true);
  // Antialiased edges differ slightly where only part of a shape is repainted.
  const isDifferent = (value: number, i: number) =>
    Math.abs(value * whole[i | 3]! - patched[i]! * patched[i | 3]!) > 128 * 255;
  expect(whole.filter(isDifferent).length).toBe(0);
}

test.for(['naive', 'dead-letters', 'one-slow-worker', 'paused-zombie-fenced', 'figure-8'])(
  '%s: repainting only the dirty regions matches a full repaint',
  (preset) => {
    const ratio = 1.25;
    const pixels = { width: 875, height: 500 };
    const cachedLayer = createCachedLayer(resolve);
    const read = (layer: typeof cachedLayer, marks: readonly Mark[]) =>
      layer.with(marks, pixels, ratio).canvas.getContext('2d')!.getImageData(0, 0, pixels.width, pixels.height).data;
    let last: readonly Mark[] = [];
    for (last of sampleMarks(preset, 40)) cachedLayer.with(last, pixels, ratio);
    expectSamePixels(read(cachedLayer, last), read(createCachedLayer(resolve), last));
  },
);

test.for(['sandbox-retries', 'sandbox-stream', 'paused-zombie-fenced', 'partition-3-2'])(
  '%s: messages and rings leave nothing behind on the stage’s canvas',
  (preset) => {
    const session = createTestSession(preset, {}, () => 0);
    const controller = createSceneController(session, stages[session.getState().world.id]!, VIEWPORT);
    function createCanvas() {
      const canvas = new OffscreenCanvas(1, 1);
      const client = createRendererClient({ send: createCanvasRenderer(canvas) }, resolve, () => 1.25);
      return {
        draw() {
          client.adopt(controller.picture());
          client.paintShapes('none');
          const { viewMicros } = session.getState();
          client.draw({ viewMicros, isStepped: false, isMoving: true, areNodesMoving: false });
        },
        read: () => canvas.getContext('2d')!.getImageData(0, 0, canvas.width, canvas.height).data,
      };
    }
    const patched = createCanvas();
    for (let frame = 1; frame <= 120; frame++) {
      const { stepMicros, speed } = session.getState();
      stepMicros(70_000 * speed);
      controller.renew();
      patched.draw();
      if (frame % 40 !== 0) continue;
      const whole = createCanvas();
      whole.draw();
      expectSamePixels(patched.read(), whole.read());
    }
  },
);
