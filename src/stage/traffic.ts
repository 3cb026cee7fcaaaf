import type { Address, InFlight, KernelEntry, Message, Micros, WorldView } from '../kernel/types.ts';
import { around, type Box, centreOf, contains, distance, overlap, type Point } from './parts/box.ts';
import { looksAlike } from './parts/looksAlike.ts';
import { CARD } from './pen.ts';
import type { Face, Flow, Furniture, Traveller } from './picture.ts';
import type { Plan, Way } from './plan.ts';
import { FALL_MICROS, type Fall, type StageWorld } from './stageWorld.ts';
import { clearShare, cutShare, standOn, takenBy, wayBetween } from './ways.ts';

/** How far to the right of its way a message without a card travels, so that both directions have their side. */
const ASIDE = 8;

/** How much of a message lies before its middle. */
const HALF: { readonly [form in Face['form']]: number } = {
  card: CARD.width / 2 + 3,
  capsule: 20,
  ballot: 13,
  diamond: 13,
  dot: 8,
};

/** A message that crosses its way in less wall time than this can't be followed with the eye. */
const FOLLOW_LEAST_MS = 90;
/** Courtesies fade between these two. */
const COURTESY_GONE_MS = 180;
const COURTESY_FULL_MS = 360;

/** What all on its way needs to be drawn; `speed` in simulated seconds per second, absent while paused. */
export type TrafficOptions = { readonly speed?: number | undefined; readonly followedJob?: number | undefined };

/** Everything on its way, what is only polite first; and the ways on which there is too much to follow. */
export function traffic(
  world: StageWorld,
  plan: Plan,
  view: WorldView,
  { speed, followedJob }: TrafficOptions,
): { readonly travellers: Traveller[]; readonly flows: Flow[] } {
  const travellers: Traveller[] = [];
  const counts = new Map<string, { readonly way: Way; count: number; latencyMicros: number }>();
  for (const flight of view.inFlight()) {
    const { from, to, message, sentMicros, dueMicros, id, copy } = flight;
    const face = world.faceOf(message, from, view);
    if (face === undefined) continue;
    const opacity = opacityOf(flight, face.isCourtesy === true, speed);
    // One that looks as before is the same object as before: nobody is told of it again.
    const known = plan.memo.travellers.get(flight);
    const isSelected = isAbout(followedJob, face, message);
    if (known?.opacity === opacity && known.isSelected === isSelected && looksAlike(known.face, face)) {
      travellers.push(known);
      continue;
    }
    const way = wayBetween(plan, from, to);
    if (way === undefined) continue;
    if (opacity > 0) {
      const traveller: Traveller = {
        ...lookOf(plan, way, `${from}>${to}`, face, message, followedJob),
        key: `m${id}.${copy}`,
        kind: 'message',
        messageId: id,
        startMicros: sentMicros,
        endMicros: dueMicros,
        goneMicros: Number.MAX_SAFE_INTEGER,
        opacity,
      };
      plan.memo.travellers.set(flight, traveller);
      travellers.push(traveller);
    } else if (face.isCourtesy !== true) {
      const key = `${from}>${to}`;
      const flow = counts.get(key) ?? { way, count: 0, latencyMicros: 0 };
      flow.count++;
      flow.latencyMicros += dueMicros - sentMicros;
      counts.set(key, flow);
    }
  }
  const flows = [...counts].map(([key, { way, count, latencyMicros }]): Flow => {
    const { x, y } = standOn(way, 0.5);
    const at = way.lengthPx > RATE_WIDTH * plan.unit ? { at: { x, y: y - 10 * plan.unit } } : undefined;
    return { key, d: way.d, count, latencyMicros: latencyMicros / count, ...at };
  });
  return { travellers: [...travellers.filter(isCourtesy), ...travellers.filter((one) => !isCourtesy(one))], flows };
}

/** So long a way has room for its rate, in units. */
const RATE_WIDTH = 130;

const isCourtesy = ({ face }: Traveller): boolean => face.isCourtesy === true;

const isAbout = (job: number | undefined, face: Face, message: Message): boolean =>
  job !== undefined && job === (face.job?.id ?? message.itemId ?? message.jobId);

/** How strongly a message is drawn: 0 where it is too fast to follow, so that it becomes flow. Courtesies fade before. */
function opacityOf({ held, dueMicros, sentMicros }: InFlight, isCourtesy: boolean, speed: number | undefined): number {
  if (speed === undefined || held) return 1;
  const wallMs = (dueMicros - sentMicros) / 1_000 / speed;
  if (wallMs < FOLLOW_LEAST_MS) return 0;
  if (!isCourtesy) return 1;
  return Math.max(0, Math.min(1, (wallMs - COURTESY_GONE_MS) / (COURTESY_FULL_MS - COURTESY_GONE_MS)));
}

function lookOf(
  plan: Plan,
  way: Way,
  key: string,
  face: Face,
  message: Message,
  followedJob: number | undefined,
): Pick<Traveller, 'face' | 'points' | 'asidePx' | 'isSelected' | 'jobId'> {
  return {
    face,
    points: pointsOf(plan, way, key, face),
    asidePx: face.form === 'card' ? 0 : ASIDE * plan.unit,
    isSelected: isAbout(followedJob, face, message),
    ...(face.job && { jobId: face.job.id }),
  };
}

const STEPS = 24;

