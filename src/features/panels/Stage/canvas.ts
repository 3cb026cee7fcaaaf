import type { Box, Point } from '../../../scene/parts/box.ts';
import type { Gauge, Mark, MessageAppearance, Scene, SceneObject, Sprite } from '../../../scene/scene.ts';
import { type Change, changesFrom } from './changes.ts';
import type { Moving, Now } from './drawing.ts';
import { brokenMarksOf, colourOf, halfOf, marksOf } from './faces.ts';
import type { Motion } from './glides.ts';
import type { Resolve } from './paint.ts';
import type { Id } from './stamps.ts';
import type { Drawing } from './startDrawing.ts';

/** How many looks are kept that nothing on the stage uses. */
const LOOKS_MOST = 500;

const TONES = ['active', 'working', 'suspect', 'failed', 'delayed', 'duplicate', 'waiting'];

/** Asked for at the start. Later, each question would make the browser lay out the page in the middle of a frame. */
const PALETTE = [
  ...[
    'font-words',
    'font-numbers',
    'ground',
    'surface',
    'surface-sunk',
    'ink',
    'ink-soft',
    'line',
    'line-strong',
    'accent',
  ],
  ...TONES.flatMap((tone) => [`state-${tone}`, `state-${tone}-soft`, `state-${tone}-text`]),
].map((name) => `var(--${name})`);

/** What a scene has, each with its place in it; and the look of each traveller. */
type Told = { readonly places: ReadonlyMap<Sprite | Gauge, number>; readonly looks: readonly Id[] };
const NOTHING_TOLD: Told = { places: new Map(), looks: [] };

/** No number comes twice, because the drawing may still answer a canvas before this one. */
let lastTurn = 0;

/**
 * Tells who draws what is on its way, and only where an event changed it. `ratioHere`: pixels of the canvas for each of the
 * stage.
 */
