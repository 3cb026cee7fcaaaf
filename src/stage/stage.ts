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

/** What is followed: a node or a job. */
export type StageSelection =
  | { readonly kind: 'address'; readonly id: Address }
  | { readonly kind: 'item'; readonly id: number };

/** What a picture depends on beside the run: all of it handed in, none of it remembered. */
export type StageOptions = {
  readonly selection?: StageSelection | undefined;
  /** Simulated seconds per second of wall time while playing; absent while paused, when everything can be followed. */
  readonly speed?: number | undefined;
  /** `messageDropped` entries of late, oldest first. */
  readonly drops: readonly KernelEntry<'messageDropped'>[];
  readonly fold: StageMoment['fold'];
  readonly isCompared?: StageMoment['isCompared'];
  /** Where the followed job has been, oldest first. */
  readonly visited?: readonly Address[] | undefined;
};

/** All that a plan depends on: the same text, the same plan. Never what anybody does. */
export function planKey({ id }: StageWorld, view: WorldView, room: Room): string {
  return JSON.stringify([id, view.addresses(), sidesOf(view), view.parameters, room]);
}

/** Where everybody stands: good while size, cast, partition and parameters stay. */
export function planStage(world: StageWorld, view: WorldView, { fold, isCompared }: StageOptions, room: Room): Plan {
  const moment = { view, fold, isCompared };
  const bands = world.bands(moment, axisOf(room));
  const ground = world.ground?.(moment);
  const links = world.links(moment);
  const planOf = (some: readonly Band[], space = room, leastPx?: number): Plan =>
    plan(some, ground, links, sidesOf(view), space, leastPx);
  if (isCompared !== true) return planOf(bands);
  // Half a stage shows fewer things before smaller ones. On a phone it needs both, but its words stay as large as they are.
  const needed = bands.filter(({ goes }) => goes === undefined);
  for (const some of [bands, needed]) {
    const made = fitsIn(room, some, ground, links) ? planOf(some) : undefined;
    if (made !== undefined && !made.isCrowded && isWithin(made)) return made;
  }
  const smaller = SHARES.map((share) => ({ ...room, unit: room.unit * share }));
  const fitting = smaller.filter((one) => fitsIn(one, needed, ground, links));
  let best: Plan | undefined;
  for (const space of fitting.length > 0 ? fitting : smaller.slice(-1)) {
    const made = planOf(needed, space, LEAST_PX.y * room.unit);
    if (best === undefined || !made.isCrowded) best = made;
    if (!best.isCrowded) break;
  }
  return best!;
}

const SHARES = [0.86, 0.72, 0.6, 0.5];

const isWithin = ({ places, islands, size }: Plan): boolean =>
  [...places.values(), ...islands].every(
    ({ box }) => box.x > -1 && box.y > -1 && box.x + box.width < size.width + 1 && box.y + box.height < size.height + 1,
  );

/** All that is to be seen of a world at one instant. A node is the same object as long as its looks are. */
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
  const penOf = () => new Pen(made.unit, made.leastPx, followedJob, isPlain, made.memo.cards);
  const furniture: Furniture[] = [];
  const nodes: PictureNode[] = [];
  for (const { group, places } of made.groups) {
    const { isRecord = false } = group.figure;
    for (const place of places) {
      const looks = group.looksOf(place.address, moment);
      const draw = (pen: Pen): void => group.figure.draw(looks, place, pen);
      if (made.places.get(place.address) !== place || view.process(place.address) === undefined) {
        const key = group.members.join(' ');
        const box = group.figure.takes?.(looks, place.box, made.unit) ?? place.box;
        furniture.push(drawn(made, key, [looks, followedJob, isPlain], penOf, draw, { box, isRecord }));
        continue;
      }
      const { address, box, body, isRound } = place;
      const said = world.spoken(address, moment);
      const signs = signsOf(view.process(address)!);
      const drawNode = (pen: Pen): void => {
        draw(pen);
        drawSigns(signs, body, isRound, pen);
      };
      nodes.push(
        drawn(made, address, [looks, said, signs, followedJob, isPlain], penOf, drawNode, {
          address,
          box,
          body,
          isRound,
          isRecord,
          ...said,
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
    travellers: isPlain ? all.map(plain) : all,
    flows,
  };
}

const plain = ({ face, ...traveller }: Traveller): Traveller => ({
  ...traveller,
  face: face.job === undefined ? face : { ...face, job: { ...face.job, isPlain: true } },
});

/** Drawn anew only where it looks different from the last time. */
function drawn<More extends Pick<Furniture, 'box' | 'isRecord'>>(
  { memo }: Plan,
  key: string,
  looks: unknown,
  penOf: () => Pen,
  draw: (pen: Pen) => void,
  more: More,
): Furniture & More {
  const known = memo.drawn.get(key);
  if (known !== undefined && looksAlike(known.looks, looks)) return known.drawn as Furniture & More;
  const pen = penOf();
  draw(pen);
  const marks = keepMarks(known?.drawn.marks, pen.marks);
  const made = { ...more, key, marks, gauges: pen.gauges, cards: pen.cardPlaces };
  memo.drawn.set(key, { looks, drawn: made });
  return made;
}
