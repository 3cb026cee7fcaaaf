import { mix32 } from './mix32.ts';

/**
 * A persistent map with integer keys that iterates in key order. `undefined` is the empty map. It is a treap whose
 * priorities are hashes of the keys, so it stays balanced without random numbers.
 */
export type SortedMap<V> = Node<V> | undefined;

type Node<V> = Readonly<{ key: number; value: V; left: SortedMap<V>; right: SortedMap<V>; size: number }>;

export const size = (map: SortedMap<unknown>): number => map?.size ?? 0;

function createNode<V>(
  { key, value }: Pick<Node<V>, 'key' | 'value'>,
  left: SortedMap<V>,
  right: SortedMap<V>,
): Node<V> {
  return { key, value, left, right, size: size(left) + 1 + size(right) };
}

const outranks = (a: Node<unknown>, b: Node<unknown>): boolean => mix32(a.key) > mix32(b.key);

export function get<V>(map: SortedMap<V>, key: number): V | undefined {
  let node = map;
  while (node !== undefined && node.key !== key) node = key < node.key ? node.left : node.right;
  return node?.value;
}

export function set<V>(map: SortedMap<V>, key: number, value: V): Node<V> {
  if (map === undefined || map.key === key) return createNode({ key, value }, map?.left, map?.right);
  if (key < map.key) {
    const left = set(map.left, key, value);
    if (!outranks(left, map)) return createNode(map, left, map.right);
    return createNode(left, left.left, createNode(map, left.right, map.right));
  }
  const right = set(map.right, key, value);
  if (!outranks(right, map)) return createNode(map, map.left, right);
  return createNode(right, createNode(map, map.left, right.left), right.right);
}

export function remove<V>(map: SortedMap<V>, key: number): SortedMap<V> {
  if (map === undefined) return undefined;
  if (key < map.key) return createNode(map, remove(map.left, key), map.right);
  if (key > map.key) return createNode(map, map.left, remove(map.right, key));
  return merge(map.left, map.right);
}

/** All keys of `low` are smaller than those of `high`. */
function merge<V>(low: SortedMap<V>, high: SortedMap<V>): SortedMap<V> {
  if (low === undefined || high === undefined) return low ?? high;
  if (outranks(low, high)) return createNode(low, low.left, merge(low.right, high));
  return createNode(high, merge(low, high.left), high.right);
}

/** The matching value with the smallest key. */
export function find<V>(map: SortedMap<V>, matches: (value: V) => boolean): V | undefined {
  return map && (find(map.left, matches) ?? (matches(map.value) ? map.value : find(map.right, matches)));
}

/** The values at the positions from `start` up to, but not including, `end`. */
export function slice<V>(map: SortedMap<V>, start = 0, end = size(map)): V[] {
  if (map === undefined || end <= 0 || start >= map.size) return [];
  const position = size(map.left);
  const own = start <= position && position < end ? [map.value] : [];
  return [...slice(map.left, start, end), ...own, ...slice(map.right, start - position - 1, end - position - 1)];
}

export const lastKey = (map: SortedMap<unknown>): number | undefined => map && (lastKey(map.right) ?? map.key);
