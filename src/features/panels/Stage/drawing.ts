import { formatNumber } from '../../../format/format.ts';
import { pointOnEdge } from '../../../scene/edges.ts';
import type { Point, Size } from '../../../scene/parts/box.ts';
import type { EdgeFlow, Gauge, Mark, Sprite } from '../../../scene/scene.ts';
import type { Micros } from '../../../simulation/kernel/types.ts';
import { type Change, changed } from './changes.ts';
import { createFlows, type ShownFlow } from './flows.ts';
import { shareOf } from './gauge.ts';
import { createGlides, type Motion } from './glides.ts';
import { createLayer } from './layer.ts';
import { type Stand, standOf } from './motion.ts';
import type { Resolve } from './paint.ts';
import { drawPulse, PULSE_MS, type Pulse } from './pulses.ts';
import { createStamps, type Id, type Look, type Stamp } from './stamps.ts';

/*
 * All that moves: rings, pulses, messages and flows, and while the run plays the figures, too. It is drawn each frame, beside the page's own
 * thread where the browser can do that. So it knows neither the run nor the page's style: what a colour of the page is, is told.
 */

/** Someone on the way, with the number of its look and of its way. */
export type Moving = Pick<
  Sprite,
  'kind' | 'startMicros' | 'endMicros' | 'goneMicros' | 'breaksAt' | 'asidePx' | 'opacity'
> & {
  readonly look: Id;
  readonly way: Id;
  /** The colour of what it leaves behind; absent where it leaves nothing. */
  readonly tail?: string | undefined;
};

/** What stays the same until the next event. */
export type Scene = {
  readonly size: Size;
  readonly unit: number;
  /** Pixels of the screen for each of the page. */
  readonly ratio: number;
  readonly moving: readonly Moving[];
  readonly rings: readonly Gauge[];
  readonly flows: readonly EdgeFlow[];
};

/** What changes with each frame. */
export type Now = {
  readonly viewMicros: Micros;
  readonly inSteps: boolean;
  /** Whether it moves: then it stands between pixels, else on them, so that it is sharp. */
  readonly isMoving: boolean;
  /** Whether nodes go to new places. */
  readonly areMoving: boolean;
};

/** A scene as it is told: what the scene before had, too, goes by its place there. */
export type ToldScene = Omit<Scene, 'moving' | 'rings'> & {
  readonly moving: readonly (Moving | number)[];
  readonly rings: readonly (Gauge | number)[];
};

export type ToDrawing =
  /** What a colour or a font of the page's style is at present. */
  | { readonly is: 'style'; readonly css: string; readonly value: string }
  | { readonly is: 'look'; readonly id: Id; readonly look: Look }
  | { readonly is: 'way'; readonly id: Id; readonly points: readonly Point[] }
  | { readonly is: 'newFonts' }
  /** These looks are needed no longer. */
  | { readonly is: 'forgotten'; readonly ids: readonly Id[] }
  | { readonly is: 'scene'; readonly scene: ToldScene }
  /** How the figures have changed. With a new `turn`, the drawing starts without any figures. */
  | { readonly is: 'figures'; readonly turn: number; readonly changes: readonly Change[]; readonly motion: Motion }
  /** From now on the elements have them. */
  | { readonly is: 'noFigures' }
  /** These pulses begin now. */
  | { readonly is: 'pulses'; readonly pulses: readonly Pulse[] }
  /** Ends all pulses, because no more frames will come for them. */
  | { readonly is: 'noPulses' }
  | { readonly is: 'frame'; readonly now: Now }
  /** Another run: nothing of what was drawn is there any more. */
  | { readonly is: 'cleared' };

export type FromDrawing =
  /** It has the fonts, so it can paint figures. */
  | { readonly is: 'ready' }
  /** The figures of this turn are on the canvas. */
  | { readonly is: 'painted'; readonly turn: number }
  /** The figures are off the canvas. */
  | { readonly is: 'dropped' };

type DrawingOptions = {
  /** The wall time in milliseconds, by which things glide and flow. */
  readonly clock?: () => number;
  readonly say?: (message: FromDrawing) => void;
};

type Figures = {
  readonly turn: number;
  readonly glides: ReturnType<typeof createGlides>;
  groups: readonly Mark[];
  isSaid: boolean;
};

