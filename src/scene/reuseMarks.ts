import type { Mark } from './scene.ts';

/**
 * Structural sharing: returns `after`, with each unchanged mark replaced by its object from `before` so that it is not
 * redrawn.
 */
export function reuseMarks(before: readonly Mark[] | undefined, after: readonly Mark[]): readonly Mark[] {
  if (before === undefined || before === after) return after;
  const previousByKey = new Map(before.map((mark, i) => [mark.key ?? i, mark]));
  const reused = after.map((mark, i) => reuseMark(previousByKey.get(mark.key ?? i), mark));
  return reused.length === before.length && reused.every((mark, i) => mark === before[i]) ? before : reused;
}

function reuseMark(old: Mark | undefined, mark: Mark): Mark {
  if (old === undefined || old === mark) return mark;
  const marks = mark.marks && reuseMarks(old.marks, mark.marks);
  const isSame =
    old.tag === mark.tag &&
    old.text === mark.text &&
    old.marks === marks &&
    shallowEqual(old.attributes, mark.attributes);
  return isSame ? old : marks === undefined ? mark : { ...mark, marks };
}

function shallowEqual(a: Mark['attributes'], b: Mark['attributes']): boolean {
  for (const name in a) if (a[name] !== b[name]) return false;
  for (const name in b) if (!(name in a)) return false;
  return true;
}
