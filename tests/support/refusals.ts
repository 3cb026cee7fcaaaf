import type { AnyStateMachine } from 'xstate';

/*
 * Detects XState features that machines may not use, because the flat interpreter doesn't support them or they would
 * break the kernel's guarantees. Supported: nested states, `on` without wildcards, `after`, `always`, `entry`/`exit`,
 * function guards, and `assign` (through `act`).
 */

type Config = { readonly [key: string]: unknown };
type Implementations = { readonly actions: Config; readonly guards: Config; readonly delays: Config };

/** Describes the first unsupported feature of a machine, as the end of a sentence. Undefined if there is none. */
export function findUnsupportedFeature(machine: AnyStateMachine): string | undefined {
  const root = machine.config as Config;
  if (root.initial !== 'off') return "must start in an inert state 'off'";
  const off = (root.states as Config).off as Config;
  if (isActive(off) || off.states !== undefined) return "has an 'off' state that is not inert: it may only hear 'boot'";
  if (isActive(root)) return 'has a root that acts by itself: it would do so before the boot';
  if (typeof root.context === 'function') return 'has a context that is made by a function';
  return checkState(root, '(root)', machine.implementations as unknown as Implementations);
}

function isActive({ entry, after, always }: Config): boolean {
  return entry !== undefined || after !== undefined || always !== undefined;
}

function checkState(state: Config, path: string, implementations: Implementations): string | undefined {
  const at = `in state ${path}`;
  if (state.type === 'final') return `has a final state ${at}; leave by the effect 'leave'`;
  if (state.type === 'history' || state.history !== undefined) return `has a history state ${at}`;
  if (state.type === 'parallel') return `has parallel states ${at}`;
  if (state.invoke !== undefined) return `uses invoke ${at}; send a message instead`;
  if (state.onDone !== undefined) return `uses onDone ${at}`;
  if (state.output !== undefined) return `has an output ${at}`;
  if (state.route !== undefined) return `uses route ${at}`;
  const problem = checkActions([state.entry, state.exit], at, implementations);
  if (problem !== undefined) return problem;
  for (const type of getKeys(state.on)) if (type.includes('*')) return `hears '${type}' ${at}; name what it hears`;
  for (const delay of getKeys(state.after)) {
    if (Number.isNaN(Number(delay)) && implementations.delays[delay] === undefined) {
      return `names a delay ${delay} ${at} that is not implemented`;
    }
  }
  for (const transition of getTransitions(state)) {
    const found = checkTransition(transition, at, implementations);
    if (found !== undefined) return found;
  }
  for (const [key, child] of Object.entries((state.states as Config | undefined) ?? {})) {
    const found = checkState(child as Config, path === '(root)' ? key : `${path}.${key}`, implementations);
    if (found !== undefined) return found;
  }
  return undefined;
}

function getKeys(group: unknown): readonly string[] {
  return Object.keys((group as Config | undefined) ?? {});
}

function getTransitions(state: Config): readonly Config[] {
  const groups = [state.on, state.after].flatMap((group) => Object.values((group as Config | undefined) ?? {}));
  return [...groups, state.always, state.initial]
    .flat()
    .filter((transition) => typeof transition === 'object') as Config[];
}

function checkTransition(transition: Config, at: string, implementations: Implementations): string | undefined {
  const { target, guard, actions } = transition;
  if (Array.isArray(target) && target.length > 1) return `has a transition with several targets ${at}`;
  const test = typeof guard === 'string' ? implementations.guards[guard] : guard;
  if (guard !== undefined && test === undefined) return `names a guard ${guard} ${at} that is not implemented`;
  if (test !== undefined && (typeof test !== 'function' || 'check' in test)) {
    return `has a guard ${at} that is no plain function; say it in one when()`;
  }
  return checkActions([actions], at, implementations);
}

function checkActions(lists: readonly unknown[], at: string, implementations: Implementations): string | undefined {
  for (const action of lists.flat()) {
    const problem = checkAction(action, at, implementations.actions);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

function checkAction(action: unknown, at: string, implementations: Config): string | undefined {
  if (action === undefined) return undefined;
  const named = typeof action === 'string' ? action : typeof action === 'object' ? (action as Config).type : undefined;
  const implementation = named === undefined ? action : implementations[named as string];
  if (implementation === undefined) return `names an action ${String(named)} ${at} that is not implemented`;
  const { type, handler } = implementation as Config;
  if (typeof handler === 'function') return undefined;
  if (typeof type === 'string') return `uses ${type.replace('xstate.', '')} ${at}; give effects back through act()`;
  return `has an inline side effect ${at}; give effects back through act()`;
}
