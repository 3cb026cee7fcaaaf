import { type AnyActorScope, type AnyMachineSnapshot, type AnyStateMachine, createActor } from 'xstate';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Effect, Process, StepResult } from '#engine/simulation/kernel/types.ts';
import { AFTER_PREFIX, toMachineEvent } from '#engine/simulation/machines/machineEvent.ts';
import type { MachineContext, MachineEvent } from '#engine/simulation/machines/types.ts';

/*
 * The reference implementation: runs a machine with XState itself. It is several times slower than the flat
 * interpreter, so only tests and benchmarks use it. The two must agree at every step.
 */

const NO_EFFECTS: readonly Effect[] = [];

/** Wraps a machine in a process that XState runs. Does not check for unsupported features. */
export function xstateProcess(machine: AnyStateMachine): Process<AnyMachineSnapshot, unknown> {
  const collected: CollectedAction[] = [];
  const scope = createCollectingScope(machine, collected);
  const initial = machine.getInitialSnapshot(scope);
  if (initial.status === 'error') throw (initial as { error: unknown }).error;

  function feed(snapshot: AnyMachineSnapshot, event: MachineEvent): StepResult<AnyMachineSnapshot, unknown> {
    collected.length = 0;
    const next = machine.transition(snapshot, event, scope) as AnyMachineSnapshot;
    if (next.status === 'error') throw (next as { error: unknown }).error;
    const outbox = (next.context as MachineContext<unknown>).outbox;
    if (collected.length === 0 && outbox.length === 0) return { state: next, effects: NO_EFFECTS };
    const timers = collected.length === 0 ? NO_EFFECTS : collected.map(toTimerEffect);
    if (outbox.length === 0) return { state: next, effects: timers };
    const state = { ...next, context: { ...next.context, outbox: NO_EFFECTS } } as AnyMachineSnapshot;
    return { state, effects: timers.length === 0 ? outbox : [...timers, ...outbox] };
  }

  return {
    boot: (disk, env) => feed(initial as AnyMachineSnapshot, { type: 'boot', env, disk }),
    handle: (state, event, env) => feed(state, toMachineEvent(event, env)),
    stateName: (state) => getStateName(state.value),
    getData: (state) => state.context,
    inspect: (state) => state.context,
    receivesDiskSynced: machine.events.includes('diskSynced'),
  };
}

/** The dotted path of a state value: `idle`, `working.storing`. */
function getStateName(value: unknown): string {
  if (typeof value === 'string') return value;
  const [parent, child] = Object.entries(value as Record<string, unknown>)[0]!;
  return `${parent}.${getStateName(child)}`;
}

type CollectedAction = { readonly type: string; readonly params: unknown };

/** An actor scope that collects actions instead of executing them. */
function createCollectingScope(machine: AnyStateMachine, collected: CollectedAction[]): AnyActorScope {
  const self = createActor(machine);
  return {
    self,
    id: machine.id,
    sessionId: self.sessionId,
    system: self.system,
    logger: () => {},
    defer: () => {},
    emit: () => {},
    stopChild: () => {},
    actionExecutor: (action: CollectedAction) => {
      collected.push(action);
    },
  } as unknown as AnyActorScope;
}

/**
 * `after` starts its timer with a delayed `xstate.raise` and stops it with `xstate.cancel`. No other actions are
 * allowed (see `refusals.ts`).
 */
function toTimerEffect(action: CollectedAction): Effect {
  const params = action.params as { event?: { type: string }; delay?: number; sendId?: string };
  if (action.type === 'xstate.raise') {
    return {
      kind: 'startTimer',
      name: `${AFTER_PREFIX}${params.event?.type}`,
      afterMicros: msToMicros(params.delay ?? 0),
    };
  }
  if (action.type === 'xstate.cancel') return { kind: 'cancelTimer', name: `${AFTER_PREFIX}${params.sendId}` };
  throw new Error(`an action ${action.type} came out of a machine; refusals should have caught it`);
}
