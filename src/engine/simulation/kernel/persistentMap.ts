/**
 * A persistent map with string or number keys: a 32-way hash array mapped trie (Bagwell, "Ideal Hash Trees", 2001, with
 * the canonical deletion of Steindorfer & Vinju, 2015). An update copies one path and shares the rest, so fold states
 * and snapshots can keep every version.
 * The trie's shape and iteration order depend only on its contents, not on the order of updates. That order is
 * deterministic but arbitrary, so sort before display.
 */
import { invariant } from './invariant.ts';
import { hashText32, mix32 } from './mix32.ts';

/** 1 and '1' are different keys. NaN is rejected, and −0 equals 0. */
export type MapKey = string | number;

/* A long run holds millions of nodes, so they have no type tag, and a leaf doesn't store its hash. */
type Leaf<K, V> = { readonly key: K; readonly value: V };
/** Leaves whose 32 hash bits are all the same, ordered by key. At least two. */
type Collision<K, V> = { readonly hash: number; readonly leaves: readonly Leaf<K, V>[] };
/** `bitmap` says which of the 32 slots exist; `children` holds those, in order of slot. */
type Branch<K, V> = readonly [bitmap: number, ...children: Node<K, V>[]];
type Node<K, V> = Leaf<K, V> | Collision<K, V> | Branch<K, V>;

const isBranch = <K, V>(node: Node<K, V>): node is Branch<K, V> => Array.isArray(node);

const BITS_PER_LEVEL = 5;
const SLOT_MASK = 31;
const floatBits = new DataView(new ArrayBuffer(8));

function hashKey(key: MapKey): number {
  if (typeof key === 'string') return hashText32(key);
  if ((key | 0) === key) return mix32(key ^ 0x5bd1e995);
  invariant(!Number.isNaN(key), 'NaN cannot be a key');
  floatBits.setFloat64(0, key);
  return mix32(floatBits.getInt32(0) ^ mix32(floatBits.getInt32(4)));
}

/** Numbers before strings, each ascending. */
function comesBefore(a: MapKey, b: MapKey): boolean {
  return typeof a === typeof b ? a < b : typeof a === 'number';
}

function countBits(bits: number): number {
  let n = bits - ((bits >>> 1) & 0x55555555);
  n = (n & 0x33333333) + ((n >>> 2) & 0x33333333);
  return Math.imul((n + (n >>> 4)) & 0x0f0f0f0f, 0x01010101) >>> 24;
}

function slotBit(hash: number, shift: number): number {
  return 1 << ((hash >>> shift) & SLOT_MASK);
}

/** Where a branch holds the child of this slot, or would hold it. */
function getChildIndex(bitmap: number, bit: number): number {
  return 1 + countBits(bitmap & (bit - 1));
}

function withReplaced<T>(items: readonly T[], index: number, item: T): T[] {
  const copy = items.slice();
  copy[index] = item;
  return copy;
}

function withInserted<T>(items: readonly T[], index: number, item: T): T[] {
  const copy = new Array<T>(items.length + 1);
  for (let i = 0; i < index; i += 1) copy[i] = items[i] as T;
  copy[index] = item;
  for (let i = index; i < items.length; i += 1) copy[i + 1] = items[i] as T;
  return copy;
}

function withRemoved<T>(items: readonly T[], index: number): T[] {
  const copy = new Array<T>(items.length - 1);
  for (let i = 0; i < index; i += 1) copy[i] = items[i] as T;
  for (let i = index + 1; i < items.length; i += 1) copy[i - 1] = items[i] as T;
  return copy;
}

/** Turns a changed copy of a branch into a branch with this bitmap. */
function toBranch<K, V>(copy: (number | Node<K, V>)[], bitmap: number): Branch<K, V> {
  copy[0] = bitmap;
  return copy as [number, ...Node<K, V>[]];
}