export function createCanvas({ tell }: Pick<Drawing, 'tell'>, resolve: Resolve, ratioHere = () => devicePixelRatio) {
  const styles = new Set<string>();
  /** By the face, as text. */
  const looks = new Map<string, Id>();
  let ways = new WeakMap<readonly Point[], Id>();
  let nextId = 0;
  let ratio = 1;
  let picture: Scene | undefined;
  /** The scene as it was told last. */
  let told: Told = NOTHING_TOLD;
  /** The figures as they were told last, as long as the canvas has them. */
  let figures: { readonly turn: number; groups?: readonly Mark[] } | undefined;
  /** The message that somebody asked about. */
  let askedId: number | undefined;

  function tellStyle(css: string): void {
    if (css === 'none' || styles.has(css)) return;
    styles.add(css);
    tell({ is: 'style', css, value: resolve(css) });
  }

  function tellStyles(marks: readonly Change[]): void {
    for (const mark of marks) {
      if (typeof mark !== 'object') continue;
      const { attributes, marks: inner } = mark;
      if (attributes.fill !== undefined) tellStyle(String(attributes.fill));
      if (attributes.stroke !== undefined) tellStyle(String(attributes.stroke));
      if (inner !== undefined) tellStyles(inner);
    }
  }

  function lookOf(key: string, halfPx: number, draw: () => readonly Mark[]): Id {
    const known = looks.get(key);
    if (known !== undefined) return known;
    const id = nextId++;
    const marks = draw();
    looks.set(key, id);
    tellStyles(marks);
    tell({ is: 'look', id, look: { marks, halfPx, ratio } });
    return id;
  }

  function forget(ids: ReadonlySet<Id>): void {
    for (const [key, id] of looks) if (ids.has(id)) looks.delete(key);
    tell({ is: 'forgotten', ids: [...ids] });
  }

  function wayOf(points: readonly Point[]): Id {
    const known = ways.get(points);
    if (known !== undefined) return known;
    const id = nextId++;
    ways.set(points, id);
    tell({ is: 'way', id, points });
    return id;
  }

  function faceOf(face: MessageAppearance, isBroken: boolean, isSelected: boolean, unit: number): Id {
    return lookOf(`${JSON.stringify(face)} ${isBroken} ${isSelected}`, halfOf(face) * unit, () =>
      isBroken ? brokenMarksOf(face, unit) : marksOf(face, unit, isSelected),
    );
  }

  function movingOf(traveller: Sprite, unit: number): Moving {
    const { kind, startMicros, endMicros, goneMicros, breaksAt, asidePx, opacity, face, messageId } = traveller;
    const isLost = kind === 'lost';
    const isSelected = traveller.isSelected || (messageId !== undefined && messageId === askedId);
    const hasTail = isLost || (face.job === undefined && face.isCourtesy !== true);
    const tail = hasTail ? (isLost ? 'var(--state-failed)' : colourOf(face)) : undefined;
    if (tail !== undefined) tellStyle(tail);
    return {
      ...{ kind, startMicros, endMicros, goneMicros, breaksAt, asidePx, opacity },
      way: wayOf(traveller.points),
      look: faceOf(face, isLost, isSelected, unit),
      tail,
    };
  }

  function tellScene({ size, unit, travellers, nodes, flows }: Scene): void {
    if (ratio !== ratioHere()) forgetAll();
    ratio = ratioHere();
    if (styles.size === 0) for (const css of PALETTE) tellStyle(css);
    const gauges = nodes.flatMap((node) => node.gauges);
    const moving = travellers.map((one) => told.places.get(one) ?? movingOf(one, unit));
    const rings = gauges.map((one) => told.places.get(one) ?? one);
    for (const ring of rings) if (typeof ring === 'object') tellStyle(ring.colour);
    tell({ is: 'scene', scene: { size, unit, ratio, moving, rings, flows } });
    const places = new Map<Sprite | Gauge, number>();
    for (const list of [travellers, gauges])
      for (let place = 0; place < list.length; place++) places.set(list[place]!, place);
    told = { places, looks: moving.map((one) => (typeof one === 'number' ? told.looks[one]! : one.look)) };
    if (looks.size <= LOOKS_MOST + travellers.length) return;
    const shown = new Set(told.looks);
    forget(new Set([...looks.values()].filter((id) => !shown.has(id))));
  }

  function forgetAll(): void {
    told = NOTHING_TOLD;
    forget(new Set(looks.values()));
  }

  return {
    adopt(next: Scene): void {
      if (next.unit !== picture?.unit) forgetAll();
      picture = next;
      tellScene(next);
    },
    /** Sends the figures to the drawing. Returns the number with which the drawing confirms that it has painted them. */
    paintFigures(motion: Motion): number {
      figures ??= { turn: ++lastTurn };
      const { furniture, nodes } = picture!;
      const groups = [...furniture.map((one) => groupOf(one)), ...nodes.map((one) => groupOf(one, one.body))];
      const changes = changesFrom(figures.groups, groups);
      const isSame = groups.length === figures.groups?.length && changes.every((one) => typeof one !== 'object');
      figures.groups = groups;
      tellStyles(changes);
      if (!isSame) tell({ is: 'figures', turn: figures.turn, changes, motion });
      return figures.turn;
    },
    dropFigures(): void {
      figures = undefined;
      tell({ is: 'noFigures' });
    },
    /** Another run, or another world. */
    clear(): void {
      picture = undefined;
      told = NOTHING_TOLD;
      figures = undefined;
      tell({ is: 'cleared' });
    },
    /** After a change of theme or fonts, and for a drawing that knows nothing yet. */
    drawAnew(): void {
      styles.clear();
      ways = new WeakMap();
      figures = undefined;
      forgetAll();
      if (picture !== undefined) tellScene(picture);
    },
    ask(id: number | undefined): void {
      if (askedId === id) return;
      askedId = id;
      told = NOTHING_TOLD;
      if (picture !== undefined) tellScene(picture);
    },
    draw(now: Now): void {
      if (picture !== undefined) tell({ is: 'frame', now });
    },
  };
}

const groups = new WeakMap<readonly Mark[], Mark>();

/** A figure as one mark, which stays the same object as long as its marks do. A node may have the key of a piece of furniture. */
function groupOf({ key, marks }: SceneObject, body?: Box): Mark {
  const group = groups.get(marks) ?? { tag: 'g', key: body ? key : `of ${key}`, attributes: { ...body }, marks };
  groups.set(marks, group);
  return group;
}
