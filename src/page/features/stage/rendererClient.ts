import {
  createLostMessageMarks,
  createMessageMarks,
  getSpriteColour,
  getSpriteRadius,
} from '#engine/scene/messageMarks.ts';
import type { Box, Point } from '#engine/scene/parts/box.ts';
import type { Gauge, Mark, MessageAppearance, Scene, SceneObject, Sprite } from '#engine/scene/scene.ts';
import type { EncodedSprite, FrameState } from './drawing.ts';
import { diffMarks, type MarkDelta } from './markDeltas.ts';
import type { StyleResolver } from './paintMarks.ts';
import type { AnimationLevel } from './shapeAnimator.ts';
import type { ResourceId } from './stamps.ts';
import type { RendererHandle } from './startRenderer.ts';

/** How many unused stamps stay cached. */
const MAX_UNUSED_STAMPS = 500;

const TONES = ['active', 'working', 'suspect', 'failed', 'delayed', 'duplicate', 'waiting', 'neutral'];

/** CSS variables resolved up front. Resolving one later would force a layout in the middle of a frame. */
const PALETTE = [
  ...[
    'font-sans',
    'font-mono',
    'background',
    'surface',
    'surface-sunken',
    'text',
    'text-muted',
    'line',
    'line-strong',
    'accent',
    'highlight',
    'highlight-line',
    'highlight-wide-line',
  ],
  ...TONES.flatMap((tone) => [`state-${tone}`, `state-${tone}-soft`, `state-${tone}-text`]),
].map((name) => `var(--${name})`);

/** The index of each sprite and gauge in the scene last sent, and each sprite's stamp id. */
type SentScene = { readonly indexes: ReadonlyMap<Sprite | Gauge, number>; readonly stampIds: readonly ResourceId[] };
const NOTHING_SENT: SentScene = { indexes: new Map(), stampIds: [] };

/** Global, so that a generation or epoch is never reused: the renderer may still be answering a previous client. */
let lastGeneration = 0;
let lastEpoch = 0;

/**
 * The page's side of the renderer protocol. It sends only what changed since the previous scene. `getPixelRatio`
 * returns the canvas pixels per stage pixel.
 */
