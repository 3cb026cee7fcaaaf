import type { Mark } from './picture.ts';

/** New marks in which each one that looks as before is the same object as before: it is not drawn again. */
export function keepMarks(before: readonly Mark[] | undefined, after: readonly Mark[]): readonly Mark[] {
  if (before === undefined || before === after) return after;
  const olds = new Map(before.map((mark, i) => [mark.key ?? i, mark]));
  const kept = after.map((mark, i) => keepMark(olds.get(mark.key ?? i), mark));
  return kept.length === before.length && kept.every((mark, i) => mark === before[i]) ? before : kept;
}

function keepMark(old: Mark | undefined, mark: Mark): Mark {
  if (old === undefined || old === mark) return mark;
  const marks = mark.marks && keepMarks(old.marks, mark.marks);
  const isSame =
    old.tag === mark.tag && old.text === mark.text && old.marks === marks && isAlike(old.attributes, mark.attributes);
  return isSame ? old : marks === undefined ? mark : { ...mark, marks };
}

function isAlike(a: Mark['attributes'], b: Mark['attributes']): boolean {
  for (const name in a) if (a[name] !== b[name]) return false;
  for (const name in b) if (!(name in a)) return false;
  return true;
}
