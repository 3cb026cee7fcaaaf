import { formatNumber } from '../../../format/format.ts';
import { pointOnEdge } from '../../../scene/edges.ts';
import type { Point, Size } from '../../../scene/parts/box.ts';
import type { EdgeFlow, Gauge, Mark, Mask, Sprite } from '../../../scene/scene.ts';
import type { Micros } from '../../../simulation/kernel/types.ts';
import { createFlowTracker, type SmoothedFlow } from './flows.ts';
import { getGaugeFraction } from './gauge.ts';
import { createCachedLayer } from './layer.ts';
import { applyMarkDeltas, type MarkDelta } from './markDeltas.ts';
import type { StyleResolver } from './paintMarks.ts';
import { drawPulse, PULSE_MS, type Pulse } from './pulses.ts';
import { type AnimationLevel, createShapeAnimator } from './shapeAnimator.ts';
import { getSpritePose, type SpritePose } from './spritePose.ts';
import { createStampCache, type ResourceId, type Stamp, type StampSource } from './stamps.ts';

/*
 * The canvas renderer. In every frame it draws gauges, pulses, messages and flows, and during playback also the shapes.
 * It runs in a worker where possible, so it has no access to the run or to the page's CSS: resolved colours and fonts
 * are sent to it.
 */

/** A sprite as sent to the renderer, with ids in place of its stamp and its path. */
export type EncodedSprite = Pick<
  Sprite,
  'kind' | 'startMicros' | 'endMicros' | 'removeAtMicros' | 'lostAtFraction' | 'offsetPx' | 'opacity'
> & {
  readonly stampId: ResourceId;
  readonly pathId: ResourceId;
  /** The colour of its trail; absent if it has none. */
  readonly tail?: string | undefined;
};

/** The part of the drawing that stays the same until the next event. */
export type CanvasScene = {
  readonly size: Size;
  /** The UI scale: 1 for ordinary text, more for a projector. */
  readonly unit: number;
  /** Device pixels per CSS pixel. */
  readonly ratio: number;
  /** The sprites, such as messages in flight. */
  readonly sprites: readonly EncodedSprite[];
  /** The gauges, drawn along their outlines. */
  readonly gauges: readonly Gauge[];
  readonly flows: readonly EdgeFlow[];
  readonly masks: readonly Mask[];
};

/** The part of the drawing that changes in every frame. */
export type FrameState = {
  readonly viewMicros: Micros;
  /** Reduced motion: sprites and gauges advance in discrete steps. */
  readonly isStepped: boolean;
  /** Moving sprites get subpixel positions. Paused ones snap to device pixels, to be sharp. */
  readonly isMoving: boolean;
  /** Whether nodes are animating to new positions. */
  readonly areNodesMoving: boolean;
};

/** Scene delta for the worker: unchanged sprites and gauges are sent as indexes into the previous scene. */
export type CanvasSceneDelta = Omit<CanvasScene, 'sprites' | 'gauges'> & {
  readonly sprites: readonly (EncodedSprite | number)[];
  readonly gauges: readonly (Gauge | number)[];
};

export type RendererCommand =
  /** The resolved value of a CSS colour or font. */
  | { readonly type: 'style'; readonly css: string; readonly value: string }
  | { readonly type: 'stamp'; readonly id: ResourceId; readonly source: StampSource }
  | { readonly type: 'path'; readonly id: ResourceId; readonly points: readonly Point[] }
  | { readonly type: 'fontsChanged' }
  /** Evicts these stamps. */
  | { readonly type: 'evictStamps'; readonly ids: readonly ResourceId[] }
  | { readonly type: 'scene'; readonly scene: CanvasSceneDelta }
  /** A delta of the shapes. With a new `generation`, the renderer starts without any shapes. */
  | {
      readonly type: 'shapes';
      readonly generation: number;
      readonly changes: readonly MarkDelta[];
      readonly motion: AnimationLevel;
    }
  /** The SVG shows the shapes from now on. */
  | { readonly type: 'clearShapes' }
  /** Starts these pulses. */
  | { readonly type: 'pulses'; readonly pulses: readonly Pulse[] }
  /** Ends all pulses, because no more frames will come for them. */
  | { readonly type: 'clearPulses' }
  /** `epoch` changes with the run and with the stage's size. */
  | { readonly type: 'frame'; readonly now: FrameState; readonly epoch: number }
  /** Clears everything, for another run. */
  | { readonly type: 'reset' };

