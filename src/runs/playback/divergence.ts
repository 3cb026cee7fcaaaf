import { type ChunkedVector, emptyVector } from '#engine/simulation/kernel/chunkedVector.ts';
import type { Fold, Micros } from '#engine/simulation/kernel/types.ts';
import type { Frame } from './types.ts';

/** Resolution of the divergence time: less than a pixel of the timeline. */
const STEP_MICROS: Micros = 50_000;

type TraceDigests = {
  /**
   * Running hash of who did what. Reasons and counts are excluded, so that rules with the same outcome hash the same.
   */
  readonly digest: number;
  /** The digest at the end of each step. */
  readonly steps: ChunkedVector<number>;
};

/** Hashes the trace step by step, so that two runs can be compared without storing their traces. */
export const divergenceFold: Fold<TraceDigests> = {
  id: 'course',
  entryKinds: 'everything',
  start: { digest: 0, steps: emptyVector() },
  step({ digest, steps }, { kind, address, atMicros, data }) {
    const due = Math.floor(atMicros / STEP_MICROS);
    let closed = steps;
    while (closed.size < due) closed = closed.append(digest);
    return { digest: chainHash(`${atMicros} ${kind} ${address} ${data.to} ${data.itemId}`, digest), steps: closed };
  },
};

/** FNV-1a, chained to a previous hash. */
function chainHash(text: string, before: number): number {
  let digest = before ^ 0x811c9dc5;
  for (let index = 0; index < text.length; index++) digest = Math.imul(digest ^ text.charCodeAt(index), 0x01000193);
  return digest;
}

/** When two runs first differ, or undefined while they are identical. */
export function findDivergenceMicros(first: Frame, second: Frame): Micros | undefined {
  const [a, b] = [first, second].map((frame) => frame.fold<TraceDigests | undefined>(divergenceFold.id)?.steps);
  if (a === undefined || b === undefined) return undefined;
  const length = Math.min(a.size, b.size);
  // Digests that differ once differ from then on, which allows a binary search.
  if (length === 0 || a.get(length - 1) === b.get(length - 1)) return undefined;
  let [lastEqual, firstDifferent] = [-1, length - 1];
  while (firstDifferent - lastEqual > 1) {
    const middle = Math.floor((lastEqual + firstDifferent) / 2);
    if (a.get(middle) === b.get(middle)) lastEqual = middle;
    else firstDifferent = middle;
  }
  return firstDifferent * STEP_MICROS;
}
