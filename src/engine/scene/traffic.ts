import { clamp } from '#common/utils/math.ts';
import type { InFlight, KernelEntry, Message, Micros, WorldView } from '../simulation/kernel/types.ts';
import { getCutFraction, getDrawnLinks } from './cuts.ts';
import { findClearFraction, getEdge, getEdgeKey, getOccupiedBoxes, pointOnEdge } from './edges.ts';
import { getTextBox } from './faultMarks.ts';
import type { Edge, SceneLayout } from './layout.ts';
import { CARD } from './painter.ts';
import { type Box, centredBox, contains, distance, getCentre, overlap, type Point } from './parts/box.ts';
import { getItemHue } from './parts/hue.ts';
import { isDeepEqual } from './parts/isDeepEqual.ts';
import type { EdgeFlow, MessageAppearance, SceneObject, Sprite } from './scene.ts';
import { type Audience, FALL_MICROS, type Fall, type SceneDescription } from './sceneDescription.ts';

/** Messages other than cards travel this far to the right of their edge, which separates the two directions. */
const SIDE_OFFSET = 8;

/** Half the length of each message symbol. */
const HALF_LENGTH: { readonly [form in MessageAppearance['form']]: number } = {
  card: CARD.width / 2 + 3,
  capsule: 20,
  cylinder: 21,
  ballot: 13,
  diamond: 13,
  envelope: 16,
  dot: 8,
};

/** A message that crosses its edge in less wall-clock time is too fast for the eye. */
const MIN_VISIBLE_TRAVEL_MS = 90;
/** Minor messages fade out between these two travel times. */
const MINOR_HIDDEN_MS = 180;
const MINOR_OPAQUE_MS = 360;

/** `speed` is in simulated seconds per wall-clock second, and absent while paused. */
export type TrafficOptions = {
  readonly speed?: number | undefined;
  readonly followedJob?: number | undefined;
  readonly audience?: Audience;
};

/** Sprites for in-flight messages (minor ones first), and flows for edges whose messages are too fast to follow. */
export function getTraffic(
  world: SceneDescription,
  layout: SceneLayout,
  view: WorldView,
  { speed, followedJob, audience }: TrafficOptions,
): { readonly sprites: Sprite[]; readonly flows: EdgeFlow[] } {
  const sprites: Sprite[] = [];
  const counts = new Map<string, { readonly edge: Edge; count: number; latencyMicros: number }>();
  for (const flight of view.inFlight()) {
    const { from, to, message, sentMicros, dueMicros, id, copy } = flight;
    const appearance = fitToLayout(world.getMessageAppearance(message, from, view, audience), layout);
    if (appearance === undefined) continue;
    const opacity = getOpacity(flight, appearance.isMinor === true, speed);
    // Reuse an unchanged sprite, so that it is not sent to the renderer again.
    const cached = layout.cache.sprites.get(flight);
    const isSelected = concernsJob(followedJob, appearance, message);
    if (cached?.opacity === opacity && cached.isSelected === isSelected && isDeepEqual(cached.appearance, appearance)) {
      sprites.push(cached);
      continue;
    }
    const edge = getEdge(layout, from, to, appearance.via);
    if (edge === undefined) continue;
    if (opacity > 0) {
      const sprite: Sprite = {
        ...getSpriteBase(layout, edge, getEdgeKey(from, to, appearance.via), appearance, message, followedJob),
        key: `m${id}.${copy}`,
        kind: 'message',
        messageId: id,
        startMicros: sentMicros,
        endMicros: dueMicros,
        removeAtMicros: Number.MAX_SAFE_INTEGER,
        opacity,
      };
      layout.cache.sprites.set(flight, sprite);
      sprites.push(sprite);
    } else if (appearance.isMinor !== true) {
      const key = getEdgeKey(from, to, appearance.via);
      const flow = counts.get(key) ?? { edge, count: 0, latencyMicros: 0 };
      flow.count++;
      flow.latencyMicros += dueMicros - sentMicros;
      counts.set(key, flow);
    }
  }
  const flows = [...counts].map(([key, { edge, count, latencyMicros }]): EdgeFlow => {
    const { x, y } = pointOnEdge(edge, 0.5);
    const at =
      edge.lengthPx > MIN_LABELLED_EDGE_LENGTH * layout.unit ? { at: { x, y: y - 10 * layout.unit } } : undefined;
    return { key, d: edge.d, count, latencyMicros: latencyMicros / count, ...at };
  });
  return { sprites: [...sprites.filter(isMinorSprite), ...sprites.filter((sprite) => !isMinorSprite(sprite))], flows };
}