/** Creates as many branch levels as are needed to separate two nodes with different hashes. */
function join<K, V>(a: Node<K, V>, hashA: number, b: Node<K, V>, hashB: number, shift: number): Branch<K, V> {
  const bitA = slotBit(hashA, shift);
  const bitB = slotBit(hashB, shift);
  if (bitA === bitB) return [bitA, join(a, hashA, b, hashB, shift + BITS_PER_LEVEL)];
  const aFirst = ((hashA >>> shift) & SLOT_MASK) < ((hashB >>> shift) & SLOT_MASK);
  return aFirst ? [bitA | bitB, a, b] : [bitA | bitB, b, a];
}

/** The caller has checked that the key doesn't already have this value. */
function insert<K extends MapKey, V>(node: Node<K, V>, leaf: Leaf<K, V>, hash: number, shift: number): Node<K, V> {
  if (isBranch(node)) {
    const bitmap = node[0];
    const bit = slotBit(hash, shift);
    const index = getChildIndex(bitmap, bit);
    if ((bitmap & bit) === 0) return toBranch(withInserted(node, index, leaf), bitmap | bit);
    const next = insert(node[index] as Node<K, V>, leaf, hash, shift + BITS_PER_LEVEL);
    return toBranch(withReplaced(node, index, next), bitmap);
  }
  if ('key' in node) {
    if (node.key === leaf.key) return leaf;
    const nodeHash = hashKey(node.key);
    if (nodeHash !== hash) return join(node, nodeHash, leaf, hash, shift);
    return { hash, leaves: comesBefore(node.key, leaf.key) ? [node, leaf] : [leaf, node] };
  }
  if (node.hash !== hash) return join(node, node.hash, leaf, hash, shift);
  let index = 0;
  while (index < node.leaves.length && comesBefore(node.leaves[index]!.key, leaf.key)) index += 1;
  const change = node.leaves[index]?.key === leaf.key ? withReplaced : withInserted;
  return { hash, leaves: change(node.leaves, index, leaf) };
}

/** Returns the same node if it does not have the key, and undefined if nothing is left. */
function remove<K, V>(node: Node<K, V>, hash: number, key: K, shift: number): Node<K, V> | undefined {
  if (!isBranch(node)) {
    if ('key' in node) return node.key === key ? undefined : node;
    const index = node.leaves.findIndex((leaf) => leaf.key === key);
    if (index < 0) return node;
    if (node.leaves.length === 2) return node.leaves[1 - index];
    return { hash: node.hash, leaves: withRemoved(node.leaves, index) };
  }
  const bitmap = node[0];
  const bit = slotBit(hash, shift);
  if ((bitmap & bit) === 0) return node;
  const index = getChildIndex(bitmap, bit);
  const child = node[index] as Node<K, V>;
  const next = remove(child, hash, key, shift + BITS_PER_LEVEL);
  if (next === child) return node;
  const branch =
    next === undefined
      ? toBranch(withRemoved(node, index), bitmap ^ bit)
      : toBranch(withReplaced(node, index, next), bitmap);
  // A branch never holds a lone leaf: that keeps the shape a function of the contents.
  const first = branch[1];
  return branch.length > 2 || (first !== undefined && isBranch(first)) ? branch : first;
}

/** Depth first, with an explicit stack, because nested generators are slow. */
function* iterateLeaves<K, V>(root: Node<K, V>): Generator<Leaf<K, V>> {
  const stack = [root];
  for (let node = stack.pop(); node !== undefined; node = stack.pop()) {
    if (isBranch(node)) for (let i = node.length - 1; i > 0; i -= 1) stack.push(node[i] as Node<K, V>);
    else if ('key' in node) yield node;
    else yield* node.leaves;
  }
}

function visit<K, V>(node: Node<K, V>, visitor: (value: V, key: K) => void): void {
  if (isBranch(node)) for (let i = 1; i < node.length; i += 1) visit(node[i] as Node<K, V>, visitor);
  else if ('key' in node) visitor(node.value, node.key);
  else for (const leaf of node.leaves) visitor(leaf.value, leaf.key);
}

function findMin<K, V>(node: Node<K, V>, measure: (value: V) => number, cache: WeakMap<object, number>): number {
  if (!isBranch(node))
    return 'key' in node ? measure(node.value) : Math.min(...node.leaves.map(({ value }) => measure(value)));
  const cached = cache.get(node);
  if (cached !== undefined) return cached;
  let min = Number.POSITIVE_INFINITY;
  for (let i = 1; i < node.length; i += 1) min = Math.min(min, findMin(node[i] as Node<K, V>, measure, cache));
  cache.set(node, min);
  return min;
}

