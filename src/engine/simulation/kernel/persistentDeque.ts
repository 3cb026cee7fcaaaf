/**
 * A persistent queue that can be pushed at either end and popped at the front, such as a broker's queue. Operations
 * take amortised O(1) time and share structure.
 */

/** A linked list, shared between versions. */
type ListNode<T> = { readonly value: T; readonly next: ListNode<T> | undefined };

/** With fewer popped slots than this, compacting `middle` is not worth the copy. */
const MIN_DEAD_SLOTS_TO_COMPACT = 32;

/** An immutable double-ended queue; start from `emptyDeque()` or `createDeque(items)`. */
export class PersistentDeque<T> implements Iterable<T> {
  readonly size: number;
  // From front to back: `head` (the last pushed to the front first), `middle` from `offset` on, then `tail`
  // backwards (the last pushed to the back first). Invariant: unless the queue is empty, its first item is in head or middle.
  private readonly head: ListNode<T> | undefined;
  private readonly middle: readonly T[];
  private readonly offset: number;
  private readonly tail: ListNode<T> | undefined;

  /** Internal. Use `emptyDeque()` or `createDeque(items)`. */
  constructor(
    size: number,
    head: ListNode<T> | undefined,
    middle: readonly T[],
    offset: number,
    tail: ListNode<T> | undefined,
  ) {
    this.size = size;
    this.head = head;
    this.middle = middle;
    this.offset = offset;
    this.tail = tail;
  }

  /** The first item; undefined if the queue is empty. */
  get front(): T | undefined {
    if (this.head !== undefined) return this.head.value;
    return this.middle[this.offset];
  }

  /** The last item; undefined if the queue is empty. It is never in `head`, which is popped before `middle`. */
  get back(): T | undefined {
    if (this.tail !== undefined) return this.tail.value;
    return this.middle.at(-1);
  }

  pushBack(value: T): PersistentDeque<T> {
    if (this.size === 0) return new PersistentDeque(1, undefined, [value], 0, undefined);
    return new PersistentDeque(this.size + 1, this.head, this.middle, this.offset, { value, next: this.tail });
  }

  pushFront(value: T): PersistentDeque<T> {
    if (this.size === 0) return new PersistentDeque(1, undefined, [value], 0, undefined);
    return new PersistentDeque(this.size + 1, { value, next: this.head }, this.middle, this.offset, this.tail);
  }

  /** The first item and the queue without it; undefined if the queue is empty. */
  popFront(): readonly [T, PersistentDeque<T>] | undefined {
    if (this.size === 0) return undefined;
    if (this.size === 1) return [this.front as T, emptyDeque<T>()];
    if (this.head !== undefined) {
      const rest = new PersistentDeque(this.size - 1, this.head.next, this.middle, this.offset, this.tail);
      return [this.head.value, rest.rebalance()];
    }
    const value = this.middle[this.offset] as T;
    const rest = new PersistentDeque(this.size - 1, undefined, this.middle, this.offset + 1, this.tail);
    return [value, rest.rebalance()];
  }

  /** Restores the invariant, and releases popped items. */
  private rebalance(): PersistentDeque<T> {
    if (this.head === undefined && this.offset === this.middle.length) return createDeque(this.tailItems());
    if (this.offset >= MIN_DEAD_SLOTS_TO_COMPACT && this.offset * 2 > this.middle.length) {
      return new PersistentDeque(this.size, this.head, this.middle.slice(this.offset), 0, this.tail);
    }
    return this;
  }

  private tailItems(): T[] {
    const items: T[] = [];
    for (let link = this.tail; link !== undefined; link = link.next) items.push(link.value);
    return items.reverse();
  }

  /** Preserves order. Returns `this` if every item is kept. */
  filter(keep: (value: T) => boolean): PersistentDeque<T> {
    const kept: T[] = [];
    for (const value of this) if (keep(value)) kept.push(value);
    return kept.length === this.size ? this : createDeque(kept);
  }

  /** A new array, front to back. */
  toArray(): T[] {
    return [...this];
  }

  /** Front to back. */
  *[Symbol.iterator](): Generator<T> {
    for (let link = this.head; link !== undefined; link = link.next) yield link.value;
    for (let i = this.offset; i < this.middle.length; i += 1) yield this.middle[i] as T;
    if (this.tail !== undefined) yield* this.tailItems();
  }
}

const EMPTY = new PersistentDeque<never>(0, undefined, [], 0, undefined);

/** Returns the shared empty deque. */
export function emptyDeque<T>(): PersistentDeque<T> {
  return EMPTY as unknown as PersistentDeque<T>;
}

/** Creates a deque from items in front-to-back order. */
export function createDeque<T>(items: Iterable<T>): PersistentDeque<T> {
  const middle = [...items];
  return middle.length === 0 ? emptyDeque<T>() : new PersistentDeque(middle.length, undefined, middle, 0, undefined);
}