/** A tight layout has space only for dots. */
function fitToLayout(
  appearance: MessageAppearance | undefined,
  { isTight, hasShortLinks }: SceneLayout,
): MessageAppearance | undefined {
  if (appearance === undefined) return undefined;
  if (!isTight)
    return hasShortLinks && appearance.label && appearance.form !== 'cylinder'
      ? { ...appearance, form: 'capsule' }
      : appearance;
  const { job, label: _, ...rest } = appearance;
  return { ...rest, form: 'dot', hue: job === undefined ? rest.hue : getItemHue(job.id) };
}

/** The shortest edge with space for a rate label, in layout units. */
const MIN_LABELLED_EDGE_LENGTH = 130;

const isMinorSprite = ({ appearance }: Sprite): boolean => appearance.isMinor === true;

const concernsJob = (job: number | undefined, appearance: MessageAppearance, message: Message): boolean =>
  job !== undefined && job === (appearance.job?.id ?? message.itemId ?? message.jobId);

/** A message's opacity; 0 if it is too fast to follow and becomes part of a flow. Minor messages fade earlier. */
function getOpacity(
  { held, dueMicros, sentMicros }: InFlight,
  isMinorMessage: boolean,
  speed: number | undefined,
): number {
  if (speed === undefined || held) return 1;
  const wallMs = (dueMicros - sentMicros) / 1_000 / speed;
  if (wallMs < MIN_VISIBLE_TRAVEL_MS) return 0;
  if (!isMinorMessage) return 1;
  return clamp((wallMs - MINOR_HIDDEN_MS) / (MINOR_OPAQUE_MS - MINOR_HIDDEN_MS), 0, 1);
}

function getSpriteBase(
  layout: SceneLayout,
  edge: Edge,
  key: string,
  appearance: MessageAppearance,
  message: Message,
  followedJob: number | undefined,
) {
  return {
    appearance,
    points: getPathPoints(layout, edge, key, appearance),
    offsetPx: appearance.form === 'card' || layout.isTight ? 0 : SIDE_OFFSET * layout.unit,
    isSelected: concernsJob(followedJob, appearance, message),
    ...(appearance.job && { jobId: appearance.job.id }),
  };
}

const PATH_SEGMENTS = 24;

/** A message's path, inset by half its length at both ends so that it never overlaps a node. */
function getPathPoints(
  { cache, unit }: SceneLayout,
  edge: Edge,
  key: string,
  { form, job }: MessageAppearance,
): readonly Point[] {
  const width = job?.width ?? 1;
  const name = `${key} ${form} ${width}`;
  const cached = cache.points.get(name);
  if (cached !== undefined) return cached;
  const half = Math.min(0.5, (HALF_LENGTH[form] * width * unit) / edge.lengthPx);
  const points = Array.from({ length: PATH_SEGMENTS + 1 }, (_, i) =>
    pointOnEdge(edge, half + (1 - 2 * half) * (i / PATH_SEGMENTS)),
  );
  cache.points.set(name, points);
  return points;
}

/** The fraction of the edge at which a message is lost, by reason. */
const BREAK_FRACTIONS: { readonly [reason: string]: number } = { lost: 0.4, recipientDown: 0.96, noSuchRecipient: 0.9 };

/** How far before a cut a blocked message stops, clear of the open direction's arrow. */
const BEFORE_CUT = 34;
const CROSS_SIZE = 12;
/** Crosses that are closer together look like one. */
const MIN_CROSS_DISTANCE = 16;

