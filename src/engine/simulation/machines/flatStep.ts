import { msToMicros } from '../kernel/time.ts';
import type { Effect, StateTransition, StepResult } from '../kernel/types.ts';
import type { FlatMachine, FlatState, FlatTransition } from './flatMachine.ts';
import type { MachineEvent } from './types.ts';

const NO_EFFECTS: readonly Effect[] = [];

/**
 * Handles one event: takes the transition that it enables, if any, then every enabled `always` transition until the machine is
 * stable (a macrostep in SCXML). The timers of `after` come before the other effects.
 */
export function flatStep<D>(
  machine: FlatMachine<D>,
  state: FlatState<D>,
  event: MachineEvent,
): StepResult<FlatState<D>, unknown> {
  let { node, context } = state;
  let timers: Effect[] | undefined;
  let effects = NO_EFFECTS;
  let lastTransitions: StateTransition[] | undefined;
  let transition = findEnabled(node.on.get(event.type), context, event);
  for (let microstep = 0; ; microstep++) {
    if (transition !== undefined) {
      for (const instruction of transition.instructions) {
        if (instruction.do === 'run') {
          const { data, next, effects: added } = instruction.action(context, event);
          if (next !== undefined) context = next;
          else if (data !== undefined && data !== context) context = { ...context, ...data };
          if (added !== undefined && added.length > 0) effects = effects.length === 0 ? added : [...effects, ...added];
          continue;
        }
        timers ??= [];
        if (instruction.do === 'cancel') timers.push(instruction.effect);
        else {
          const { name, delay } = instruction;
          const ms = typeof delay === 'number' ? delay : delay(context, event);
          timers.push({ kind: 'startTimer', name, afterMicros: msToMicros(ms) });
        }
      }
      node = transition.to;
      const { arrow } = transition;
      if (arrow !== undefined) lastTransitions = lastTransitions === undefined ? [arrow] : [...lastTransitions, arrow];
    }
    if (microstep === machine.maxTransitions) {
      throw new Error(`machine ${machine.id} takes one 'always' after another in state ${node.name} and never rests`);
    }
    const isStable = microstep > 0 && transition!.isNoOp;
    transition = isStable ? undefined : findEnabled(node.always, context, event);
    if (transition === undefined) break;
  }
  const isUnchanged = node === state.node && context === state.context && lastTransitions === state.lastTransitions;
  return {
    state: isUnchanged ? state : { node, context, lastTransitions },
    effects: timers === undefined ? effects : effects.length === 0 ? timers : [...timers, ...effects],
  };
}

function findEnabled<D>(
  candidates: readonly FlatTransition<D>[] | undefined,
  context: D,
  event: MachineEvent,
): FlatTransition<D> | undefined {
  if (candidates === undefined) return undefined;
  for (const candidate of candidates) {
    if (candidate.guard === undefined || candidate.guard(context, event)) return candidate;
  }
  return undefined;
}
