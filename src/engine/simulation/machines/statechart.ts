import type { AnyStateMachine, AnyStateNode } from 'xstate';
import type { Parameters, StateTransition } from '../kernel/types.ts';
import { compileMachine, type FlatNode, type FlatTransition, getLeaves, getPath } from './flatMachine.ts';
import type { StateMeta } from './types.ts';

/*
 * A machine as a diagram. It is read from the flat table that runs the machine, where inherited transitions are already
 * resolved. XState's `toDirectedGraph` would drop every `always` transition.
 */

export type ChartState = {
  /** Its path: `working.storing`. */
  readonly id: string;
  readonly label: string;
  readonly description: string | undefined;
  /** The label of the top-level state that contains it. */
  readonly parent: string | undefined;
  /** It is left within the event that enters it, so no process is ever seen in it. */
  readonly isTransient: boolean;
};

/** All transitions from one state to another. */
export type ChartArrow = {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  /** The descriptions of its transitions, without duplicates. */
  readonly causes: readonly string[];
  /** The types of the events that can trigger it. */
  readonly events: readonly string[];
};

export type Statechart = { readonly states: readonly ChartState[]; readonly arrows: readonly ChartArrow[] };

/** The state of a process that has not started, or has crashed. */
export const OFF = 'off';

export const getArrowId = ({ from, to }: Pick<StateTransition, 'from' | 'to'>): string => `${from}>${to}`;

/** `preVoteReply` → "pre-vote reply". */
export const humanize = (name: string): string =>
  name
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .replace(/^pre /, 'pre-');

/**
 * The chart of a machine under the given parameters. It leaves out rare transitions, those that the parameters rule out, and
 * states that are then unreachable. It always has the arrows in `takenIds`: it may omit what can happen, never what did.
 */
export function createStatechart(
  machine: AnyStateMachine,
  params: Parameters,
  takenIds: readonly string[] = [],
): Statechart {
  const { initial } = compileMachine(machine);
  const all = collectTransitions(machine, initial.node, (candidates) => candidates);
  const usual = collectTransitions(machine, initial.node, (candidates) =>
    filterByParams(candidates, params).filter(
      ({ meta, to }) => !meta?.isRare && isShown(getMeta(machine, to.name), params),
    ),
  );
  const arrows = [...new Set(all.map(getArrowId))].flatMap((id): ChartArrow[] => {
    const isThisArrow = (transition: StateTransition) => getArrowId(transition) === id;
    const isUsual = usual.some(isThisArrow);
    if (!isUsual && !takenIds.includes(id)) return [];
    const transitions = (isUsual ? usual : all).filter(isThisArrow);
    const { from, to } = transitions[0]!;
    const causes = [...new Set(transitions.flatMap(({ description }) => description ?? []))];
    return [{ id, from, to, causes, events: all.filter(isThisArrow).map(({ event }) => event) }];
  });
  const states = listStates(machine).filter(({ id }) => arrows.some(({ from, to }) => from === id || to === id));
  return { states, arrows };
}

/** All states without children, in the order of their definition. */
export function listStates(machine: AnyStateMachine): readonly ChartState[] {
  return getLeaves(machine.root).map((leaf) => ({
    id: getPath(leaf),
    label: leaf.key === OFF ? 'down' : getLabel(leaf),
    description: leaf.description,
    parent: leaf.path.length > 1 ? getLabel(machine.root.states[leaf.path[0]!]!) : undefined,
    isTransient: leaf.always?.some(({ guard, target }) => guard === undefined && target !== undefined) ?? false,
  }));
}

const getNode = (machine: AnyStateMachine, path: string) => machine.getStateNodeById(`${machine.id}.${path}`);
const getMeta = (machine: AnyStateMachine, path: string): StateMeta | undefined => getNode(machine, path).meta;
const getLabel = ({ key, meta }: AnyStateNode): string => meta?.label ?? humanize(key);
const isShown = (meta: Pick<StateMeta, 'showIf'> | undefined, params: Parameters) => meta?.showIf?.(params) ?? true;

type Candidates = readonly FlatTransition<unknown>[];

/** A parameter guard that fails removes its transition. One that passes removes all later candidates for the same event. */
function filterByParams(candidates: Candidates, params: Parameters): Candidates {
  const certain = candidates.findIndex(({ paramGuard }) => paramGuard?.(params) === true);
  return candidates
    .slice(0, certain < 0 ? undefined : certain + 1)
    .filter(({ paramGuard, meta }) => paramGuard?.(params) !== false && isShown(meta, params));
}

/** The transitions that are reachable from `start`. A state's own transitions come before those that it inherits. */
function collectTransitions(
  machine: AnyStateMachine,
  start: FlatNode<unknown>,
  filter: (candidates: Candidates) => Candidates,
): readonly StateTransition[] {
  const reached = new Set([start]);
  const transitions: StateTransition[] = [];
  for (const node of reached) {
    const ownEvents = getNode(machine, node.name).transitions;
    // A process that is off gets no event but `boot`, whatever its state inherits.
    const events = [...node.on].filter(([type]) => node.name !== OFF || type === 'boot');
    const own = events.filter(([type]) => ownEvents.has(type)).map(([, candidates]) => candidates);
    const inherited = events.filter(([type]) => !ownEvents.has(type)).map(([, candidates]) => candidates);
    for (const { to, arrow } of [...own, node.always, ...inherited].flatMap(filter)) {
      reached.add(to);
      if (arrow !== undefined) transitions.push(arrow);
    }
  }
  return transitions;
}