/** The fraction of the edge at which to draw a loss. Negative if there is no space for a cross. */
function getBreakFraction(layout: SceneLayout, edge: Edge, cutFraction: number, reason: string): number {
  const aside = SIDE_OFFSET * layout.unit;
  if (reason === 'partitioned' || reason === 'cut') {
    const atCut = cutFraction - (BEFORE_CUT * layout.unit) / edge.lengthPx;
    const fraction = reason === 'cut' ? atCut : (fractionAtPartitionBorder(edge, layout) ?? 0.5);
    return findClearFraction(layout, edge, fraction, CROSS_SIZE, aside) === fraction ? fraction : -1;
  }
  return findClearFraction(layout, edge, BREAK_FRACTIONS[reason] ?? 0.5, CROSS_SIZE, aside) ?? -1;
}

/** A random loss has no lasting cause to draw, so its cross stays this many times longer. */
const LINGER_FACTOR = 10;
const MAX_LINGERING = 14;
/** Many crosses linger at a time, so they keep further apart. */
const MIN_LINGERING_DISTANCE = 30;

/** The part of a link on which crosses linger. Multiples of the golden ratio spread evenly over it. */
const SCATTER = { from: 0.2, length: 0.6, step: 0.618 } as const;

/** A cross's place depends only on its own id, so it never moves. */
const getScatteredFraction = (id: number): number => SCATTER.from + SCATTER.length * ((id * SCATTER.step) % 1);

/**
 * Sprites for recently lost messages. Of several without a job that were lost at one spot, only the latest is shown.
 */
export function getLostSprites(
  world: SceneDescription,
  layout: SceneLayout,
  view: WorldView,
  viewMicros: Micros,
  drops: readonly KernelEntry<'messageDropped'>[],
  followedJob: number | undefined,
  nodes: readonly SceneObject[],
  keepsCrosses: boolean,
): Sprite[] {
  // Keep crosses away from a cut's bars, which they would be confused with.
  const rules = view.rules();
  const shown = getDrawnLinks(layout, rules).flatMap(({ edge, cut }) => (cut ? [pointOnEdge(edge, cut.fraction)] : []));
  let taken: readonly Box[] | undefined;

  function createSprite(
    drop: KernelEntry<'messageDropped'>,
    lingers: boolean,
    removeAtMicros: Micros,
  ): Sprite | undefined {
    const { id, address, atMicros, data } = drop;
    const { from, message, reason } = data;
    if (getEdge(layout, from, address) === undefined) return undefined;
    const whole = fitToLayout(world.getMessageAppearance(message, from, view), layout);
    // A torn card that stays would say that the job is lost, although it will be sent again.
    const appearance: MessageAppearance | undefined = lingers && whole ? { form: 'dot', via: whole.via } : whole;
    const edge = getEdge(layout, from, address, appearance?.via);
    if (edge === undefined || appearance === undefined) return undefined;
    const lostAtFraction = lingers
      ? (findClearFraction(layout, edge, getScatteredFraction(id), CROSS_SIZE) ?? -1)
      : getBreakFraction(layout, edge, getCutFraction(layout, rules, from, address), reason);
    if (appearance.job === undefined && lostAtFraction < 0) return undefined;
    return {
      ...getSpriteBase(layout, edge, getEdgeKey(from, address, appearance.via), appearance, message, followedJob),
      ...(lingers && { offsetPx: 0, isSelected: false }),
      key: `x${id}`,
      kind: 'lost',
      startMicros: atMicros,
      endMicros: atMicros,
      lostAtFraction: Math.max(0, lostAtFraction),
      removeAtMicros,
      opacity: 1,
    };
  }

  return drops.toReversed().flatMap((drop): Sprite[] => {
    const { atMicros, data } = drop;
    const lingers = keepsCrosses && (data.reason === 'lost' || data.reason === 'byHand');
    if (lingers && shown.length >= MAX_LINGERING) return [];
    const removeAtMicros = atMicros + world.lostMessageVisibleMicros * (lingers ? LINGER_FACTOR : 1);
    if (atMicros > viewMicros || removeAtMicros <= viewMicros) return [];
    const cache = lingers ? layout.cache.sprites : undefined;
    const broken = cache?.get(drop) ?? createSprite(drop, lingers, removeAtMicros);
    if (broken === undefined) return [];
    cache?.set(drop, broken);
    const at = getSpritePosition(broken, viewMicros)!;
    const cross = centredBox(at, CROSS_SIZE * layout.unit, CROSS_SIZE * layout.unit);
    taken ??= [
      ...[...layout.placements.values()].flatMap(getOccupiedBoxes),
      ...layout.partitionGroups.flatMap(({ labelBox }) => labelBox ?? []),
      // A fault's tag may lie outside its node.
      ...nodes.flatMap(({ marks }) => marks.filter(({ tag }) => tag === 'text').map(getTextBox)),
    ];
    const minDistance = (lingers ? MIN_LINGERING_DISTANCE : MIN_CROSS_DISTANCE) * layout.unit;
    const isAlone =
      shown.every((other) => distance(at, other) > minDistance) && !taken.some((box) => overlap(box, cross, 3));
    if (broken.appearance.job === undefined && !isAlone) return [];
    shown.push(at);
    return [broken];
  });
}

