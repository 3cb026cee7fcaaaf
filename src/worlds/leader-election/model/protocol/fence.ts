import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Token } from './messages.ts';

/*
 * A write is stale if a newer leader has already written, and late if a newer lease has been granted. Fencing tokens stop only the
 * stale ones. No process reads this: storage has its own checks, which can be switched off.
 */

/** The highest token accepted so far, the coordinator that wrote last with it, and those that had it before. */
export type Fence = {
  readonly token: Token;
  /** The last writer with this token. */
  readonly by: Address | undefined;
  /** Earlier writers with the same token, whose writes are now stale. */
  readonly overtaken: readonly Address[];
};

export const NO_FENCE: Fence = { token: 0, by: undefined, overtaken: [] };

/**
 * Whether storage has already accepted a higher token, or a write of a later leader with the same token. (The
 * second case needs tokens that don't rise with every grant.)
 */
export function isStale(fence: Fence, token: Token, from: Address): boolean {
  return token < fence.token || (token === fence.token && fence.overtaken.includes(from));
}

export type LeaseGrant = { readonly token: Token; readonly holder: Address };

/** Whether the latest grant is newer than the write's. A learner's program may send no token, which is 0. */
export function isLate(latestGrant: LeaseGrant | undefined, token: Token, from: Address): boolean {
  if (latestGrant === undefined) return false;
  return from !== latestGrant.holder || (token > 0 && token < latestGrant.token);
}

/** The fence after an accepted write. A stale write doesn't change it. */
export function passFence(fence: Fence, token: Token, from: Address): Fence {
  if (isStale(fence, token, from)) return fence;
  if (token > fence.token) return { token, by: from, overtaken: [] };
  if (fence.by === undefined || fence.by === from) return fence;
  return { token, by: from, overtaken: [...fence.overtaken, fence.by] };
}
