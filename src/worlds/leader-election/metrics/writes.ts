import { type Fence, isStale, NO_FENCE, passFence } from '../protocol/fence.ts';
import type { Entry, Kind } from '../types.ts';

/** How many writes reached storage, and how many of them were stale (see `isStale`). */
export type WriteCounts = {
  readonly fence: Fence;
  readonly accepted: number;
  readonly refused: number;
  readonly staleAccepted: number;
  readonly staleRefused: number;
};

export const EMPTY_WRITE_COUNTS: WriteCounts = {
  fence: NO_FENCE,
  accepted: 0,
  refused: 0,
  staleAccepted: 0,
  staleRefused: 0,
};

export const WRITE_KINDS: readonly Kind[] = ['writeAccepted', 'writeRefused'];

export function countWrite(before: WriteCounts, { kind, data }: Entry<'writeAccepted' | 'writeRefused'>): WriteCounts {
  const { token, from } = data;
  const stale = isStale(before.fence, token, from) ? 1 : 0;
  if (kind === 'writeRefused') {
    return { ...before, refused: before.refused + 1, staleRefused: before.staleRefused + stale };
  }
  return {
    ...before,
    fence: passFence(before.fence, token, from),
    accepted: before.accepted + 1,
    staleAccepted: before.staleAccepted + stale,
  };
}
