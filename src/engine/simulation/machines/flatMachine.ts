import type { AnyStateMachine, AnyStateNode, AnyTransitionDefinition } from 'xstate';
import type { Effect, Parameters, StateTransition } from '../kernel/types.ts';
import { AFTER_PREFIX } from './machineEvent.ts';
import type { Action, Delay, Guard, MachineEvent, TransitionMeta } from './types.ts';

/*
 * Compiles a machine to a flat table: for each leaf state, what happens at each event. XState computes at every event which states
 * are exited and entered. Without history and parallel states that depends only on the state and the transition, so it can be
 * computed once. The algorithm is SCXML's (https://www.w3.org/TR/scxml/#AlgorithmforSCXMLInterpretation), as XState implements it.
 * Tests compare the table with XState at every step, and `tests/support/refusals.ts` lists the unsupported features.
 */

/** One step of a transition: run an action, or start or cancel the timer of an `after`. */
type Instruction<D> =
  | { readonly do: 'run'; readonly action: Action<D> }
  | { readonly do: 'start'; readonly name: string; readonly delay: number | Delay<D> }
  | { readonly do: 'cancel'; readonly effect: Effect };

export type FlatTransition<D> = {
  readonly guard: Guard<D> | undefined;
  /** Exit actions, the transition's own actions and entry actions, in this order. */
  readonly instructions: readonly Instruction<D>[];
  readonly to: FlatNode<D>;
  /** It changes neither data nor state, so it ends a chain of `always` transitions. */
  readonly isNoOp: boolean;
  /** Its arrow in the statechart. A transition that stays in its state has one only if that state describes it. */
  readonly arrow: StateTransition | undefined;
  readonly meta: TransitionMeta | undefined;
  /** Present if the guard reads only parameters. */
  readonly paramGuard: ((params: Parameters) => boolean) | undefined;
};

/** A leaf state. */
export type FlatNode<D> = {
  /** Its path: `idle`, `working.storing`. */
  readonly name: string;
  /** Candidates by event type, its own before its ancestors'. The first whose guard passes is taken. */
  readonly on: ReadonlyMap<string, readonly FlatTransition<D>[]>;
  readonly always: readonly FlatTransition<D>[];
};

export type FlatMachine<D> = {
  readonly id: string;
  readonly initial: FlatState<D>;
  /** More transitions at one event count as an endless loop of `always`. */
  readonly maxTransitions: number;
};

export type FlatState<D> = {
  readonly node: FlatNode<D>;
  readonly context: D;
  /** The arrows that the latest event took. */
  readonly lastTransitions: readonly StateTransition[] | undefined;
};

/** XState has no limit unless the machine sets `maxIterations`. */
const DEFAULT_MAX_TRANSITIONS = 1_000;

type MutableNode<D> = {
  readonly name: string;
  readonly on: Map<string, FlatTransition<D>[]>;
  readonly always: FlatTransition<D>[];
};

/** Throws if the machine uses a feature that the table doesn't support. */
export function compileMachine<D>(machine: AnyStateMachine): FlatMachine<D> {
  const { root } = machine;
  const nodes = new Map(
    getLeaves(root).map((leaf): [AnyStateNode, MutableNode<D>] => [
      leaf,
      { name: getPath(leaf), on: new Map(), always: [] },
    ]),
  );
  const first = getInitialLeaf(root);
  rejectIf(first.parent !== root || first.key !== 'off' || typeof machine.config.context === 'function', root);
  for (const state of [first, root]) rejectIf(state.config.entry || state.config.after || state.config.always, state);
  for (const [leaf, node] of nodes) {
    for (const state of withAncestors(leaf)) {
      const { invoke, onDone, output, route } = state.config;
      rejectIf(!/^(atomic|compound)$/.test(state.type) || invoke || onDone || output || route, state);
      // Checks entry and exit actions even if no transition runs them.
      for (const action of [...state.entry, ...state.exit]) compileAction(action, state);
      for (const [type, transitions] of state.transitions) {
        rejectIf(type.includes('*'), state);
        const candidates = node.on.get(type) ?? [];
        node.on.set(type, candidates);
        for (const transition of transitions) addCandidate(candidates, compileTransition(leaf, transition, nodes));
      }
      for (const transition of state.always ?? [])
        addCandidate(node.always, compileTransition(leaf, transition, nodes));
    }
  }
  const { maxIterations = Number.POSITIVE_INFINITY } = machine.options;
  return {
    id: machine.id,
    initial: { node: nodes.get(first)!, context: machine.config.context, lastTransitions: undefined },
    maxTransitions: Number.isFinite(maxIterations) ? maxIterations : DEFAULT_MAX_TRANSITIONS,
  };
}