export function createRendererClient(
  { send }: Pick<RendererHandle, 'send'>,
  resolve: StyleResolver,
  getPixelRatio = () => devicePixelRatio,
) {
  const styles = new Set<string>();
  /** Stamp ids, keyed by the serialised appearance. */
  const stampIds = new Map<string, ResourceId>();
  let pathIds = new WeakMap<readonly Point[], ResourceId>();
  let nextId = 0;
  let ratio = 1;
  let epoch = ++lastEpoch;
  let currentScene: Scene | undefined;
  let lastSent: SentScene = NOTHING_SENT;
  /** The shapes last sent; undefined while the canvas does not draw them. */
  let sentShapes: { readonly generation: number; groups?: readonly Mark[] } | undefined;
  /** The message that the open "Why?" question is about. */
  let queriedId: number | undefined;

  function sendStyle(css: string): void {
    if (css === 'none' || styles.has(css)) return;
    styles.add(css);
    send({ type: 'style', css, value: resolve(css) });
  }

  function sendStyles(marks: readonly MarkDelta[]): void {
    for (const mark of marks) {
      if (typeof mark !== 'object') continue;
      const { attributes, marks: inner } = mark;
      if (attributes.fill !== undefined) sendStyle(String(attributes.fill));
      if (attributes.stroke !== undefined) sendStyle(String(attributes.stroke));
      if (inner !== undefined) sendStyles(inner);
    }
  }

  function getStampId(key: string, halfPx: number, draw: () => readonly Mark[]): ResourceId {
    const cached = stampIds.get(key);
    if (cached !== undefined) return cached;
    const id = nextId++;
    const marks = draw();
    stampIds.set(key, id);
    sendStyles(marks);
    send({ type: 'stamp', id, source: { marks, halfPx, ratio } });
    return id;
  }

  function evictStamps(ids: ReadonlySet<ResourceId>): void {
    for (const [key, id] of stampIds) if (ids.has(id)) stampIds.delete(key);
    send({ type: 'evictStamps', ids: [...ids] });
  }

  function getPathId(points: readonly Point[]): ResourceId {
    const cached = pathIds.get(points);
    if (cached !== undefined) return cached;
    const id = nextId++;
    pathIds.set(points, id);
    send({ type: 'path', id, points });
    return id;
  }

  function getMessageStampId(
    appearance: MessageAppearance,
    isBroken: boolean,
    isSelected: boolean,
    unit: number,
  ): ResourceId {
    return getStampId(
      `${JSON.stringify(appearance)} ${isBroken} ${isSelected}`,
      getSpriteRadius(appearance) * unit,
      () => (isBroken ? createLostMessageMarks(appearance, unit) : createMessageMarks(appearance, unit, isSelected)),
    );
  }

  function encodeSprite(sprite: Sprite, unit: number): EncodedSprite {
    const { kind, startMicros, endMicros, removeAtMicros, lostAtFraction, offsetPx, opacity, appearance, messageId } =
      sprite;
    const isLost = kind === 'lost';
    const isSelected = sprite.isSelected || (messageId !== undefined && messageId === queriedId);
    const hasTail = isLost || (appearance.job === undefined && !appearance.isMinor && !appearance.isSmall);
    const tail = hasTail ? (isLost ? 'var(--state-failed)' : getSpriteColour(appearance)) : undefined;
    if (tail !== undefined) sendStyle(tail);
    return {
      kind,
      startMicros,
      endMicros,
      removeAtMicros,
      lostAtFraction,
      offsetPx,
      opacity,
      pathId: getPathId(sprite.points),
      stampId: getMessageStampId(appearance, isLost, isSelected, unit),
      tail,
    };
  }

  function sendScene({ size, unit, sprites, nodes, flows, masks }: Scene): void {
    if (ratio !== getPixelRatio()) evictAllStamps();
    ratio = getPixelRatio();
    if (styles.size === 0) for (const css of PALETTE) sendStyle(css);
    const gauges = nodes.flatMap((node) => node.gauges);
    const spriteDelta = sprites.map((item) => lastSent.indexes.get(item) ?? encodeSprite(item, unit));
    const gaugeDelta = gauges.map((item) => lastSent.indexes.get(item) ?? item);
    for (const gauge of gaugeDelta) {
      if (typeof gauge !== 'object') continue;
      sendStyle(gauge.colour);
      sendStyle(gauge.lateColour ?? 'none');
    }
    send({ type: 'scene', scene: { size, unit, ratio, sprites: spriteDelta, gauges: gaugeDelta, flows, masks } });
    const indexes = new Map<Sprite | Gauge, number>();
    for (const list of [sprites, gauges])
      for (let index = 0; index < list.length; index++) indexes.set(list[index]!, index);
    lastSent = {
      indexes,
      stampIds: spriteDelta.map((item) => (typeof item === 'number' ? lastSent.stampIds[item]! : item.stampId)),
    };
    if (stampIds.size <= MAX_UNUSED_STAMPS + sprites.length) return;
    const shown = new Set(lastSent.stampIds);
    evictStamps(new Set([...stampIds.values()].filter((id) => !shown.has(id))));
  }

  function evictAllStamps(): void {
    lastSent = NOTHING_SENT;
    evictStamps(new Set(stampIds.values()));
  }

  return {
    getEpoch: () => epoch,
    adopt(next: Scene): void {
      if (next.unit !== currentScene?.unit) evictAllStamps();
      currentScene = next;
      sendScene(next);
    },
    /**
     * Sends the shapes to the renderer. Returns the generation number with which the renderer confirms that it has painted
     * them.
     */
    paintShapes(motion: AnimationLevel): number {
      sentShapes ??= { generation: ++lastGeneration };
      const { staticObjects, nodes } = currentScene!;
      const groups = [
        ...staticObjects.map((item) => toGroupMark(item)),
        ...nodes.map((item) => toGroupMark(item, item.body)),
      ];
      const changes = diffMarks(sentShapes.groups, groups);
      const isSame = groups.length === sentShapes.groups?.length && changes.every((item) => typeof item !== 'object');
      sentShapes.groups = groups;
      sendStyles(changes);
      if (!isSame) send({ type: 'shapes', generation: sentShapes.generation, changes, motion });
      return sentShapes.generation;
    },
    clearShapes(): void {
      sentShapes = undefined;
      send({ type: 'clearShapes' });
    },
    /** Resets the canvas for another run or world. */
    clear(): void {
      epoch = ++lastEpoch;
      currentScene = undefined;
      lastSent = NOTHING_SENT;
      sentShapes = undefined;
      send({ type: 'reset' });
    },
    /** Resends everything: after a change of theme or fonts, or to a new renderer. */
    resendAll(): void {
      styles.clear();
      pathIds = new WeakMap();
      sentShapes = undefined;
      evictAllStamps();
      if (currentScene !== undefined) sendScene(currentScene);
    },
    ask(id: number | undefined): void {
      if (queriedId === id) return;
      queriedId = id;
      lastSent = NOTHING_SENT;
      if (currentScene !== undefined) sendScene(currentScene);
    },
    draw(now: FrameState): void {
      if (currentScene !== undefined) send({ type: 'frame', now, epoch });
    },
  };
}

const groups = new WeakMap<readonly Mark[], Mark>();

/**
 * Wraps a shape's marks in one group, memoised by the marks. Furniture keys get a prefix, because a node may have the
 * same key.
 */
function toGroupMark({ key, marks }: SceneObject, body?: Box): Mark {
  const group = groups.get(marks) ?? { tag: 'g', key: body ? key : `of ${key}`, attributes: { ...body }, marks };
  groups.set(marks, group);
  return group;
}