export type RendererEvent =
  /** The fonts have loaded, so the renderer can paint shapes. */
  | { readonly type: 'ready' }
  /** The shapes of this generation are on the canvas. */
  | { readonly type: 'painted'; readonly generation: number }
  /** The canvas has the first frame of this epoch, and nothing older. */
  | { readonly type: 'redrawn'; readonly epoch: number };

type RendererOptions = {
  /** Wall-clock time in milliseconds, for transitions and flows. */
  readonly clock?: () => number;
  /** Receives the renderer's events. */
  readonly emit?: (message: RendererEvent) => void;
};

type ShapeState = {
  /** Identifies one handoff of the shapes from the SVG to the canvas. */
  readonly generation: number;
  readonly animator: ReturnType<typeof createShapeAnimator>;
  groups: readonly Mark[];
  /** Whether the `painted` event has been emitted for this generation. */
  isConfirmed: boolean;
};

type Context2D = CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D;

/** With more flows than this, their rate labels would overlap. */
const MAX_RATE_LABELS = 10;
/** The length of a lost message's trail, as a fraction of its path. A longer one would run through text. */
const LOST_TAIL_FRACTION = 0.15;
const TAIL_STEPS = 12;

export function createCanvasRenderer(
  canvas: HTMLCanvasElement | OffscreenCanvas,
  { clock = () => performance.now(), emit = () => {} }: RendererOptions = {},
): (message: RendererCommand) => void {
  const ctx = canvas.getContext('2d') as Context2D | null;
  if (ctx === null) return () => {};
  const styles = new Map<string, string>();
  const resolve = (css: string) => styles.get(css) ?? css;
  const stamps = createStampCache(resolve);
  const paths = new Map<ResourceId, readonly Point[]>();
  const flows = createFlowTracker();
  const layer = createCachedLayer(resolve);
  let shapes: ShapeState | undefined;
  let outlines = new Map<string, Path2D>();
  let pulses: readonly (Pulse & { readonly startMs: number })[] = [];
  let scene: CanvasScene | undefined;
  let lastFrame: FrameState | undefined;
  let drawnEpoch: number | undefined;

  function draw(ctx: Context2D, { size, ratio, sprites, gauges, ...rest }: CanvasScene, now: FrameState): void {
    const [widthPx, heightPx] = [Math.round(size.width * ratio), Math.round(size.height * ratio)];
    if (canvas.width !== widthPx || canvas.height !== heightPx) [canvas.width, canvas.height] = [widthPx, heightPx];
    ctx.setTransform(ratio, 0, 0, ratio, 0, 0);
    ctx.clearRect(0, 0, widthPx / ratio, heightPx / ratio);
    // While paused, the individual messages are drawn instead of flows.
    if (!now.isMoving) flows.clear();
    const activeFlows = flows.update(rest.flows, clock());
    for (const flow of activeFlows) drawFlow(ctx, flow, activeFlows.length <= MAX_RATE_LABELS, rest.unit, resolve);
    // Pulses, gauges and messages are hidden until all nodes have reached their new positions.
    const isSettled = !now.areNodesMoving && !shapes?.animator.areMoving(clock());
    if (isSettled) for (const item of sprites) drawSprite(ctx, item, now, { ratio, unit: rest.unit });
    ctx.globalAlpha = 1;
    if (sprites.length + activeFlows.length > 0) erase(ctx, rest.masks);
    // The messages come first so that they alone are erased. Everything else goes below them, from top to bottom.
    ctx.globalCompositeOperation = 'destination-over';
    if (isSettled) {
      for (const gauge of gauges.toReversed()) drawGauge(ctx, gauge, outlines.get(gauge.d)!, now, resolve);
      const nowMs = clock();
      pulses = pulses.filter(({ startMs }) => nowMs - startMs < PULSE_MS);
      for (const pulse of pulses) drawPulse(ctx, pulse, nowMs - pulse.startMs, resolve);
      ctx.globalAlpha = 1;
    }
    if (shapes !== undefined) drawShapes(ctx, shapes, ratio);
    ctx.globalCompositeOperation = 'source-over';
  }

  function drawShapes(ctx: Context2D, state: ShapeState, ratio: number): void {
    const { width, height } = canvas;
    ctx.drawImage(
      layer.with(state.animator.at(clock()), { width, height }, ratio),
      0,
      0,
      width / ratio,
      height / ratio,
    );
    if (!state.isConfirmed) emit({ type: 'painted', generation: state.generation });
    state.isConfirmed = true;
  }

  function drawSprite(
    ctx: Context2D,
    item: EncodedSprite,
    now: FrameState,
    { ratio, unit }: Pick<CanvasScene, 'ratio' | 'unit'>,
  ): void {
    const spriteWithPath = { ...item, points: paths.get(item.pathId)! };
    const pose = getSpritePose(spriteWithPath, now.viewMicros, now.isStepped);
    if (pose === undefined || pose.opacity <= 0) return;
    if (item.tail !== undefined && (item.kind !== 'lost' || pose.fraction < 1))
      drawTail(ctx, spriteWithPath, pose, unit, resolve);
    ctx.globalAlpha = pose.opacity;
    drawStamp(ctx, stamps.get(item.stampId)!, pose, now.isMoving ? undefined : ratio);
  }

  return (message) => {
    switch (message.type) {
      case 'style':
        styles.set(message.css, message.value);
        return;
      case 'stamp':
        stamps.set(message.id, message.source);
        return;
      case 'path':
        paths.set(message.id, message.points);
        return;
      case 'evictStamps':
        stamps.forget(message.ids);
        return;
      case 'fontsChanged':
        stamps.redraw();
        layer.forget();
        emit({ type: 'ready' });
        if (scene !== undefined && lastFrame !== undefined) draw(ctx, scene, lastFrame);
        return;
      case 'scene': {
        const oldOutlines = outlines;
        const { sprites, gauges } = message.scene;
        scene = {
          ...message.scene,
          sprites: resolveIndexes(scene?.sprites, sprites),
          gauges: resolveIndexes(scene?.gauges, gauges),
        };
        outlines = new Map(scene.gauges.map(({ d }) => [d, oldOutlines.get(d) ?? new Path2D(d)]));
        return;
      }
      case 'shapes':
        if (shapes?.generation !== message.generation) {
          shapes = { generation: message.generation, animator: createShapeAnimator(), groups: [], isConfirmed: false };
          layer.forget();
        }
        shapes.groups = applyMarkDeltas(shapes.groups, message.changes);
        shapes.animator.set(shapes.groups, message.motion, clock());
        return;
      case 'clearShapes':
        shapes = undefined;
        if (scene !== undefined && lastFrame !== undefined) draw(ctx, scene, lastFrame);
        return;
      case 'pulses':
        pulses = [...pulses, ...message.pulses.map((pulse) => ({ ...pulse, startMs: clock() }))];
        return;
      case 'clearPulses':
        pulses = [];
        return;
      case 'frame':
        lastFrame = message.now;
        if (scene === undefined) return;
        draw(ctx, scene, lastFrame);
        if (drawnEpoch !== message.epoch) emit({ type: 'redrawn', epoch: message.epoch });
        drawnEpoch = message.epoch;
        return;
      case 'reset':
        scene = undefined;
        shapes = undefined;
        pulses = [];
        flows.clear();
        ctx.setTransform(1, 0, 0, 1, 0, 0);
        ctx.clearRect(0, 0, canvas.width, canvas.height);
        return;
    }
  };
}

