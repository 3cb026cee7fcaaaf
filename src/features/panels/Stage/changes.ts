import type { Mark } from '../../../scene/scene.ts';

/**
 * A mark as it is told to somebody who knows the marks before it. One that is the same object as before goes by its name alone: its
 * key, or else its place.
 */
export type Change = string | number | (Omit<Mark, 'marks'> & { readonly marks?: readonly Change[] });

const byName = (marks: readonly Mark[]) => new Map(marks.map((mark, i) => [mark.key ?? i, mark]));

export function changesFrom(before: readonly Mark[] | undefined, after: readonly Mark[]): readonly Change[] {
  if (before === undefined) return after;
  let olds: ReturnType<typeof byName> | undefined;
  return after.map((mark, i) => {
    const name = mark.key ?? i;
    if (before[i] === mark) return name;
    olds ??= byName(before);
    const old = olds.get(name);
    if (old === mark) return name;
    return old?.marks && mark.marks ? { ...mark, marks: changesFrom(old.marks, mark.marks) } : mark;
  });
}

/** The marks that were told. What has not changed is the same object as before, here too. */
export function changed(before: readonly Mark[] | undefined, changes: readonly Change[]): readonly Mark[] {
  const olds = byName(before ?? []);
  return changes.map((change, i) => {
    if (typeof change !== 'object') return olds.get(change)!;
    const { marks, ...own } = change;
    return marks === undefined ? own : { ...own, marks: changed(olds.get(change.key ?? i)?.marks, marks) };
  });
}
