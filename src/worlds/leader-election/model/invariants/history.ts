import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { ActingLeader } from '../protocol/actingLeaders.ts';
import { type Fence, NO_FENCE } from '../protocol/fence.ts';
import type { Entry } from '../types.ts';

/** The first violation of an invariant. */
export type ElectionViolation = { readonly atMicros: Micros; readonly entryId: number; readonly because: string };

/**
 * A state that an invariant forbids. It becomes a violation as soon as time passes in this state, or when a coordinator
 * in `by` writes to storage. A leader that steps down in the same instant has done no harm.
 */
export type PendingViolation = {
  readonly atMicros: Micros;
  readonly entryId: number;
  readonly because: string;
  /** A write to storage by one of these coordinators violates the invariant immediately. */
  readonly by: readonly Address[];
};

/** The state of the fold that the leader and write invariants share (`checkElection`). */
export type ElectionInvariantHistory = {
  readonly acting: readonly ActingLeader[];
  /** The pending violations, by invariant id. */
  readonly faults: { readonly [invariantId: string]: PendingViolation };
  readonly fence: Fence;
  /** The sequence number of the last checked write on storage's disk. */
  readonly written: number;
  readonly broken: { readonly [invariantId: string]: ElectionViolation };
};

export const EMPTY_ELECTION_HISTORY: ElectionInvariantHistory = {
  acting: [],
  faults: {},
  fence: NO_FENCE,
  written: 0,
  broken: {},
};

/** Records a violation, unless the invariant already has one. */
export function recordViolation(
  history: ElectionInvariantHistory,
  invariantId: string,
  broken: ElectionViolation,
): ElectionInvariantHistory {
  if (history.broken[invariantId] !== undefined) return history;
  const { atMicros, entryId, because } = broken;
  return { ...history, broken: { ...history.broken, [invariantId]: { atMicros, entryId, because } } };
}

/** Starts or continues a pending violation at this entry. `undefined` clears it. */
export function setPendingViolation(
  history: ElectionInvariantHistory,
  invariantId: string,
  pending: Omit<PendingViolation, 'atMicros' | 'entryId'> | undefined,
  { atMicros, id }: Entry,
): ElectionInvariantHistory {
  const known = history.faults[invariantId];
  if (pending === undefined) {
    if (known === undefined) return history;
    const { [invariantId]: _, ...faults } = history.faults;
    return { ...history, faults };
  }
  if (known?.because === pending.because) return history;
  return { ...history, faults: { ...history.faults, [invariantId]: { ...pending, atMicros, entryId: id } } };
}

/** Turns the pending violations that started before `nowMicros` into violations. */
export function confirmPendingViolations(
  history: ElectionInvariantHistory,
  nowMicros: Micros,
): ElectionInvariantHistory {
  let after = history;
  for (const invariantId of Object.keys(history.faults)) {
    const pending = history.faults[invariantId]!;
    if (pending.atMicros < nowMicros) after = recordViolation(after, invariantId, pending);
  }
  return after;
}