const resolveIndexes = <T extends object>(before: readonly T[] | undefined, delta: readonly (T | number)[]): T[] =>
  delta.map((item) => (typeof item === 'number' ? before![item]! : item));

function erase(ctx: Context2D, masks: readonly Mask[]): void {
  ctx.globalCompositeOperation = 'destination-out';
  ctx.fillStyle = 'black';
  for (const { x, y, width, height, radius } of masks) {
    ctx.beginPath();
    ctx.roundRect(x, y, width, height, radius);
    ctx.fill();
  }
}

/** Draws a stamp centred on a point. If `ratio` is given, snaps it to device pixels. */
function drawStamp(ctx: Context2D, { image, sidePx }: Stamp, { x, y }: Point, ratio?: number): void {
  const snap = (at: number) => (ratio === undefined ? at : Math.round(at * ratio) / ratio);
  ctx.drawImage(image, snap(x - sidePx / 2), snap(y - sidePx / 2), sidePx, sidePx);
}

function drawGauge(
  ctx: Context2D,
  gauge: Gauge,
  path: Path2D,
  { viewMicros, isStepped }: FrameState,
  resolve: StyleResolver,
): void {
  const fraction = getGaugeFraction(gauge, viewMicros, isStepped);
  if (fraction <= 0) return;
  ctx.strokeStyle = resolve(gauge.colour);
  ctx.lineWidth = gauge.widthPx;
  ctx.setLineDash(fraction >= 1 ? [] : [fraction * gauge.lengthPx, 2 * gauge.lengthPx]);
  ctx.stroke(path);
}