function rejectIf(isUnsupported: unknown, { id }: AnyStateNode): void {
  if (isUnsupported) throw new Error(`state ${id} uses an unsupported XState feature (see tests/support/refusals.ts)`);
}

/** Candidates after one without a guard are unreachable. */
function addCandidate<D>(candidates: FlatTransition<D>[], transition: FlatTransition<D>): void {
  if (candidates.length === 0 || candidates.at(-1)!.guard !== undefined) candidates.push(transition);
}

/** What a transition does when it is taken in `leaf`. */
function compileTransition<D>(
  leaf: AnyStateNode,
  { source, eventType, target: targets, reenter, guard, actions, description, meta }: AnyTransitionDefinition,
  nodes: ReadonlyMap<AnyStateNode, FlatNode<D>>,
): FlatTransition<D> {
  const target = targets?.[0];
  rejectIf(targets !== undefined && targets.length > 1, source);
  const allActions: unknown[] = [];
  if (target === undefined) allActions.push(...actions);
  else {
    const domain = getTransitionDomain(source, target, reenter);
    for (const state of withAncestors(leaf)) if (isDescendant(state, domain)) allActions.push(...state.exit);
    allActions.push(...actions);
    for (const state of withAncestors(target).slice(1).reverse())
      if (isDescendant(state, domain)) allActions.push(...state.entry);
    // The actions of an initial transition run only if the target is not a state further inside.
    const entersTarget = target !== source || reenter;
    for (const state of [...(entersTarget ? [target] : []), ...getInitialDescendants(target)]) {
      allActions.push(...state.entry, ...state.initial.actions);
    }
  }
  const instructions = allActions.map((action) => compileAction<D>(action, source, eventType));
  const destination = target === undefined ? leaf : getInitialLeaf(target);
  const hasArrow = destination !== leaf || (description !== undefined && source === leaf);
  const compiledGuard = guard === undefined ? undefined : compileGuard<D>(guard, source, eventType);
  return {
    guard: compiledGuard?.guard,
    instructions,
    to: nodes.get(destination)!,
    isNoOp: destination === leaf && !instructions.some((instruction) => instruction.do === 'run'),
    arrow: hasArrow ? { from: getPath(leaf), to: getPath(destination), event: eventType, description } : undefined,
    meta,
    paramGuard: compiledGuard?.paramGuard,
  };
}

// ————— the tree of states —————

/** The innermost state that is neither exited nor entered; undefined if even the root is. */
function getTransitionDomain(source: AnyStateNode, target: AnyStateNode, reenter: boolean): AnyStateNode | undefined {
  if (!reenter && (target === source || isDescendant(target, source))) return source;
  const commonAncestor = withAncestors(target)
    .slice(1)
    .find((state) => isDescendant(source, state));
  return commonAncestor ?? (reenter ? undefined : source.machine.root);
}

/** Every state counts as a descendant of `undefined`. */
function isDescendant(state: AnyStateNode, ancestor: AnyStateNode | undefined): boolean {
  return ancestor === undefined || withAncestors(state).indexOf(ancestor) > 0;
}

/** A state and its ancestors, from the inside out. */
function withAncestors(state: AnyStateNode): readonly AnyStateNode[] {
  return state.parent === undefined ? [state] : [state, ...withAncestors(state.parent)];
}

