import { waitFor } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import type { Gauge, Mark } from '#engine/scene/scene.ts';
import type { EncodedSprite, RendererCommand } from '#page/features/stage/drawing.ts';
import { applyMarkDeltas } from '#page/features/stage/markDeltas.ts';
import { createRendererClient } from '#page/features/stage/rendererClient.ts';
import { createSceneController } from '#page/features/stage/sceneController.ts';
import { startRenderer } from '#page/features/stage/startRenderer.ts';
import { stage } from '#worlds/work-queue/picture/stage.ts';
import { createTestSession } from '../session/testSession.tsx';

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

const VIEWPORT = { size: { width: 1_310, height: 546 }, unit: 1, insets: { top: 52, bottom: 48 } };
const NOW = { viewMicros: 0, isStepped: false, isMoving: true, areNodesMoving: false };

/** Creates a canvas for "naive" that records its messages. `take` removes and returns those of one kind. */
function createRecordingCanvas() {
  const session = createTestSession('naive');
  const show = createSceneController(session, stage, VIEWPORT);
  let messages: RendererCommand[] = [];
  const canvas = createRendererClient({ send: (message) => messages.push(message) }, (css) => `resolved ${css}`);
  return {
    canvas,
    show,
    at(ms: number) {
      session.getState().seek(ms * 1_000);
      show.renew();
      canvas.adopt(show.picture());
    },
    take<Kind extends RendererCommand['type']>(type: Kind) {
      const matching = messages.filter(
        (message): message is Extract<RendererCommand, { type: Kind }> => message.type === type,
      );
      messages = messages.filter((message) => message.type !== type);
      return matching;
    },
  };
}

it('sends each sprite image, path and colour once, before the scene that needs it', () => {
  const { at, take, canvas, show } = createRecordingCanvas();
  const [stampIds, paths, styles] = [new Set<number>(), new Set<number>(), new Set<string>()];
  let sentSprites: readonly EncodedSprite[] = [];
  let sentGauges: readonly Gauge[] = [];
  let reusedCount = 0;
  for (let ms = 0; ms < 10_000; ms += 50) {
    at(ms);
    for (const { id } of take('stamp')) expect(stampIds.has(id) || !stampIds.add(id)).toBe(false);
    for (const { id } of take('path')) expect(paths.has(id) || !paths.add(id)).toBe(false);
    for (const { css, value } of take('style')) {
      expect(styles.has(css)).toBe(false);
      expect(value).toBe(`resolved ${css}`);
      styles.add(css);
    }
    const [{ scene }] = take('scene') as [Extract<RendererCommand, { type: 'scene' }>];
    reusedCount += scene.sprites.filter((one) => typeof one === 'number').length;
    sentSprites = scene.sprites.map((one) => (typeof one === 'number' ? sentSprites[one]! : one));
    sentGauges = scene.gauges.map((one) => (typeof one === 'number' ? sentGauges[one]! : one));
    const { sprites: travellers, nodes } = show.picture();
    expect(sentSprites.map(({ endMicros }) => endMicros)).toEqual(travellers.map(({ endMicros }) => endMicros));
    expect(sentGauges).toEqual(nodes.flatMap(({ gauges }) => gauges));
    for (const { stampId } of sentSprites) expect(stampIds).toContain(stampId);
    for (const { pathId } of sentSprites) expect(paths).toContain(pathId);
    for (const { colour } of sentGauges) expect(styles).toContain(colour);
  }
  expect(stampIds.size).toBeGreaterThan(10);
  expect(reusedCount).toBeGreaterThan(10);
  canvas.resendAll();
  expect(
    take('evictStamps')
      .flatMap(({ ids }) => ids)
      .sort(),
  ).toEqual([...stampIds].sort());
  expect(take('style').length).toBeGreaterThan(5);
  // The renderer may have been replaced, so the paths are sent again.
  const sentPathIds = take('path').map(({ id }) => id);
  const needed = take('scene')[0]!.scene.sprites.map((one) => (one as EncodedSprite).pathId);
  expect(needed.length).toBeGreaterThan(0);
  expect(sentPathIds).toEqual(expect.arrayContaining(needed));
});

it('sends only the shapes that changed, and nothing if none did', () => {
  const { at, take, canvas, show } = createRecordingCanvas();
  let groups: readonly Mark[] = [];
  let [deltaLength, fullLength] = [0, 0];
  for (let ms = 0; ms < 10_000; ms += 50) {
    at(ms);
    canvas.paintShapes('all');
    for (const { changes } of take('shapes')) {
      groups = applyMarkDeltas(groups, structuredClone(changes));
      deltaLength += JSON.stringify(changes).length;
      fullLength += JSON.stringify(groups).length;
    }
    const { staticObjects, nodes } = show.picture();
    expect(groups.map(({ marks }) => marks)).toEqual([...staticObjects, ...nodes].map(({ marks }) => marks));
    canvas.paintShapes('all');
    expect(take('shapes')).toEqual([]);
  }
  expect(deltaLength).toBeLessThan(fullLength / 4);
});

it('falls back to the main thread if the worker fails to start, and asks for a full resend', async () => {
  const posted: unknown[] = [];
  const workers: EventTarget[] = [];
  class FailingWorker extends EventTarget {
    isOver = false;
    constructor() {
      super();
      workers.push(this);
    }
    postMessage(message: unknown) {
      posted.push(message);
    }
    terminate() {
      this.isOver = true;
    }
  }
  vi.stubGlobal('Worker', FailingWorker);
  const offscreen = {};
  Object.assign(HTMLCanvasElement.prototype, { transferControlToOffscreen: () => offscreen });
  const getContext = vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockReturnValue(null);
  const host = document.createElement('div');
  const onAnew = vi.fn();
  const drawing = startRenderer(host, onAnew, () => {});
  const first = host.firstElementChild;
  const cleared = { type: 'evictStamps', ids: [1] } as const;
  drawing.send(cleared);
  expect(posted).toEqual([offscreen]);
  drawing.send({ type: 'frame', epoch: 1, now: NOW });
  expect(posted).toEqual([offscreen, [cleared, { type: 'frame', epoch: 1, now: NOW }]]);

  workers[0]!.dispatchEvent(new Event('error'));
  expect(workers[0]).toHaveProperty('isOver', true);
  await waitFor(() => expect(onAnew).toHaveBeenCalledOnce());
  expect(getContext).toHaveBeenCalledOnce();
  drawing.send({ type: 'frame', epoch: 1, now: NOW });
  expect(posted).toHaveLength(2);
  expect(host.children).toHaveLength(1);
  expect(host.firstElementChild).not.toBe(first);
  drawing.end();
  expect(host.children).toHaveLength(0);
  delete (HTMLCanvasElement.prototype as Partial<HTMLCanvasElement>).transferControlToOffscreen;
});
