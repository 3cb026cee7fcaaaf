/**
 * An immutable, bounded histogram of durations, for quantiles without keeping the values: log-linear buckets, as in
 * Gil Tene's HdrHistogram. Values below 128 have a bucket each; above, each doubling has 64 buckets of the same width.
 * So a bucket is at most 1/64 of its values wide, and a quantile, read as the bucket's middle, is off by at most 0.8 %.
 */
import { invariant } from './invariant.ts';
import type { Micros } from './types.ts';

/** Buckets in a block. Block 0 holds 0 to 63, block 1 holds 64 to 127, block b holds 64·2^(b−1) to 128·2^(b−1) − 1. */
const BUCKETS_PER_BLOCK = 64;

type Block = { readonly total: number; readonly counts: readonly number[] };

const EMPTY_BLOCK: Block = { total: 0, counts: new Array<number>(BUCKETS_PER_BLOCK).fill(0) };

/** Finds the value's power-of-two range by counting leading zeros. `Math.log` is not deterministic across engines. */
function blockIndex(value: number): number {
  const upper = Math.floor(value / 0x1_0000_0000);
  const bitCount = upper > 0 ? 64 - Math.clz32(upper) : 32 - Math.clz32(value);
  return bitCount <= 6 ? 0 : bitCount - 6;
}

/** 2^(block − 1), the width of a block's buckets; 1 in block 0. */
function bucketWidth(block: number): number {
  let width = 1;
  for (let i = 1; i < block; i += 1) width *= 2;
  return width;
}

function bucketIndex(value: number, block: number): number {
  return block === 0 ? value : Math.floor(value / bucketWidth(block)) - BUCKETS_PER_BLOCK;
}

/** The lower bound of a bucket. */
function bucketLowerBound(block: number, bucket: number): number {
  return block === 0 ? bucket : (bucket + BUCKETS_PER_BLOCK) * bucketWidth(block);
}

/** An immutable histogram; start from `emptyHistogram()`. Values are integers from 0 to 2⁵³ − 1. */
export class Histogram {
  readonly count: number;
  /** The exact sum of the values, as long as it stays below 2⁵³ (285 years of microseconds). */
  readonly sum: number;
  /**
   * The greatest value, undefined if there is none. Exact while nothing is removed; after the greatest was removed, it
   * may be up to 1/64 too high.
   */
  readonly max: Micros | undefined;
  private readonly blocks: readonly (Block | undefined)[];

  /** Internal. Use `emptyHistogram()`. */
  constructor(count: number, sum: number, max: Micros | undefined, blocks: readonly (Block | undefined)[]) {
    this.count = count;
    this.sum = sum;
    this.max = max;
    this.blocks = blocks;
  }

  /** The exact mean, undefined if there is no value. */
  get mean(): number | undefined {
    return this.count === 0 ? undefined : this.sum / this.count;
  }

  /** Returns a histogram with `count` more occurrences of the value. */
  add(value: Micros, count = 1): Histogram {
    if (!Number.isSafeInteger(value) || value < 0)
      invariant(false, `a histogram takes whole numbers from 0, not ${value}`);
    if (!Number.isSafeInteger(count) || count < 0)
      invariant(false, `expected a whole number of values from 0, not ${count}`);
    if (count === 0) return this;
    const block = blockIndex(value);
    const blocks = this.changed(block, bucketIndex(value, block), count);
    const max = this.max === undefined || value > this.max ? value : this.max;
    return new Histogram(this.count + count, this.sum + value * count, max, blocks);
  }

  /** Removes one occurrence of a value that was added earlier. Used for sliding windows. */
  remove(value: Micros): Histogram {
    const block = blockIndex(value);
    const bucket = bucketIndex(value, block);
    if (!this.blocks[block]?.counts[bucket]) invariant(false, `${value} is removed from a histogram that lacks it`);
    if (this.count === 1) return emptyHistogram();
    const blocks = this.changed(block, bucket, -1);
    return new Histogram(this.count - 1, this.sum - value, maxAfterRemoval(blocks, this.max as Micros), blocks);
  }

  private changed(block: number, bucket: number, by: number): readonly (Block | undefined)[] {
    const old = this.blocks[block] ?? EMPTY_BLOCK;
    const counts = old.counts.slice();
    counts[bucket] = (counts[bucket] as number) + by;
    const blocks = this.blocks.slice();
    while (blocks.length < block) blocks.push(undefined);
    const total = old.total + by;
    blocks[block] = total === 0 ? undefined : { total, counts };
    return blocks;
  }

  /**
   * The p-quantile for p in [0, 1], by nearest rank (the ⌈p·count⌉-th smallest), to 0.8 %; undefined if there is no value.
   * `quantile(1)` is `max`.
   */
  quantile(p: number): Micros | undefined {
    if (!(p >= 0 && p <= 1)) invariant(false, `a quantile lies between 0 and 1, not at ${p}`);
    const { max } = this;
    if (max === undefined) return undefined;
    if (p === 1) return max;
    let rank = Math.max(1, Math.ceil(p * this.count));
    for (let b = 0; b < this.blocks.length; b += 1) {
      const block = this.blocks[b];
      if (block === undefined) continue;
      if (rank > block.total) {
        rank -= block.total;
        continue;
      }
      let bucket = 0;
      while (rank > (block.counts[bucket] as number)) {
        rank -= block.counts[bucket] as number;
        bucket += 1;
      }
      return Math.min(max, bucketLowerBound(b, bucket) + Math.floor(bucketWidth(b) / 2));
    }
    return max;
  }
}

/**
 * The maximum after a removal: unchanged while its bucket is not empty, otherwise the upper bound of the last non-empty
 * bucket.
 */
function maxAfterRemoval(blocks: readonly (Block | undefined)[], before: Micros): Micros {
  let b = blocks.length - 1;
  while (blocks[b] === undefined) b -= 1;
  const { counts } = blocks[b] as Block;
  let bucket = BUCKETS_PER_BLOCK - 1;
  while (counts[bucket] === 0) bucket -= 1;
  return Math.min(before, bucketLowerBound(b, bucket) + bucketWidth(b) - 1);
}

const EMPTY = new Histogram(0, 0, undefined, []);

/** Returns the shared empty histogram. */
export function emptyHistogram(): Histogram {
  return EMPTY;
}
