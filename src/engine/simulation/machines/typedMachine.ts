import { assign } from 'xstate';
import type { Address, Command, Effect, Env, Fact, Message, Parameters, SetEffect } from '../kernel/types.ts';
import type { ActionResult, MachineContext, StateMeta, TransitionMeta } from './types.ts';

/** The types of one machine. Use `never` for what it doesn't have. */
export type MachineSpec = {
  readonly data: object;
  readonly params: Parameters;
  readonly receives: Message;
  readonly sends: Message;
  readonly facts: Fact;
  readonly commands: Command;
  /** The names used with `startTimer`, without any `:id` suffix. Delays of `after` don't belong here. */
  readonly timers: string;
  readonly disk: unknown;
};

type TimerName<T extends string> = T | `${T}:${string}`;

// The conditional types map each member of a union to its own event. They mirror `machineEvent.ts`.
type MessageEvent<M> = M extends Message ? { type: M['kind']; from: Address; message: M } : never;
type TimerEvent<T> = T extends string ? { type: `timer.${T}`; name: TimerName<T> } : never;
type CommandEvent<C> = C extends Command ? { type: `command.${C['do']}`; command: C } : never;

type AnyEvent<S extends MachineSpec> = { readonly env: Env<S['params']> } & (
  | MessageEvent<S['receives']>
  | TimerEvent<S['timers']>
  | CommandEvent<S['commands']>
  | { type: 'boot'; disk: S['disk'] | undefined }
  | { type: 'parameterChanged'; name: keyof S['params'] }
  | { type: 'diskSynced' }
  | { type: 'leaveRequested'; isTerminated?: boolean }
);

/** What every event has. */
export type BaseEvent<S extends MachineSpec> = {
  readonly type: AnyEvent<S>['type'] | `xstate.after.${string}`;
  readonly env: Env<S['params']>;
};

/** The machine's events of the given types. */
export type EventOf<S extends MachineSpec, Type extends AnyEvent<S>['type']> = Extract<AnyEvent<S>, { type: Type }>;

export type EffectOf<S extends MachineSpec> = Effect<
  S['disk'],
  S['sends'],
  S['facts'],
  TimerName<S['timers']>,
  SetEffect<S['params']>
>;

/** What the machine's actions return. */
export type ResultOf<S extends MachineSpec> = ActionResult<S['data'], EffectOf<S>>;

/**
 * The type of a machine's config. Annotate the config with it: `createMachine({...})` is generic, so TypeScript doesn't
 * report misspelled keys in a config that is passed inline.
 */
export type ConfigOf<Setup> = Setup extends { createMachine(config: infer Config): unknown } ? Config : never;

/**
 * Returns the `types` for XState's `setup()`, and wrappers that turn pure functions into its guards, actions and delays.
 *
 * A wrapped function sees only `event.env`. To read more, name the events: `on('received').action(...)`. `machineProcess`
 * throws if the machine uses that action on any other event.
 */
export function typedMachine<S extends MachineSpec>() {
  type Params = S['params'];
  type Context = MachineContext<S['data']>;
  type Args = { readonly context: Context; readonly event: AnyEvent<S> };
  type Plain<Event, Result> = (data: S['data'], event: Event) => Result;

  // Each wrapper is what XState expects, and carries the plain function for the flat table.
  function createWrappers<Event>(eventTypes?: readonly string[]) {
    // `flatMachine.ts` checks that the machine uses the function only on these events.
    const call = <Result>(plain: Plain<Event, Result>, { context, event }: Args) => plain(context, event as Event);
    const wrap = <Result>(plain: Plain<Event, Result>) =>
      Object.assign((args: Args) => call(plain, args), { plain, eventTypes });
    const action = (plain: Plain<Event, ResultOf<S>>) => {
      const assignment = assign<Context, AnyEvent<S>, undefined, AnyEvent<S>, never>((args) => {
        const { context } = args;
        const { data, next, effects = [] } = call(plain, args);
        return { ...context, ...(next ?? data), outbox: [...context.outbox, ...effects] };
      });
      return Object.assign(assignment, { plain, eventTypes });
    };
    return { action, guard: wrap<boolean>, delay: wrap<number> };
  }

  const wrappers = createWrappers<BaseEvent<S>>();
  const types: {
    context?: Context;
    events?: AnyEvent<S>;
    meta?: StateMeta<Params>;
    transitionMeta?: TransitionMeta<Params>;
  } = {};
  return {
    types,
    ...wrappers,
    /** A guard that reads only parameters. The statechart leaves out the transitions that it rules out. */
    paramGuard: (paramGuard: (params: Params) => boolean) =>
      Object.assign(
        wrappers.guard((_, { env }) => paramGuard(env.parameters)),
        { paramGuard },
      ),
    on: <Type extends AnyEvent<S>['type']>(...eventTypes: Type[]) =>
      createWrappers<Extract<AnyEvent<S>, { type: Type }>>(eventTypes),
  };
}
