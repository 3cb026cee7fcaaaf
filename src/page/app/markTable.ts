import { round1 } from '#common/utils/math.ts';
import type { Mark } from '#engine/scene/scene.ts';

/** An index into the deduplicated table of marks. */
export type MarkId = number;
export type StoredMark = Omit<Mark, 'key' | 'marks'> & { readonly marks?: readonly MarkId[] };

/** A table that stores each distinct mark once. Pre-rendered pictures refer to its marks by index. */
export function createMarkTable() {
  const marks: StoredMark[] = [];
  const idsByJson = new Map<string, MarkId>();
  function intern({ key: _, marks: children, ...mark }: Mark): MarkId {
    const storedMark: StoredMark = { ...mark, ...(children !== undefined && { marks: children.map(intern) }) };
    // Round path coordinates to a tenth of a pixel to save bytes.
    const text = JSON.stringify(storedMark).replace(/\d+\.\d{2,}(?=[A-Zhv ])/g, (long) => String(round1(Number(long))));
    const index = idsByJson.get(text) ?? marks.push(JSON.parse(text)) - 1;
    idsByJson.set(text, index);
    return index;
  }
  return { marks, intern };
}