/** From the outside in. */
function getInitialDescendants(state: AnyStateNode): readonly AnyStateNode[] {
  const [initial] = state.initial.target;
  return initial === undefined ? [] : [initial, ...getInitialDescendants(initial)];
}

const getInitialLeaf = (state: AnyStateNode): AnyStateNode => getInitialDescendants(state).at(-1) ?? state;

export const getPath = (state: AnyStateNode): string => state.path.join('.');

export function getLeaves(state: AnyStateNode): readonly AnyStateNode[] {
  const children = Object.values<AnyStateNode>(state.states);
  return children.length === 0 ? [state] : children.flatMap(getLeaves);
}

// ————— actions, guards and delays —————

/** What XState calls. The wrappers of `typedMachine.ts` attach the plain function, so that the table can call it directly. */
type Implementation<Result, Plain> = ((args: { context: unknown; event: MachineEvent }) => Result) & {
  readonly plain?: Plain;
  readonly eventTypes?: readonly string[];
  readonly paramGuard?: (params: Parameters) => boolean;
};

/** One of our actions, or XState's `raise` or `cancel`, with which an `after` starts and ends. */
type ActionImplementation<D> = Implementation<void, Action<D>> & {
  readonly type: string;
  readonly event: { readonly type: string };
  readonly delay: number | string;
  readonly sendId: string;
};

function compileAction<D>(action: unknown, source: AnyStateNode, eventType?: string): Instruction<D> {
  const { actions, delays } = source.machine.implementations;
  const name = typeof action === 'object' && action !== null && 'type' in action ? action.type : action;
  const implementation = (typeof name === 'string' ? actions[name] : action) as ActionImplementation<D> | undefined;
  if (implementation?.plain !== undefined) {
    if (eventType !== undefined) checkEventType(implementation, eventType, source);
    return { do: 'run', action: implementation.plain };
  }
  if (implementation?.type === 'xstate.cancel') {
    return { do: 'cancel', effect: { kind: 'cancelTimer', name: `${AFTER_PREFIX}${implementation.sendId}` } };
  }
  rejectIf(implementation?.type !== 'xstate.raise', source);
  const { delay: delayOrName, event } = implementation!;
  const delay = (typeof delayOrName === 'string' ? delays[delayOrName] : delayOrName) as
    | number
    | Implementation<number, Delay<D>>;
  rejectIf(typeof delay !== 'number' && typeof delay !== 'function', source);
  return {
    do: 'start',
    name: `${AFTER_PREFIX}${event.type}`,
    delay: typeof delay === 'number' ? delay : unwrap(delay),
  };
}

function compileGuard<D>(
  guard: unknown,
  source: AnyStateNode,
  eventType: string,
): Pick<FlatTransition<D>, 'guard' | 'paramGuard'> {
  const { guards } = source.machine.implementations;
  const implementation = (typeof guard === 'string' ? guards[guard] : guard) as Implementation<boolean, Guard<D>>;
  // XState's `and`, `or`, `not` and `stateIn` have a `check` function.
  rejectIf(typeof implementation !== 'function' || 'check' in implementation, source);
  checkEventType(implementation, eventType, source);
  return { guard: unwrap(implementation), paramGuard: implementation.paramGuard };
}

function unwrap<D, Result>(implementation: Implementation<Result, (data: D, event: MachineEvent) => Result>) {
  return implementation.plain ?? ((context: D, event: MachineEvent) => implementation({ context, event }));
}

/** XState's types allow any named guard or action on any event, so the `on(...)` of `typedMachine.ts` is enforced here. */
function checkEventType(
  { eventTypes }: Implementation<unknown, unknown>,
  eventType: string,
  { id }: AnyStateNode,
): void {
  if (eventTypes?.includes(eventType) === false)
    throw new Error(`state ${id} uses a handler for ${eventTypes} on ${eventType || 'always'}`);
}
