/**
 * Addresses: `<kind>-<number>` from 1 (`worker-2`), or only a kind where there is one (`dead-letter-queue`).
 * Their natural order is by kind, then by number: `broker`, `worker-2`, `worker-10`.
 */
import { invariant } from './invariant.ts';
import type { Address } from './types.ts';

/** A parsed address. `number` is undefined for the only process of its kind. */
export type AddressParts = { readonly kind: string; readonly number: number | undefined };

/** At most 15 digits, so the number is exact. No leading zero, so each address has one spelling. */
const NUMBERED_ADDRESS = /^(.+)-([1-9][0-9]{0,14})$/;

/** The address of the n-th process of a kind (from 1). Without `n`, the address of the only one. */
export function createAddress(kind: string, n?: number): Address {
  if (n === undefined) return kind;
  invariant(Number.isSafeInteger(n) && n >= 1, `addresses count from 1, not ${n}`);
  let cached = addressCache.get(kind);
  if (cached === undefined) {
    cached = [];
    addressCache.set(kind, cached);
  }
  if (n > MAX_CACHED_ADDRESSES) return `${kind}-${n}`;
  cached[n] ??= intern(`${kind}-${n}`);
  return cached[n];
}

/** Size limit of the parse cache, and of the address cache of each kind. */
const MAX_CACHED_ADDRESSES = 1_000;

/** Addresses are interned, so that comparing them is a pointer comparison. */
const addressCache = new Map<string, Address[]>();
const parseCache = new Map<Address, AddressParts>();

/** Interns a string: JavaScript engines intern property names. */
function intern(text: string): string {
  return Object.keys({ [text]: true })[0]!;
}

/** The inverse of `createAddress`. */
export function parseAddress(address: Address): AddressParts {
  const cached = parseCache.get(address);
  if (cached !== undefined) return cached;
  const parts = splitAddress(address);
  if (parseCache.size < MAX_CACHED_ADDRESSES) parseCache.set(address, parts);
  return parts;
}

function splitAddress(address: Address): AddressParts {
  const match = NUMBERED_ADDRESS.exec(address);
  if (match === null) return { kind: address, number: undefined };
  return { kind: intern(match[1] as string), number: Number(match[2]) };
}

/** The group that stands for every process of a kind that a command doesn't name otherwise: `other-workers`. */
export const getGroupName = (kind: string): string => `other-${kind}s`;

/** Comparator for natural order. Returns 0 only for equal addresses. Kinds are compared by UTF-16 code unit. */
export function compareAddresses(a: Address, b: Address): number {
  if (a === b) return 0;
  const left = parseAddress(a);
  const right = parseAddress(b);
  if (left.kind !== right.kind) return left.kind < right.kind ? -1 : 1;
  return (left.number ?? 0) - (right.number ?? 0);
}

/** Formats an address for prose: `worker-2` → "worker 2". */
export function formatAddress(address: Address): string {
  const { kind, number } = parseAddress(address);
  return number === undefined ? kind : `${kind} ${number}`;
}
