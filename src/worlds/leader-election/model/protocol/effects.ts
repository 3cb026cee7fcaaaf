import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { EffectOf, MachineSpec } from '#engine/simulation/machines/typedMachine.ts';

/** Effect constructors that accept only one machine's messages, facts and timers. */
export function effectsFor<S extends MachineSpec>() {
  type TimerName = S['timers'] | `${S['timers']}:${string}`;
  return {
    send: (to: Address, message: S['sends']): EffectOf<S> => ({ kind: 'send', to, message }),
    note: (fact: S['facts']): EffectOf<S> => ({ kind: 'note', fact }),
    /** Restarts the timer if it is running. `ms` is by the process's own clock, and may have a fraction. */
    startTimer: (name: TimerName, ms: number): EffectOf<S> => ({
      kind: 'startTimer',
      name,
      afterMicros: msToMicros(ms),
    }),
    cancelTimer: (name: TimerName): EffectOf<S> => ({ kind: 'cancelTimer', name }),
  };
}
