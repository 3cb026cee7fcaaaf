import { marksOf } from '../features/panels/Stage/faces.ts';
import { createSession } from '../playback/session.ts';
import { buildScene, layoutScene, type SceneOptions } from '../scene/buildScene.ts';
import { Painter, round1 } from '../scene/painter.ts';
import type { Gauge, Mark, Sprite } from '../scene/scene.ts';
import { catalogue } from '../worlds/work-queue/catalogue.ts';
import { stage } from '../worlds/work-queue/stage.ts';
import type { Film, MarkId, StoredMark } from './film.ts';

/*
 * The first seconds of the first scenario, as the stage shows them. The build runs this file, and the page gets what it
 * exports: neither the simulation nor the stage (`scripts/prepared.ts`).
 */

/** The first photo has just been uploaded. */
const FROM_MICROS = 700_000;
/** What moves by itself for five seconds or more would need a pause button (WCAG 2.2, 2.2.2). */
const LONGEST_MICROS = 4_700_000;
const STEP_MICROS = 50_000;

/** The film asks where a photo is, so it has no floor on which one could see it. */
const withoutFloor = { ...stage, ground: () => undefined, falls: () => [] };

/** All marks of both films, each once; marks within a mark are places in this list. */
export const marks: StoredMark[] = [];
const places = new Map<string, MarkId>();

function stored({ key: _, marks: within, ...mark }: Mark): MarkId {
  const one: StoredMark = { ...mark, ...(within !== undefined && { marks: within.map(stored) }) };
  // A tenth of a pixel is exact enough, and shorter.
  const text = JSON.stringify(one).replace(/\d+\.\d{2,}(?=[A-Zhv ])/g, (long) => String(round1(Number(long))));
  const place = places.get(text) ?? marks.push(JSON.parse(text)) - 1;
  places.set(text, place);
  return place;
}

const scene = Array.from({ length: LONGEST_MICROS / STEP_MICROS }, (_, step) => {
  const viewMicros = FROM_MICROS + step * STEP_MICROS;
  const world = catalogue.worlds[0]!;
  return createSession({ world, scenario: catalogue.presets[0]!, viewMicros, now: () => 0 }).getState().frame;
});

function film(width: number, height: number): Film {
  const room = { size: { width, height }, unit: 1, insets: { top: 0, bottom: 0 } };
  const shots: { atMicros: number; marks: readonly MarkId[] }[] = [];
  const gauges = new Map<string, Gauge & { readonly fromMicros: number; readonly untilMicros: number }>();
  const travellers = new Map<string, Sprite>();
  let ground: readonly Mark[] = [];
  for (const frame of scene) {
    const { view, atMicros } = frame;
    const options: SceneOptions = { drops: [], fold: (id) => frame.fold(id) };
    const plan = layoutScene(withoutFloor, view, options, room);
    const picture = buildScene(withoutFloor, plan, view, atMicros, options);
    ground = picture.ground;
    const shown = picture.nodes.map((node) => stored({ tag: 'g', attributes: {}, marks: node.marks }));
    if (String(shown) !== String(shots.at(-1)?.marks)) shots.push({ atMicros, marks: shown });
    for (const node of picture.nodes)
      for (const gauge of node.gauges) {
        const key = `${node.address} ${gauge.startMicros} ${gauge.endMicros}`;
        const fromMicros = gauges.get(key)?.fromMicros ?? atMicros;
        gauges.set(key, { ...gauge, fromMicros, untilMicros: atMicros + STEP_MICROS });
      }
    for (const traveller of picture.travellers)
      if (traveller.face.isCourtesy !== true) travellers.set(traveller.key, traveller);
  }
  const photos = [...travellers.values()];
  const isCalm = (atMicros: number) =>
    photos.every(({ startMicros, endMicros }) => atMicros <= startMicros || atMicros >= endMicros);
  return {
    width,
    height,
    fromMicros: FROM_MICROS,
    // It ends where no photo is on its way.
    toMicros: scene.findLast(({ atMicros }) => isCalm(atMicros))!.atMicros,
    ground: ground.map(stored),
    shots,
    gauges: [...gauges.values()],
    travellers: photos.map(({ face, points, startMicros, endMicros }) => ({
      startMicros,
      endMicros,
      points: points
        .filter((_, place) => place % 12 === 0 || place === points.length - 1)
        .map(({ x, y }) => [Math.round(x), Math.round(y)] as const),
      marks: marksOf(face, 1, false).map(stored),
    })),
  };
}

export const wide = film(720, 360);
export const tall = film(358, 420);

const pen = new Painter(1, 14);
pen.card({ id: 1 }, { x: 0, y: 0 });
/** The photo that the page asks for. */
export const wanted = pen.marks.map(stored);
