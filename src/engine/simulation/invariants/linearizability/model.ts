import type { Micros } from '../../kernel/types.ts';

/** The output of an operation that has not returned. */
export const UNKNOWN: unique symbol = Symbol('unknown');
export type Unknown = typeof UNKNOWN;

/**
 * An object's sequential specification (Herlihy & Wing, "Linearizability", 1990). All methods are pure. The object must
 * be deterministic: state and input determine the output and the next state, so a step with `UNKNOWN` reaches the same
 * state as a step with the real output.
 */
export interface Model<S, I, O> {
  /** The state of each key before its first operation. */
  readonly initial: S;
  /** The key of the object that an input acts on. Linearizability is local, so each key is checked separately. */
  partition(input: I): string;
  /** Whether the object can give this output in this state, and the next state. Always `ok` for `UNKNOWN`. */
  step(state: S, input: I, output: O | Unknown): { readonly ok: boolean; readonly state: S };
  /** Must be equal exactly for equal states. */
  stateKey(state: S): string;
  /** Whether this output is still reachable from this state. Used to prune the search. Defaults to true. */
  canStillAnswer?(state: S, input: I, output: O): boolean;
  /** Whether a call overwrites the state without looking at it. */
  isBlindWrite?(input: I): boolean;
  /** Whether a call leaves every state as it is. */
  isRead?(input: I): boolean;
  /**
   * The output that the object would give in this state. By default every state is assumed to give a different one.
   * Identifying read-only operations makes the check much faster, since they need not be ordered among the others.
   */
  answer?(state: S, input: I): OperationAnswer;
  /** Describes an operation, to follow the client's name: "read x = 1". */
  describe(input: I, output: O | Unknown): string;
  /** What a key's state is, as a clause: "x was 1". */
  describeState(state: S, key: string): string;
}

type OperationAnswer = {
  /** Must be equal exactly for equal outputs. */
  readonly key: string;
  /** Whether an operation with this output leaves every state unchanged, such as a read or a refusal. */
  readonly isReadOnly: boolean;
};

/** The start of an operation. */
export type Invocation<I> = {
  /** Unique in its history. */
  readonly id: string;
  readonly client: string;
  /** Defaults to the model's `partition` of the input. */
  readonly key?: string;
  readonly input: I;
  readonly atMicros: Micros;
  /** The trace entry at which it began. */
  readonly entryId: number;
};

/** An abandoned operation will never return. It may have taken effect, may do so later, or never. */
type OperationOutcome<O> =
  | { readonly kind: 'open' }
  | { readonly kind: 'abandoned' }
  | { readonly kind: 'returned'; readonly output: O; readonly atMicros: Micros; readonly entryId: number };

export type Operation<I, O> = {
  readonly id: string;
  readonly client: string;
  readonly key: string;
  readonly input: I;
  readonly invokedAtMicros: Micros;
  readonly invokedEntryId: number;
  readonly outcome: OperationOutcome<O>;
};

export function createOpenOperation<I>(invocation: Invocation<I>, key: string): Operation<I, never> {
  return {
    id: invocation.id,
    client: invocation.client,
    key,
    input: invocation.input,
    invokedAtMicros: invocation.atMicros,
    invokedEntryId: invocation.entryId,
    outcome: { kind: 'open' },
  };
}
