import type { Address, Micros } from '../../../kernel/types.ts';
import type { ActingLeader } from '../protocol/actingLeaders.ts';
import { type Fence, NO_FENCE } from '../protocol/fence.ts';
import type { Entry } from '../types.ts';

/** How a promise was broken first. */
export type Broken = { readonly atMicros: Micros; readonly entryId: number; readonly because: string };

/**
 * A state that a promise forbids. The promise breaks as soon as time passes in this state, or when one of the coordinators in `by`
 * writes to storage. A leader that steps down in the same instant has done no harm.
 */
export type Fault = {
  readonly atMicros: Micros;
  readonly entryId: number;
  readonly because: string;
  /** If one of these writes to storage, the promise breaks at once. */
  readonly by: readonly Address[];
};

/** The state of the promises about leaders and their writes. They share one fold (`watch.ts`). */
export type ElectionHistory = {
  readonly acting: readonly ActingLeader[];
  /** The present faults, by promise. */
  readonly faults: { readonly [promise: string]: Fault };
  readonly fence: Fence;
  /** The number of the last write on storage's disk that was checked. */
  readonly written: number;
  readonly broken: { readonly [promise: string]: Broken };
};

export const NO_HISTORY: ElectionHistory = { acting: [], faults: {}, fence: NO_FENCE, written: 0, broken: {} };

/** Remembers that a promise was broken, if it is the first time. */
export function breaks(history: ElectionHistory, promise: string, broken: Broken): ElectionHistory {
  if (history.broken[promise] !== undefined) return history;
  const { atMicros, entryId, because } = broken;
  return { ...history, broken: { ...history.broken, [promise]: { atMicros, entryId, because } } };
}

/** A fault begins with this entry, or continues. `undefined` ends it. */
export function setFault(
  history: ElectionHistory,
  promise: string,
  fault: Omit<Fault, 'atMicros' | 'entryId'> | undefined,
  { atMicros, id }: Entry,
): ElectionHistory {
  const known = history.faults[promise];
  if (fault === undefined) {
    if (known === undefined) return history;
    const { [promise]: _, ...faults } = history.faults;
    return { ...history, faults };
  }
  if (known?.because === fault.because) return history;
  return { ...history, faults: { ...history.faults, [promise]: { ...fault, atMicros, entryId: id } } };
}

/** Time has passed up to this instant, so faults that began earlier have lasted and break their promises. */
export function letTimePass(history: ElectionHistory, nowMicros: Micros): ElectionHistory {
  let after = history;
  for (const promise of Object.keys(history.faults)) {
    const fault = history.faults[promise]!;
    if (fault.atMicros < nowMicros) after = breaks(after, promise, fault);
  }
  return after;
}
