import type { Effect, Env, Parameters } from '../kernel/types.ts';

/** An event as the interpreter sees it. `typedMachine.ts` has the exact types that a machine's functions get. */
export type MachineEvent = { readonly type: string; readonly env: Env; readonly [field: string]: unknown };

/**
 * A machine's data, and the effects that wait to be collected. Only XState fills the outbox, when tests run a machine with it.
 * It is empty in every stored state, and actions neither read nor return it.
 */
export type MachineContext<D> = D & { readonly outbox: readonly Effect[] };

/**
 * The effects of an action, in order, and either the `data` that changed or all of it as `next`. `next` is used as it is; `data`
 * is merged into a copy of the context, which costs more than most actions.
 */
export type ActionResult<D, E = Effect> = {
  readonly data?: Partial<D>;
  readonly next?: D;
  readonly effects?: readonly E[];
};

export type Action<D> = (data: D, event: MachineEvent) => ActionResult<D>;

/** Guards may not draw random numbers: they can be evaluated more than once. */
export type Guard<D> = (data: D, event: MachineEvent) => boolean;

/** In milliseconds, fractions allowed. Delays may draw random numbers. */
export type Delay<D> = (data: D, event: MachineEvent) => number;

/** How the statechart shows a state. */
export type StateMeta<P = Parameters> = {
  /** Replaces the name that is derived from the state's key. */
  readonly label?: string;
  /** Under other parameters the state is hidden until a process enters it. */
  showIf?(params: P): boolean;
};

/** How the statechart shows a transition. Its label is the transition's `description`. */
export type TransitionMeta<P = Parameters> = {
  /** Hidden until a process takes it. */
  readonly isRare?: true;
  /** Under other parameters the transition is hidden until a process takes it. */
  showIf?(params: P): boolean;
};
