import * as fc from 'fast-check';
import { type AnyStateMachine, createMachine } from 'xstate';
import { act, delay, when } from './untypedMachine.ts';

/** The context of a random machine: a counter and the last random number. */
type Data = { readonly count: number; readonly drawn: number };

/** The events that a random machine may handle. */
export const EVENTS = ['a', 'b', 'c'] as const;

/** A node of the state tree, before transitions are added. */
type StateNode = { readonly key: string; readonly parent: StateNode | undefined; readonly children: StateNode[] };

type Config = Record<string, unknown>;

/**
 * A random machine up to three levels deep that uses every supported feature: guards, `always`, `after` with numeric
 * and named delays, `entry` and `exit`, actions on initial transitions, `reenter`, child, sibling and absolute targets,
 * targetless transitions, and transitions that are never enabled. Its actions emit effects that reveal their order and
 * the data that they saw.
 */
export function randomMachine(g: fc.GeneratorValue): AnyStateMachine {
  const upTo = (max: number) => g(fc.nat, { max });
  const oneIn = (n: number) => upTo(n - 1) === 0;
  const pick = <T>(list: readonly T[]): T => list[upTo(list.length - 1)]!;
  let labels = 0;

  const root: StateNode = { key: 'm', parent: undefined, children: [] };
  const all: StateNode[] = [];
  function grow(parent: StateNode, depth: number, count: number): void {
    for (let n = 0; n < count; n++) {
      const state: StateNode = { key: `s${n}`, parent, children: [] };
      parent.children.push(state);
      all.push(state);
      if (depth < 3 && oneIn(depth === 1 ? 2 : 3)) grow(state, depth + 1, 1 + upTo(2));
    }
  }
  grow(root, 1, 2 + upTo(2));

  function action(): unknown {
    const label = `act-${++labels}`;
    const kind = upTo(5);
    return act<Data>((data, event) => {
      const { count, drawn } = data;
      const note = { kind: 'note', fact: { kind: label, count, drawn, heard: event.type } } as const;
      if (kind === 0) return {};
      if (kind === 1) return { data, effects: [] };
      if (kind === 2) return { data: { ...data, count: count + 1 }, effects: [note, note] };
      if (kind === 3) return { data: { drawn: event.env.random(label) } };
      if (kind === 4) return { data: { count: count + 1 } };
      return { effects: [note] };
    });
  }
  const actions = (max: number) => Array.from({ length: upTo(max) }, action);

  function guard(): unknown {
    const modulus = 2 + upTo(2);
    const remainder = upTo(modulus - 1);
    const kind = upTo(2);
    const test = when<Data>((data, event) =>
      kind === 0 ? data.drawn < 0.5 : kind === 1 ? event.type.length % 2 === 1 : data.count % modulus === remainder,
    );
    // Also cover plain function guards that weren't made by `when`.
    return oneIn(4) ? (args: { context: unknown; event: unknown }) => test(args) : test;
  }

  function target(from: StateNode): string {
    const to = pick(all);
    if (from.parent !== undefined && to.parent === from.parent && oneIn(2)) return to.key;
    if (to.parent === from && oneIn(2)) return `.${to.key}`;
    return getStateId(to);
  }

  function transition(from: StateNode, mustBeGuarded: boolean): Config {
    return {
      ...((mustBeGuarded || !oneIn(3)) && { guard: guard() }),
      ...(!oneIn(4) && { target: oneIn(6) ? getStateId(from) : target(from) }),
      ...(oneIn(3) && { reenter: true }),
      ...(oneIn(2) && { actions: actions(2) }),
    };
  }

  function candidates(from: StateNode, mustBeGuarded = false): unknown {
    if (!mustBeGuarded && oneIn(12)) return undefined;
    if (!mustBeGuarded && oneIn(6)) return target(from);
    const list = Array.from({ length: 1 + upTo(2) }, () => transition(from, mustBeGuarded));
    return list.length === 1 && oneIn(2) ? list[0] : list;
  }

  function eventHandlers(from: StateNode): Config {
    return Object.fromEntries(EVENTS.filter(() => oneIn(2)).map((event) => [event, candidates(from)]));
  }

  function config(state: StateNode): Config {
    const after: Config = {};
    if (oneIn(4)) after[String(upTo(3))] = candidates(state, true);
    if (oneIn(5)) after[pick(['drawn', 'counted', 'fixed'])] = candidates(state) ?? getStateId(state);
    const initial = state.children.length === 0 ? undefined : pick(state.children).key;
    return {
      ...(oneIn(2) && { entry: actions(2) }),
      ...(oneIn(2) && { exit: actions(2) }),
      ...(oneIn(3) && { always: candidates(state, !oneIn(8)) ?? [] }),
      on: eventHandlers(state),
      after,
      ...(initial !== undefined && {
        initial: oneIn(2) ? initial : { target: initial, actions: actions(1) },
        states: childConfigs(state),
      }),
    };
  }

  function childConfigs(state: StateNode): Config {
    return Object.fromEntries(state.children.map((child) => [child.key, config(child)]));
  }

  const chart = {
    id: 'm',
    context: { count: 0, drawn: 0, outbox: [] },
    initial: 'off',
    // Low, so that infinite `always` loops end quickly and long finite chains sometimes hit the limit too.
    options: { maxIterations: 1 + upTo(5) },
    on: eventHandlers(root),
    exit: actions(1),
    states: { off: { on: { boot: { target: getStateId(pick(all)), actions: actions(1) } } }, ...childConfigs(root) },
  };
  return createMachine(chart as never).provide({
    delays: {
      drawn: delay<Data>((data, { env }) => data.count + env.random('delay')),
      counted: ({ context }: { context: Data }) => context.count / 7,
      fixed: 2.5,
    },
  } as never);
}

function getStateId(state: StateNode): string {
  return state.parent === undefined ? `#${state.key}` : `${getStateId(state.parent)}.${state.key}`;
}
