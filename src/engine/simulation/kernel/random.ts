/**
 * Counter-based random numbers: a draw is a hash of (seed, subject, counter). There is no shared generator state, so
 * call order doesn't matter, and an extra draw for one subject never affects another. Not cryptographically secure.
 */
import { mix32, rotateLeft } from './mix32.ts';

/** The 64-bit hash of a stream's name, as two 32-bit integers. */
export type SubjectHash = { readonly high: number; readonly low: number };

/** Hashes the UTF-16 units of a stream's name (`job:7:attempt:2`) to 64 bits. */
export function hashSubject(name: string): SubjectHash {
  let a = 0x9e3779b9 ^ name.length;
  let b = 0x243f6a88;
  // Two lanes with different multipliers, each fed by the other, in the manner of MurmurHash3.
  for (let i = 0; i < name.length; i += 1) {
    const unit = name.charCodeAt(i) + 1;
    a = (Math.imul(rotateLeft(a ^ Math.imul(unit, 0x239b961b), 19) + b, 5) + 0x561ccd1b) | 0;
    b = (Math.imul(rotateLeft(b ^ Math.imul(unit, 0xab0e9789), 17) + a, 5) + 0x0bcaa747) | 0;
  }
  for (let round = 0; round < 2; round += 1) {
    a = (a + mix32(b ^ 0x38b34ae5)) | 0;
    b = (b + mix32(a ^ 0xa1e38b93)) | 0;
  }
  return { high: a, low: b };
}

/**
 * The draw in [0, 1) that belongs to (seed, subject, counter), with 53 random bits.
 * @param seed integer from 0 to 2³² − 1
 * @param subject the stream's name; equal names are equal streams
 * @param counter integer from 0 to 2⁵³ − 1
 */
export function draw(seed: number, subject: string, counter: number): number {
  return drawFromHash(seed, hashSubject(subject), counter);
}

/** Like `draw`, with a precomputed subject hash. */
export function drawFromHash(seed: number, { high, low }: SubjectHash, counter: number): number {
  // A Feistel network. Every step is invertible, so two counters of one stream never give the same 64 bits.
  let a = high ^ (seed | 0);
  let b = low;
  b = (b + mix32(a + 0x3c6ef372)) | 0;
  a = (a + mix32(b ^ 0x510e527f)) | 0;
  b ^= counter | 0;
  a ^= Math.floor(counter / 0x1_0000_0000) | 0;
  a = (a + mix32(b ^ 0x1f83d9ab)) | 0;
  b = (b + mix32(a ^ 0x5be0cd19)) | 0;
  a = (a + mix32(b ^ 0x6a09e667)) | 0;
  b = (b + mix32(a ^ 0x3b67ae85)) | 0;
  return ((a >>> 5) * 0x400_0000 + (b >>> 6)) / 0x20_0000_0000_0000;
}