/** A message is never under the body that it leaves: it keeps half of itself away from both ends. */
function pointsOf({ memo, unit }: Plan, way: Way, key: string, { form, job }: Face): readonly Point[] {
  const width = job?.width ?? 1;
  const name = `${key} ${form} ${width}`;
  const known = memo.points.get(name);
  if (known !== undefined) return known;
  const half = Math.min(0.5, (HALF[form] * width * unit) / way.lengthPx);
  const points = Array.from({ length: STEPS + 1 }, (_, i) => standOn(way, half + (1 - 2 * half) * (i / STEPS)));
  memo.points.set(name, points);
  return points;
}

/** Where a message breaks, as a share of its way. */
const BREAKS: { readonly [reason: string]: number } = { lost: 0.4, recipientDown: 0.96, noSuchRecipient: 0.9 };

/** From a cut to a message that it stopped: beside the arrow of the direction that is open. */
const BEFORE_CUT = 34;
/** As large is a cross. */
const CROSS = 12;
/** So near to one another, two crosses look like one. */
const ALIKE = 16;

/** As a share of its way; below 0 where a cross has no place. */
function breakOf(plan: Plan, way: Way, from: Address, to: Address, reason: string): number {
  const aside = ASIDE * plan.unit;
  if (reason === 'partitioned' || reason === 'cut') {
    const atCut = cutShare(plan, from, to) - (BEFORE_CUT * plan.unit) / way.lengthPx;
    const share = reason === 'cut' ? atCut : (shareAtShore(way, plan) ?? 0.5);
    return clearShare(plan, way, share, CROSS, aside) === share ? share : -1;
  }
  return clearShare(plan, way, BREAKS[reason] ?? 0.5, CROSS, aside) ?? -1;
}

/** Messages that broke a moment ago. Where several broke at one place, the last one stands for all that carried no job. */
export function lostTraffic(
  world: StageWorld,
  plan: Plan,
  view: WorldView,
  viewMicros: Micros,
  drops: readonly KernelEntry<'messageDropped'>[],
  followedJob: number | undefined,
): Traveller[] {
  // Beside the bars of a cut a cross looks like one of them.
  const shown = view.rules().flatMap((rule): Point[] => {
    const way = rule.kind === 'cut' ? wayBetween(plan, rule.from, rule.to) : undefined;
    return way === undefined || rule.kind !== 'cut' ? [] : [standOn(way, cutShare(plan, rule.from, rule.to))];
  });
  let taken: readonly Box[] | undefined;
  return drops.toReversed().flatMap(({ id, address, atMicros, data }): Traveller[] => {
    const goneMicros = atMicros + world.lostMicros;
    if (atMicros > viewMicros || goneMicros <= viewMicros) return [];
    const { from, message, reason } = data;
    const way = wayBetween(plan, from, address);
    const face = way && world.faceOf(message, from, view);
    if (way === undefined || face === undefined) return [];
    const breaksAt = breakOf(plan, way, from, address, reason);
    if (face.job === undefined && breaksAt < 0) return [];
    const broken: Traveller = {
      ...lookOf(plan, way, `${from}>${address}`, face, message, followedJob),
      key: `x${id}`,
      kind: 'lost',
      startMicros: atMicros,
      endMicros: atMicros,
      breaksAt: Math.max(0, breaksAt),
      goneMicros,
      opacity: 1,
    };
    const at = pointAt(broken, viewMicros)!;
    const cross = around(at, CROSS * plan.unit, CROSS * plan.unit);
    taken ??= [...plan.places.values()].flatMap(takenBy);
    const isAlone =
      shown.every((other) => distance(at, other) > ALIKE * plan.unit) && !taken.some((box) => overlap(box, cross, 3));
    if (face.job === undefined && !isAlone) return [];
    shown.push(at);
    return [broken];
  });
}

/** Cards on their way to the floor. They stay where they land until the floor itself shows them. */
export function falling(
  plan: Plan,
  falls: readonly Fall[],
  furniture: readonly Furniture[],
  followedJob: number | undefined,
): Traveller[] {
  return falls.flatMap(({ jobId, from, atMicros }): Traveller[] => {
    const start = plan.places.get(from);
    const end = furniture.flatMap(({ cards }) => cards).find((card) => card.jobId === jobId);
    if (start === undefined || end === undefined) return [];
    return [
      {
        key: `f${jobId}`,
        kind: 'lost',
        jobId,
        face: { form: 'card', job: { id: jobId } },
        points: [centreOf(start.body), centreOf(end.box)],
        startMicros: atMicros,
        endMicros: atMicros + FALL_MICROS,
        breaksAt: 1,
        goneMicros: Number.MAX_SAFE_INTEGER,
        asidePx: 0,
        opacity: 1,
        isSelected: jobId === followedJob,
      },
    ];
  });
}

/** Where a way leaves the island on which it begins, or comes to another: there it ends. */
function shareAtShore(way: Way, { islands }: Plan): number | undefined {
  const isIn = ({ x, y }: Point, box: Box): boolean => contains(box, { x, y, width: 0, height: 0 });
  const islandAt = (point: Point): number => islands.findIndex(({ box }) => isIn(point, box));
  const home = islandAt(way.points[0]!);
  const out = way.points.findIndex((point) => islandAt(point) !== home);
  return out < 0 ? undefined : (out + 1.5) / (way.points.length - 1);
}

/** Where a traveller is at an instant: the share of its time that has passed is the share of its way. */
export function pointAt(traveller: Traveller, micros: Micros): Point | undefined {
  const { startMicros, endMicros, breaksAt = 1, goneMicros, asidePx } = traveller;
  if (micros > goneMicros) return undefined;
  const share = endMicros === startMicros ? 1 : (micros - startMicros) / (endMicros - startMicros);
  return standOn(traveller, Math.min(share, breaksAt), asidePx);
}