/** An immutable map; see the top of this file. Start from `emptyMap()`. */
export class PersistentMap<K extends MapKey, V> implements Iterable<[K, V]> {
  readonly size: number;
  private readonly root: Node<K, V> | undefined;

  /** Internal. Use `emptyMap()` or `createPersistentMap(...)`. */
  constructor(root: Node<K, V> | undefined, size: number) {
    this.root = root;
    this.size = size;
  }

  private find(hash: number, key: K): Leaf<K, V> | undefined {
    let node = this.root;
    if (node === undefined) return undefined;
    for (let shift = 0; isBranch(node); shift += BITS_PER_LEVEL) {
      const bit = slotBit(hash, shift);
      if ((node[0] & bit) === 0) return undefined;
      node = node[getChildIndex(node[0], bit)] as Node<K, V>;
    }
    if ('key' in node) return node.key === key ? node : undefined;
    return node.leaves.find((leaf) => leaf.key === key);
  }

  get(key: K): V | undefined {
    return this.find(hashKey(key), key)?.value;
  }

  has(key: K): boolean {
    return this.find(hashKey(key), key) !== undefined;
  }

  /** Returns `this` if the key already has this value (by `Object.is`). */
  set(key: K, value: V): PersistentMap<K, V> {
    const hash = hashKey(key);
    const leaf = { key: (key === 0 ? 0 : key) as K, value };
    if (this.root === undefined) return new PersistentMap<K, V>(leaf, 1);
    const existing = this.find(hash, key);
    if (existing !== undefined && Object.is(existing.value, value)) return this;
    return new PersistentMap(insert(this.root, leaf, hash, 0), existing === undefined ? this.size + 1 : this.size);
  }

  /** Returns `this` if the key is absent. */
  delete(key: K): PersistentMap<K, V> {
    if (this.root === undefined) return this;
    const root = remove(this.root, hashKey(key), key, 0);
    if (root === this.root) return this;
    return root === undefined ? emptyMap<K, V>() : new PersistentMap(root, this.size - 1);
  }

  /** Sets `key` to `change(current)`, where `current` is undefined if the key is absent. */
  update(key: K, change: (value: V | undefined) => V): PersistentMap<K, V> {
    return this.set(key, change(this.get(key)));
  }

  /** Faster than the iterators, in the same order. */
  forEach(visitor: (value: V, key: K) => void): void {
    if (this.root !== undefined) visit(this.root, visitor);
  }

  /**
   * The smallest measure of any value, or Infinity. `cache` keeps each subtree's result, so that a later version of the
   * map visits only the paths that have changed. Each `measure` needs a cache of its own.
   */
  min(measure: (value: V) => number, cache: WeakMap<object, number>): number {
    return this.root === undefined ? Number.POSITIVE_INFINITY : findMin(this.root, measure, cache);
  }

  *entries(): Generator<[K, V]> {
    if (this.root === undefined) return;
    for (const leaf of iterateLeaves(this.root)) yield [leaf.key, leaf.value];
  }

  *keys(): Generator<K> {
    if (this.root === undefined) return;
    for (const leaf of iterateLeaves(this.root)) yield leaf.key;
  }

  *values(): Generator<V> {
    if (this.root === undefined) return;
    for (const leaf of iterateLeaves(this.root)) yield leaf.value;
  }

  [Symbol.iterator](): Generator<[K, V]> {
    return this.entries();
  }
}

const EMPTY = new PersistentMap<never, never>(undefined, 0);

/** Returns the shared empty map. */
export function emptyMap<K extends MapKey, V>(): PersistentMap<K, V> {
  return EMPTY as unknown as PersistentMap<K, V>;
}

/** A map of these entries; a later entry of the same key wins. */
export function createPersistentMap<K extends MapKey, V>(entries: Iterable<readonly [K, V]>): PersistentMap<K, V> {
  let map = emptyMap<K, V>();
  for (const [key, value] of entries) map = map.set(key, value);
  return map;
}