/** Sprites for cards falling to the floor. They stay where they land until the floor shape draws them. */
export function getFallingSprites(
  layout: SceneLayout,
  falls: readonly Fall[],
  staticObjects: readonly SceneObject[],
  followedJob: number | undefined,
): Sprite[] {
  return falls.flatMap(({ jobId, from, atMicros }): Sprite[] => {
    const start = layout.placements.get(from);
    const end = staticObjects.flatMap(({ cards }) => cards).find((card) => card.jobId === jobId);
    if (start === undefined || end === undefined) return [];
    // It starts clear of the process's labels, because a verdict may stop the run at this very moment.
    const { x, y, width, height } = start.body;
    const clear =
      layout.axis === 'x'
        ? { x: x - (CARD.width / 2) * layout.unit, y: y + height }
        : { x: x + width / 2, y: y + height + (CARD.height / 2) * layout.unit };
    return [
      {
        key: `f${jobId}`,
        kind: 'lost',
        jobId,
        appearance: { form: 'card', job: { id: jobId } },
        points: [clear, getCentre(end.box)],
        startMicros: atMicros,
        endMicros: atMicros + FALL_MICROS,
        lostAtFraction: 1,
        removeAtMicros: Number.MAX_SAFE_INTEGER,
        offsetPx: 0,
        opacity: 1,
        isSelected: jobId === followedJob,
      },
    ];
  });
}

/** The fraction of an edge just past where it first leaves or enters a partition group. */
function fractionAtPartitionBorder(edge: Edge, { partitionGroups }: SceneLayout): number | undefined {
  const isIn = ({ x, y }: Point, box: Box): boolean => contains(box, { x, y, width: 0, height: 0 });
  const partitionGroupAt = (point: Point): number => partitionGroups.findIndex(({ box }) => isIn(point, box));
  const startGroup = partitionGroupAt(edge.points[0]!);
  const out = edge.points.findIndex((point) => partitionGroupAt(point) !== startGroup);
  return out < 0 ? undefined : (out + 1.5) / (edge.points.length - 1);
}

/** A sprite's position at a given time, interpolated linearly along its path. */
export function getSpritePosition(sprite: Sprite, micros: Micros): Point | undefined {
  const { startMicros, endMicros, lostAtFraction = 1, removeAtMicros, offsetPx } = sprite;
  if (micros > removeAtMicros) return undefined;
  const fraction = endMicros === startMicros ? 1 : (micros - startMicros) / (endMicros - startMicros);
  return pointOnEdge(sprite, Math.min(fraction, lostAtFraction), offsetPx);
}
