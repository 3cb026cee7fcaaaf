import type { Address, KernelEntry, Micros, WorldView } from '../simulation/kernel/types.ts';
import { drawBackground } from './background.ts';
import { drawFaultBadges, getFaultBadges } from './faultBadges.ts';
import { getPartitionSides } from './islands.ts';
import { computeLayout, fitsHorizontally, getMainAxis, type SceneLayout } from './layout.ts';
import { MIN_FONT_PX, Painter } from './painter.ts';
import { isDeepEqual } from './parts/isDeepEqual.ts';
import { reuseMarks } from './reuseMarks.ts';
import type { Scene, SceneNode, SceneObject, Sprite, Viewport } from './scene.ts';
import type { LayoutBand, SceneContext, SceneDescription } from './sceneDescription.ts';
import { getFallingSprites, getLostSprites, getTraffic } from './traffic.ts';

export type { SceneLayout } from './layout.ts';
export type { SceneDescription } from './sceneDescription.ts';
export { getSpritePosition } from './traffic.ts';

/** The selected node or job. */
export type SceneSelection =
  | { readonly kind: 'address'; readonly id: Address }
  | { readonly kind: 'item'; readonly id: number };

/** A scene's inputs other than the run. Nothing is retained between calls. */
export type SceneOptions = {
  readonly selection?: SceneSelection | undefined;
  /** Simulated seconds per wall-clock second. Absent while paused, when all messages are drawn. */
  readonly speed?: number | undefined;
  /** Recent `messageDropped` entries, oldest first. */
  readonly drops: readonly KernelEntry<'messageDropped'>[];
  readonly fold: SceneContext['fold'];
  readonly isCompared?: SceneContext['isCompared'];
  /** The processes that the followed job has visited, oldest first. */
  readonly visited?: readonly Address[] | undefined;
};

/** A cache key of everything that a layout depends on. It excludes process state. */
export function getLayoutKey({ id }: SceneDescription, view: WorldView, viewport: Viewport): string {
  return JSON.stringify([id, view.addresses(), getPartitionSides(view), view.parameters, viewport]);
}

/** Lays out a world. The result is valid until the viewport, cast, partition or parameters change. */
export function layoutScene(
  world: SceneDescription,
  view: WorldView,
  { fold, isCompared }: SceneOptions,
  viewport: Viewport,
): SceneLayout {
  const moment = { view, fold, isCompared };
  const bands = world.bands(moment, getMainAxis(viewport));
  const ground = world.ground?.(moment);
  const links = world.links(moment);
  const layoutBands = (subset: readonly LayoutBand[], space = viewport, leastPx?: number): SceneLayout =>
    computeLayout(subset, ground, links, getPartitionSides(view), space, leastPx);
  if (isCompared !== true) return layoutBands(bands);
  // In a side-by-side comparison, drop optional bands before scaling down. A phone needs both, but its text keeps its
  // size.
  const needed = bands.filter(({ dropOrder: goes }) => goes === undefined);
  for (const subset of [bands, needed]) {
    const made = fitsHorizontally(viewport, subset, ground, links) ? layoutBands(subset) : undefined;
    if (made !== undefined && !made.isCrowded && isInsideViewport(made)) return made;
  }
  const smaller = FALLBACK_SCALES.map((scale) => ({ ...viewport, unit: viewport.unit * scale }));
  const fitting = smaller.filter((one) => fitsHorizontally(one, needed, ground, links));
  let best: SceneLayout | undefined;
  for (const space of fitting.length > 0 ? fitting : smaller.slice(-1)) {
    const made = layoutBands(needed, space, MIN_FONT_PX.y * viewport.unit);
    if (best === undefined || !made.isCrowded) best = made;
    if (!best.isCrowded) break;
  }
  return best!;
}

const FALLBACK_SCALES = [0.86, 0.72, 0.6, 0.5];

const isInsideViewport = ({ placements: places, islands, size }: SceneLayout): boolean =>
  [...places.values(), ...islands].every(
    ({ box }) => box.x > -1 && box.y > -1 && box.x + box.width < size.width + 1 && box.y + box.height < size.height + 1,
  );

/** Builds a world's scene at one instant. A node keeps its identity while its props are unchanged. */
export function buildScene(
  world: SceneDescription,
  made: SceneLayout,
  view: WorldView,
  viewMicros: Micros,
  options: SceneOptions,
): Scene {
  const moment = { view, fold: options.fold, isCompared: options.isCompared };
  const followedJob = options.selection?.kind === 'item' ? options.selection.id : undefined;
  const isPlain = world.hasPlainJobs?.(view) ?? false;
  const createPainter = () => new Painter(made.unit, made.minFontPx, followedJob, isPlain, made.cache.cards);
  const furniture: SceneObject[] = [];
  const nodes: SceneNode[] = [];
  for (const { group, placements: places } of made.groups) {
    const { isRecord = false } = group.shape;
    for (const place of places) {
      const looks = group.getProps(place.address, moment);
      const draw = (painter: Painter): void => group.shape.draw(looks, place, painter);
      if (made.placements.get(place.address) !== place || view.process(place.address) === undefined) {
        const key = group.members.join(' ');
        const box = group.shape.getOccupiedBox?.(looks, place.box, made.unit) ?? place.box;
        furniture.push(drawCached(made, key, [looks, followedJob, isPlain], createPainter, draw, { box, isRecord }));
        continue;
      }
      const { address, box, body, isRound } = place;
      const description = world.describeNode(address, moment);
      const badges = getFaultBadges(view.process(address)!);
      const drawNode = (painter: Painter): void => {
        draw(painter);
        drawFaultBadges(badges, body, isRound, painter);
      };
      nodes.push(
        drawCached(made, address, [looks, description, badges, followedJob, isPlain], createPainter, drawNode, {
          address,
          box,
          body,
          isRound,
          isRecord,
          ...description,
        }),
      );
    }
  }
  const { travellers, flows } = getTraffic(world, made, view, { speed: options.speed, followedJob });
  const all = [
    ...getLostSprites(world, made, view, viewMicros, options.drops, followedJob),
    ...travellers,
    ...getFallingSprites(made, world.falls?.(moment) ?? [], furniture, followedJob),
  ];
  return {
    size: made.size,
    unit: made.unit,
    axis: made.axis,
    ground: drawBackground(world, made, moment, options.visited ?? []),
    islands: made.islands.map(({ box }) => box),
    furniture,
    nodes,
    travellers: isPlain ? all.map(withPlainCard) : all,
    flows,
  };
}

const withPlainCard = ({ face, ...traveller }: Sprite): Sprite => ({
  ...traveller,
  face: face.job === undefined ? face : { ...face, job: { ...face.job, isPlain: true } },
});

/** Redraws an object only if its props differ from the cached ones. */
function drawCached<Extra extends Pick<SceneObject, 'box' | 'isRecord'>>(
  { cache: memo }: SceneLayout,
  key: string,
  looks: unknown,
  createPainter: () => Painter,
  draw: (painter: Painter) => void,
  extra: Extra,
): SceneObject & Extra {
  const cached = memo.drawn.get(key);
  if (cached !== undefined && isDeepEqual(cached.looks, looks)) return cached.drawn as SceneObject & Extra;
  const painter = createPainter();
  draw(painter);
  const marks = reuseMarks(cached?.drawn.marks, painter.marks);
  const made = { ...extra, key, marks, gauges: painter.gauges, cards: painter.cardPlaces };
  memo.drawn.set(key, { looks, drawn: made });
  return made;
}