type Pen = CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D;

/** More rates than that would be written over one another. */
const RATES_MOST = 10;
/** So much of its way is seen behind what was lost, as a share: more would run through words. */
const LOST_TAIL = 0.15;
const TAIL_STEPS = 12;

export function createDrawing(
  canvas: HTMLCanvasElement | OffscreenCanvas,
  { clock = () => performance.now(), say = () => {} }: DrawingOptions = {},
): (message: ToDrawing) => void {
  const pen = canvas.getContext('2d') as Pen | null;
  if (pen === null) return () => {};
  const styles = new Map<string, string>();
  const resolve = (css: string) => styles.get(css) ?? css;
  const stamps = createStamps(resolve);
  const ways = new Map<Id, readonly Point[]>();
  const flows = createFlows();
  const layer = createLayer(resolve);
  let figures: Figures | undefined;
  let outlines = new Map<string, Path2D>();
  let pulses: readonly (Pulse & { readonly startMs: number })[] = [];
  let scene: Scene | undefined;
  let last: Now | undefined;

  function draw(pen: Pen, { size, ratio, moving, rings, ...rest }: Scene, now: Now): void {
    const [wide, high] = [Math.round(size.width * ratio), Math.round(size.height * ratio)];
    if (canvas.width !== wide || canvas.height !== high) [canvas.width, canvas.height] = [wide, high];
    pen.setTransform(ratio, 0, 0, ratio, 0, 0);
    pen.clearRect(0, 0, wide / ratio, high / ratio);
    if (figures !== undefined) drawFigures(pen, figures, ratio);
    // While it stands still, each message can be followed.
    if (!now.isMoving) flows.clear();
    const passing = flows.look(rest.flows, clock());
    for (const flow of passing) drawFlow(pen, flow, passing.length <= RATES_MOST, rest.unit, resolve);
    // What belongs to those who go to a new place waits until everybody has arrived.
    if (now.areMoving || figures?.glides.areMoving(clock())) return;
    const nowMs = clock();
    pulses = pulses.filter(({ startMs }) => nowMs - startMs < PULSE_MS);
    for (const pulse of pulses) drawPulse(pen, pulse, nowMs - pulse.startMs, resolve);
    for (const ring of rings) drawRing(pen, ring, outlines.get(ring.d)!, now, resolve);
    for (const one of moving) drawMoving(pen, one, now, { ratio, unit: rest.unit });
    pen.globalAlpha = 1;
  }

  function drawFigures(pen: Pen, own: Figures, ratio: number): void {
    const { width, height } = canvas;
    pen.drawImage(layer.with(own.glides.at(clock()), { width, height }, ratio), 0, 0, width / ratio, height / ratio);
    if (!own.isSaid) say({ is: 'painted', turn: own.turn });
    own.isSaid = true;
  }

  function drawMoving(pen: Pen, one: Moving, now: Now, { ratio, unit }: Pick<Scene, 'ratio' | 'unit'>): void {
    const traveller = { ...one, points: ways.get(one.way)! };
    const stand = standOf(traveller, now.viewMicros, now.inSteps);
    if (stand === undefined || stand.opacity <= 0) return;
    if (one.tail !== undefined && (one.kind !== 'lost' || stand.share < 1))
      drawTail(pen, traveller, stand, unit, resolve);
    pen.globalAlpha = stand.opacity;
    setDown(pen, stamps.get(one.look)!, stand, now.isMoving ? undefined : ratio);
  }

  return (message) => {
    switch (message.is) {
      case 'style':
        styles.set(message.css, message.value);
        return;
      case 'look':
        stamps.set(message.id, message.look);
        return;
      case 'way':
        ways.set(message.id, message.points);
        return;
      case 'forgotten':
        stamps.forget(message.ids);
        return;
      case 'newFonts':
        stamps.redraw();
        layer.forget();
        say({ is: 'ready' });
        if (scene !== undefined && last !== undefined) draw(pen, scene, last);
        return;
      case 'scene': {
        const olds = outlines;
        const { moving, rings } = message.scene;
        scene = { ...message.scene, moving: whole(scene?.moving, moving), rings: whole(scene?.rings, rings) };
        outlines = new Map(scene.rings.map(({ d }) => [d, olds.get(d) ?? new Path2D(d)]));
        return;
      }
      case 'figures':
        if (figures?.turn !== message.turn) {
          figures = { turn: message.turn, glides: createGlides(), groups: [], isSaid: false };
          layer.forget();
        }
        figures.groups = changed(figures.groups, message.changes);
        figures.glides.set(figures.groups, message.motion, clock());
        return;
      case 'noFigures':
        figures = undefined;
        if (scene !== undefined && last !== undefined) draw(pen, scene, last);
        say({ is: 'dropped' });
        return;
      case 'pulses':
        pulses = [...pulses, ...message.pulses.map((pulse) => ({ ...pulse, startMs: clock() }))];
        return;
      case 'noPulses':
        pulses = [];
        return;
      case 'frame':
        last = message.now;
        if (scene !== undefined) draw(pen, scene, last);
        return;
      case 'cleared':
        scene = undefined;
        figures = undefined;
        pulses = [];
        flows.clear();
        pen.setTransform(1, 0, 0, 1, 0, 0);
        pen.clearRect(0, 0, canvas.width, canvas.height);
        return;
    }
  };
}

