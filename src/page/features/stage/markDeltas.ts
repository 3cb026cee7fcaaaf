import type { Mark } from '#engine/scene/scene.ts';

/**
 * A mark encoded as a delta against the previous marks. An unchanged mark (the same object) is just its key, or its
 * index if it has none.
 */
export type MarkDelta = string | number | (Omit<Mark, 'marks'> & { readonly marks?: readonly MarkDelta[] });

const indexByKey = (marks: readonly Mark[]) => new Map(marks.map((mark, i) => [mark.key ?? i, mark]));

export function diffMarks(before: readonly Mark[] | undefined, after: readonly Mark[]): readonly MarkDelta[] {
  if (before === undefined) return after;
  let previous: ReturnType<typeof indexByKey> | undefined;
  return after.map((mark, i) => {
    const key = mark.key ?? i;
    if (before[i] === mark) return key;
    previous ??= indexByKey(before);
    const old = previous.get(key);
    if (old === mark) return key;
    return old?.marks && mark.marks ? { ...mark, marks: diffMarks(old.marks, mark.marks) } : mark;
  });
}

/** Applies a delta from `diffMarks`. Unchanged marks keep their object identity. */
export function applyMarkDeltas(before: readonly Mark[] | undefined, changes: readonly MarkDelta[]): readonly Mark[] {
  const previous = indexByKey(before ?? []);
  return changes.map((change, i) => {
    if (typeof change !== 'object') return previous.get(change)!;
    const { marks, ...own } = change;
    return marks === undefined ? own : { ...own, marks: applyMarkDeltas(previous.get(change.key ?? i)?.marks, marks) };
  });
}