/** Draws the path that a message has travelled, which shows its sender. */
function drawTail(
  ctx: Context2D,
  { kind, points, tail }: EncodedSprite & Pick<Sprite, 'points'>,
  { fraction, opacity }: SpritePose,
  unit: number,
  resolve: StyleResolver,
): void {
  const isLost = kind === 'lost';
  ctx.globalAlpha = opacity * (isLost ? 0.9 : 0.5);
  ctx.strokeStyle = resolve(tail!);
  ctx.lineWidth = 2.5 * unit;
  ctx.setLineDash(isLost ? [2 * unit, 5 * unit] : []);
  ctx.beginPath();
  const start = isLost ? Math.max(0, fraction - LOST_TAIL_FRACTION) : 0;
  for (let step = 0; step <= TAIL_STEPS; step++) {
    const { x, y } = pointOnEdge({ points }, start + ((fraction - start) * step) / TAIL_STEPS);
    ctx.lineTo(x, y);
  }
  ctx.stroke();
}

function drawFlow(
  ctx: Context2D,
  { d, load, perSecond, at }: SmoothedFlow,
  hasRates: boolean,
  unit: number,
  resolve: StyleResolver,
): void {
  ctx.strokeStyle = resolve('var(--state-working)');
  ctx.lineWidth = 5 * unit;
  ctx.lineCap = 'round';
  ctx.setLineDash([0.1, Math.max(7, 26 - 4 * load) * unit]);
  ctx.stroke(new Path2D(d));
  ctx.lineCap = 'butt';
  if (at === undefined || perSecond === undefined || !hasRates) return;
  ctx.font = `600 ${14 * unit}px ${resolve('var(--font-sans)')}`;
  ctx.textAlign = 'center';
  ctx.setLineDash([]);
  ctx.lineWidth = 4 * unit;
  ctx.strokeStyle = resolve('var(--surface)');
  ctx.fillStyle = resolve('var(--state-working-text)');
  const rate = `${formatNumber(Number(perSecond.toPrecision(perSecond < 10 ? 1 : 2)))}/s`;
  ctx.strokeText(rate, at.x, at.y);
  ctx.fillText(rate, at.x, at.y);
}
