import { getMarkBounds } from '#engine/scene/markBounds.ts';
import { getCentre, overlap } from '#engine/scene/parts/box.ts';
import { PHOTO } from '#engine/scene/parts/photo.ts';
import type { Mark, Scene, SceneNode } from '#engine/scene/scene.ts';
import { listPairs } from '#engine/simulation/scenarios/cutPartition.ts';
import { collectText } from './layoutProblems.ts';
import { getLegendTexts, getTexts } from './support.ts';

/** Lists the processes that don't show the name on their card. "Worker 2" may be "W2", and a name may wrap. */
export function findUnnamedProcesses({ nodes }: Scene): string[] {
  return nodes.flatMap(({ name, marks }) => {
    const drawn = getTexts(marks).join(' ').toLowerCase();
    const [full, noun, number] = /^(.*?)(?: (\d+))?$/.exec(name.toLowerCase())!;
    const isOnlyOne = nodes.filter((node) => node.name.toLowerCase().startsWith(noun!)).length === 1;
    const forms = [full, ...(number ? [`${noun![0]}${number}`] : []), ...(isOnlyOne ? [noun!] : [])];
    return forms.some((form) => drawn.includes(form)) ? [] : `${name} has no name`;
  });
}

/** As shares of the picture's width or height. */
const MAX_SHIFT = 0.15;
const LEVEL = 0.03;

/** Whether one lies within the other's extent, like a server above a client's wide list. Neither comes first then. */
function areAligned({ nodes }: Scene, a: string, b: string, axis: 'x' | 'y'): boolean {
  const [p, q] = nodes.filter(({ address }) => address === a || address === b).map(({ body }) => body);
  const side = axis === 'x' ? 'width' : 'height';
  return 2 * Math.abs(getCentre(p!)[axis] - getCentre(q!)[axis]) <= Math.abs(p![side] - q![side]);
}

/** Lists the processes that vanish, change their order or move far between two sizes of one picture. */
export function findMovedProcesses(tall: Scene, short: Scene): string[] {
  const getPlaces = ({ nodes, size }: Scene) => {
    const getPlace = ({ body }: SceneNode) => ({
      x: getCentre(body).x / size.width,
      y: getCentre(body).y / size.height,
    });
    return new Map(nodes.map((node) => [node.address, getPlace(node)]));
  };
  const [before, after] = [getPlaces(tall), getPlaces(short)];
  const all = [...new Set([...before.keys(), ...after.keys()])];
  const common = all.filter((address) => before.has(address) && after.has(address));
  const problems = all.filter((address) => !common.includes(address)).map((address) => `${address} is left out`);
  for (const axis of ['x', 'y'] as const) {
    for (const address of common)
      if (Math.abs(before.get(address)![axis] - after.get(address)![axis]) > MAX_SHIFT)
        problems.push(`${address} moves along ${axis}`);
    for (const [a, b] of listPairs(common)) {
      if (areAligned(tall, a, b, axis) && areAligned(short, a, b, axis)) continue;
      const gaps = [before, after].map((places) => places.get(a)![axis] - places.get(b)![axis]);
      if (Math.min(...gaps) < -LEVEL && Math.max(...gaps) > LEVEL) problems.push(`${a} and ${b} swap along ${axis}`);
    }
  }
  return problems;
}

/** The share of a photo that the digits themselves may cover. */
const MAX_COVERED_SHARE = 0.25;
/** In em. */
const DIGIT_HEIGHT = 0.74;

/** Lists the jobs whose number hides their photo. */
export function findHiddenPhotos({ nodes, staticObjects }: Scene): string[] {
  function visit({ marks = [] }: Pick<Mark, 'marks'>): string[] {
    const print = marks.find(({ key }) => key === 'print');
    if (print === undefined) return marks.flatMap(visit);
    const [, sky, ...subject] = print.marks!;
    const [number] = collectText(marks);
    if (number === undefined || subject.length === 0) return [];
    const scale = Number(/scale\((.+)\)/.exec(String(print.attributes.transform))![1]);
    const photoArea = Number(sky!.attributes.width) * PHOTO.height * scale ** 2;
    const isHidden = number.box.width * DIGIT_HEIGHT * number.px > MAX_COVERED_SHARE * photoArea;
    return isHidden ? [`${number.text} hides its photo`] : [];
  }
  return [...nodes, ...staticObjects].flatMap(visit);
}

/** Lists the notices that cover a process, and a legend that has given way to no more than `maxNotices` of them. */
export function findNoticeProblems(scene: Scene, maxNotices: number): string[] {
  const plates = (scene.staticObjects.find(({ key }) => key === 'notices')?.marks ?? [])
    .filter(({ tag }) => tag === 'rect')
    .map((mark) => getMarkBounds(mark)!);
  const covered = scene.nodes.filter(({ body }) => plates.some((plate) => overlap(plate, body, 1)));
  const lacksLegend = plates.length <= maxNotices && getLegendTexts(scene).length === 0;
  return [...covered.map(({ name }) => `a notice covers ${name}`), ...(lacksLegend ? ['the legend is missing'] : [])];
}
