/**
 * Upper estimate of a keyframe's memory, using V8's sizes without pointer compression. Strings are counted at every
 * occurrence. Objects in `seen` are free, so structure shared by two keyframes counts once. The traversal adds what it
 * counts to `seen`.
 */

const OBJECT_BYTES = 32;
const SLOT_BYTES = 8;
const MAP_ENTRY_BYTES = 48;
const STRING_BYTES = 16;
const HEAP_NUMBER_BYTES = 16;
const MAX_SMALL_INTEGER = 1_073_741_824;

const OBJECTS_PER_STEP = 32;

/** Bytes reachable from `root` and not in `seen`. Functions are code, so they count as zero. */
export function estimateBytes(root: object, seen: Set<object>): number {
  const counting = estimateAddedBytes(undefined, root, seen);
  for (;;) {
    const { done, value } = counting.next();
    if (done) return value;
  }
}

/**
 * Like `estimateBytes`, but incremental, and skips whatever `before` has at the same path. A large state has a million
 * objects, so only the changed ones are visited.
 */
export function* estimateAddedBytes(
  before: object | undefined,
  root: object,
  seen: Set<object>,
): Generator<void, number> {
  let objects = 0;
  let bytes = 0;
  const stack: (readonly [object: object, before: unknown])[] = [];
  const visit = (value: unknown, old: unknown): void => {
    if (typeof value === 'object' && value !== null) {
      if (value === old || seen.has(value)) return;
      seen.add(value);
      stack.push([value, old]);
    } else if (typeof value === 'string') bytes += STRING_BYTES + value.length;
    else if (typeof value === 'number' && !(Number.isInteger(value) && Math.abs(value) < MAX_SMALL_INTEGER))
      bytes += HEAP_NUMBER_BYTES;
  };
  visit(root, before);
  for (let pair = stack.pop(); pair !== undefined; pair = stack.pop()) {
    const [object, old] = pair;
    if (++objects % OBJECTS_PER_STEP === 0) yield;
    bytes += OBJECT_BYTES;
    if (Array.isArray(object)) {
      bytes += SLOT_BYTES * object.length;
      // Items that only moved within the array add nothing.
      const previous: readonly unknown[] = Array.isArray(old) ? old : [];
      let moved: ReadonlySet<unknown> | undefined;
      for (let index = 0; index < object.length; index++) {
        const item: unknown = object[index];
        if (item === previous[index]) continue;
        if (previous.length > 0) moved ??= new Set(previous);
        if (moved?.has(item) !== true) visit(item, previous[index]);
      }
    } else if (object instanceof Map) {
      bytes += MAP_ENTRY_BYTES * object.size;
      const previous = old instanceof Map ? old : undefined;
      for (const [key, value] of object) {
        if (previous?.has(key) !== true) visit(key, undefined);
        visit(value, previous?.get(key));
      }
    } else if (object instanceof Set) {
      bytes += MAP_ENTRY_BYTES * object.size;
      for (const item of object) if (!(old instanceof Set && old.has(item))) visit(item, undefined);
    } else if (ArrayBuffer.isView(object)) {
      bytes += object.byteLength;
    } else {
      // Keys live in the hidden class, which objects of the same shape share.
      for (const field of Object.keys(object)) {
        bytes += SLOT_BYTES;
        visit((object as Record<string, unknown>)[field], (old as Record<string, unknown> | undefined)?.[field]);
      }
    }
  }
  return bytes;
}
