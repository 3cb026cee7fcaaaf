import { getTextBox } from './faultMarks.ts';
import { getMarkBounds } from './markBounds.ts';
import { inflate } from './parts/box.ts';
import type { Mark, Mask, SceneNode, SceneObject } from './scene.ts';

/** The clear space around a text, as a fraction of its height. */
const TEXT_MARGIN = 0.15;

/** The style of a box that messages pass behind. */
export const OPAQUE = { className: 'opaque' } as const;

const cache = new WeakMap<SceneObject | readonly Mark[], readonly Mask[]>();

/**
 * The parts of an object that messages pass behind: its texts, its opaque boxes, and a disc as a whole. No route can avoid them all,
 * because a ring's edges are straight and a card may be wider than the gap that it crosses.
 */
export function getMasks(object: SceneObject | SceneNode): readonly Mask[] {
  let masks = cache.get(object);
  if (masks === undefined) {
    const disc = 'isRound' in object && object.isRound ? [{ ...object.body, radius: object.body.height / 2 }] : [];
    masks = [...disc, ...object.marks.flatMap(getMarkMasks)];
    cache.set(object, masks);
  }
  return masks;
}

/** The background's texts, which are the labels of a partition's sides. */
export function getBackgroundMasks(marks: readonly Mark[]): readonly Mask[] {
  if (!cache.has(marks)) cache.set(marks, marks.flatMap(getMarkMasks));
  return cache.get(marks)!;
}

/** A transformed group is something that moves, such as a job's card. A list's row is masked where it comes to rest. */
function getMarkMasks(mark: Mark): Mask[] {
  if (mark.attributes.className === 'row') return [{ ...getMarkBounds(mark)!, radius: 0 }];
  if (mark.attributes.transform !== undefined) return [];
  if (mark.attributes.className === OPAQUE.className)
    return [{ ...getMarkBounds(mark)!, radius: Number(mark.attributes.rx) }];
  if (mark.tag !== 'text') return mark.marks?.flatMap(getMarkMasks) ?? [];
  const box = getTextBox(mark);
  const margin = TEXT_MARGIN * box.height;
  return [{ ...inflate(box, margin), radius: 2 * margin }];
}
