import type { EntryKind, Fold, Micros, Parameters, WorldTypes, WorldView } from '../kernel/types.ts';

/**
 * A checker's result. `pending`: the invariant can still be met. `unknown`: undecided, which never counts as `kept`.
 */
export type Verdict =
  | { readonly kind: 'kept' }
  | { readonly kind: 'broken'; readonly atMicros: Micros; readonly entryId: number; readonly because: string }
  | { readonly kind: 'pending'; readonly because: string }
  | { readonly kind: 'unknown'; readonly because: string };

/** Operations that contradict each other, from the first one's start until the violation. */
export type ViolationWindow = {
  /** What is wrong with them: "not linearizable". */
  readonly label: string;
  readonly fromMicros: Micros;
  readonly toMicros: Micros;
  /** The trace entries that began them. */
  readonly entryIds: readonly number[];
};

/** The state of a run at the moment of a verdict. */
export type VerdictContext<W extends WorldTypes = WorldTypes> = {
  readonly atMicros: Micros;
  readonly view: WorldView<W>;
};

/**
 * Checks one invariant over the trace, with a read-only view of processes and disks. The same checker drives the UI's
 * indicator, tests, the grader and the search for violations.
 */
export interface Checker<S = unknown, W extends WorldTypes = WorldTypes, Kind extends EntryKind<W> = EntryKind<W>>
  extends Fold<S, W, Kind> {
  /** A short name for the UI: "No job is lost". */
  readonly title: string;
  /** The invariant in one plain sentence. */
  readonly sentence: string;
  /** In a world with many invariants: the UI lists it only on request, or if it is violated. */
  readonly isSecondary?: boolean;
  /** For an invariant whose texts name a setting's value. `title` and `sentence` are then those for its default. */
  describe?(parameters: W['params']): Pick<Checker, 'title' | 'sentence' | 'isSecondary'>;
  verdict(state: S, ending: VerdictContext<W>): Verdict;
  /** For an invariant that operations violate together: those behind its `broken` verdict. */
  findWindow?(state: S): ViolationWindow | undefined;
}

/** A world's checkers, with their texts for a run with these parameters. */
export const describeCheckers = (
  { checkers }: { readonly checkers: readonly Checker[] },
  parameters: Parameters,
): readonly Checker[] => checkers.map((checker) => ({ ...checker, ...checker.describe?.(parameters) }));