const whole = <One extends object>(before: readonly One[] | undefined, told: readonly (One | number)[]): One[] =>
  told.map((one) => (typeof one === 'number' ? before![one]! : one));

/** On whole pixels of the screen where their ratio is given. */
function setDown(pen: Pen, { image, sidePx }: Stamp, { x, y }: Point, ratio?: number): void {
  const sharp = (at: number) => (ratio === undefined ? at : Math.round(at * ratio) / ratio);
  pen.drawImage(image, sharp(x - sidePx / 2), sharp(y - sidePx / 2), sidePx, sidePx);
}

function drawRing(pen: Pen, ring: Gauge, path: Path2D, { viewMicros, inSteps }: Now, resolve: Resolve): void {
  const share = shareOf(ring, viewMicros, inSteps);
  if (share <= 0) return;
  pen.strokeStyle = resolve(ring.colour);
  pen.lineWidth = ring.widthPx;
  pen.setLineDash(share >= 1 ? [] : [share * ring.lengthPx, 2 * ring.lengthPx]);
  pen.stroke(path);
}

/** The way that a message has come tells who sent it. */
function drawTail(
  pen: Pen,
  { kind, points, tail }: Moving & Pick<Sprite, 'points'>,
  { share, opacity }: Stand,
  unit: number,
  resolve: Resolve,
): void {
  const isLost = kind === 'lost';
  pen.globalAlpha = opacity * (isLost ? 0.9 : 0.5);
  pen.strokeStyle = resolve(tail!);
  pen.lineWidth = 2.5 * unit;
  pen.setLineDash(isLost ? [2 * unit, 5 * unit] : []);
  pen.beginPath();
  const start = isLost ? Math.max(0, share - LOST_TAIL) : 0;
  for (let step = 0; step <= TAIL_STEPS; step++) {
    const { x, y } = pointOnEdge({ points }, start + ((share - start) * step) / TAIL_STEPS);
    pen.lineTo(x, y);
  }
  pen.stroke();
}

function drawFlow(
  pen: Pen,
  { d, load, perSecond, at }: ShownFlow,
  hasRates: boolean,
  unit: number,
  resolve: Resolve,
): void {
  pen.strokeStyle = resolve('var(--state-working)');
  pen.lineWidth = 5 * unit;
  pen.lineCap = 'round';
  pen.setLineDash([0.1, Math.max(7, 26 - 4 * load) * unit]);
  pen.stroke(new Path2D(d));
  pen.lineCap = 'butt';
  if (at === undefined || perSecond === undefined || !hasRates) return;
  pen.font = `600 ${14 * unit}px ${resolve('var(--font-words)')}`;
  pen.textAlign = 'center';
  pen.setLineDash([]);
  pen.lineWidth = 4 * unit;
  pen.strokeStyle = resolve('var(--surface)');
  pen.fillStyle = resolve('var(--state-working-text)');
  const rate = `${formatNumber(Number(perSecond.toPrecision(perSecond < 10 ? 1 : 2)))}/s`;
  pen.strokeText(rate, at.x, at.y);
  pen.fillText(rate, at.x, at.y);
}
