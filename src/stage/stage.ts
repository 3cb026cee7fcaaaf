import type { Address, KernelEntry, Micros, WorldView } from '../kernel/types.ts';
import { groundOf } from './ground.ts';
import { sidesOf } from './islands.ts';
import { keepMarks } from './keepMarks.ts';
import { looksAlike } from './parts/looksAlike.ts';
import { LEAST_PX, Pen } from './pen.ts';
import type { Furniture, Picture, PictureNode, Room, Traveller } from './picture.ts';
import { axisOf, fitsIn, type Plan, plan } from './plan.ts';
import { drawSigns, signsOf } from './signs.ts';
import type { Band, StageMoment, StageWorld } from './stageWorld.ts';
import { falling, lostTraffic, traffic } from './traffic.ts';

export type { Plan } from './plan.ts';
export type { StageWorld } from './stageWorld.ts';
export { pointAt } from './traffic.ts';

/** The selected node or job. */
export type StageSelection =
  | { readonly kind: 'address'; readonly id: Address }
  | { readonly kind: 'item'; readonly id: number };

/** A scene's inputs other than the run. Nothing is retained between calls. */
export type StageOptions = {
  readonly selection?: StageSelection | undefined;
  /** Simulated seconds per wall-clock second. Absent while paused, when all messages are drawn. */
  readonly speed?: number | undefined;
  /** Recent `messageDropped` entries, oldest first. */
  readonly drops: readonly KernelEntry<'messageDropped'>[];
  readonly fold: StageMoment['fold'];
  readonly isCompared?: StageMoment['isCompared'];
  /** The processes that the followed job has visited, oldest first. */
  readonly visited?: readonly Address[] | undefined;
};

/** A cache key of everything that a layout depends on. It excludes process state. */
export function planKey({ id }: StageWorld, view: WorldView, viewport: Room): string {
  return JSON.stringify([id, view.addresses(), sidesOf(view), view.parameters, viewport]);
}

/** Lays out a world. The result is valid until the viewport, cast, partition or parameters change. */
export function planStage(
  world: StageWorld,
  view: WorldView,
  { fold, isCompared }: StageOptions,
  viewport: Room,
): Plan {
  const moment = { view, fold, isCompared };
  const bands = world.bands(moment, axisOf(viewport));
  const ground = world.ground?.(moment);
  const links = world.links(moment);
  const layoutBands = (subset: readonly Band[], space = viewport, leastPx?: number): Plan =>
    plan(subset, ground, links, sidesOf(view), space, leastPx);
  if (isCompared !== true) return layoutBands(bands);
  // In a side-by-side comparison, drop optional bands before scaling down. A phone needs both, but its text keeps its
  // size.
  const needed = bands.filter(({ goes }) => goes === undefined);
  for (const subset of [bands, needed]) {
    const made = fitsIn(viewport, subset, ground, links) ? layoutBands(subset) : undefined;
    if (made !== undefined && !made.isCrowded && isInsideViewport(made)) return made;
  }
  const smaller = FALLBACK_SCALES.map((scale) => ({ ...viewport, unit: viewport.unit * scale }));
  const fitting = smaller.filter((one) => fitsIn(one, needed, ground, links));
  let best: Plan | undefined;
  for (const space of fitting.length > 0 ? fitting : smaller.slice(-1)) {
    const made = layoutBands(needed, space, LEAST_PX.y * viewport.unit);
    if (best === undefined || !made.isCrowded) best = made;
    if (!best.isCrowded) break;
  }
  return best!;
}

const FALLBACK_SCALES = [0.86, 0.72, 0.6, 0.5];

const isInsideViewport = ({ places, islands, size }: Plan): boolean =>
  [...places.values(), ...islands].every(
    ({ box }) => box.x > -1 && box.y > -1 && box.x + box.width < size.width + 1 && box.y + box.height < size.height + 1,
  );

/** Builds a world's scene at one instant. A node keeps its identity while its props are unchanged. */
export function pictureOf(
  world: StageWorld,
  made: Plan,
  view: WorldView,
  viewMicros: Micros,
  options: StageOptions,
): Picture {
  const moment = { view, fold: options.fold, isCompared: options.isCompared };
  const followedJob = options.selection?.kind === 'item' ? options.selection.id : undefined;
  const isPlain = world.hasPlainJobs?.(view) ?? false;
  const createPainter = () => new Pen(made.unit, made.leastPx, followedJob, isPlain, made.memo.cards);
  const furniture: Furniture[] = [];
  const nodes: PictureNode[] = [];
  for (const { group, places } of made.groups) {
    const { isRecord = false } = group.figure;
    for (const place of places) {
      const looks = group.looksOf(place.address, moment);
      const draw = (painter: Pen): void => group.figure.draw(looks, place, painter);
      if (made.places.get(place.address) !== place || view.process(place.address) === undefined) {
        const key = group.members.join(' ');
        const box = group.figure.takes?.(looks, place.box, made.unit) ?? place.box;
        furniture.push(drawCached(made, key, [looks, followedJob, isPlain], createPainter, draw, { box, isRecord }));
        continue;
      }
      const { address, box, body, isRound } = place;
      const description = world.spoken(address, moment);
      const badges = signsOf(view.process(address)!);
      const drawNode = (painter: Pen): void => {
        draw(painter);
        drawSigns(badges, body, isRound, painter);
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
  const { travellers, flows } = traffic(world, made, view, { speed: options.speed, followedJob });
  const all = [
    ...lostTraffic(world, made, view, viewMicros, options.drops, followedJob),
    ...travellers,
    ...falling(made, world.falls?.(moment) ?? [], furniture, followedJob),
  ];
  return {
    size: made.size,
    unit: made.unit,
    axis: made.axis,
    ground: groundOf(world, made, moment, options.visited ?? []),
    islands: made.islands.map(({ box }) => box),
    furniture,
    nodes,
    travellers: isPlain ? all.map(withPlainCard) : all,
    flows,
  };
}

const withPlainCard = ({ face, ...traveller }: Traveller): Traveller => ({
  ...traveller,
  face: face.job === undefined ? face : { ...face, job: { ...face.job, isPlain: true } },
});

/** Redraws an object only if its props differ from the cached ones. */
function drawCached<Extra extends Pick<Furniture, 'box' | 'isRecord'>>(
  { memo }: Plan,
  key: string,
  looks: unknown,
  createPainter: () => Pen,
  draw: (painter: Pen) => void,
  extra: Extra,
): Furniture & Extra {
  const cached = memo.drawn.get(key);
  if (cached !== undefined && looksAlike(cached.looks, looks)) return cached.drawn as Furniture & Extra;
  const painter = createPainter();
  draw(painter);
  const marks = keepMarks(cached?.drawn.marks, painter.marks);
  const made = { ...extra, key, marks, gauges: painter.gauges, cards: painter.cardPlaces };
  memo.drawn.set(key, { looks, drawn: made });
  return made;
}
