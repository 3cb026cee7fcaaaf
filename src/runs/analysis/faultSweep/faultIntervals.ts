import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { collectProcessMoments } from './moments.ts';
import type { SingleFault } from './singleFault.ts';

/** The interval between two events of a process. One trial represents the whole interval. */
export type FaultInterval = {
  readonly address: Address;
  readonly fromMicros: Micros;
  readonly toMicros: Micros;
  /** Intervals that follow the same kind of event in the same state share a situation. */
  readonly situation: string;
};

/**
 * A crash's effect depends only on the process's state. The effect of other faults also depends on when they end, so
 * their intervals are capped at this fraction of the run.
 */
const MAX_INTERVAL_FRACTION = 0.02;

/**
 * The intervals of all processes of these kinds, by process and then by time. Crashed and paused periods are excluded.
 */
export function getFaultIntervals(
  scenario: Scenario,
  world: World,
  kinds: readonly string[],
  fault: SingleFault,
): readonly FaultInterval[] {
  const untilMicros = msToMicros(scenario.untilMs);
  const { moments, sent, faults } = collectProcessMoments(scenario, world);
  const downs = faults
    .filter(({ kind }) => kind === 'crashed' || kind === 'paused')
    .map(({ address, atMicros }) => ({ address, atMicros, situation: '', isUp: false }));
  // For a cut, it also matters whether a message to the process has been sent yet.
  const all = [...moments, ...(fault === 'cut' ? sent : []), ...downs].sort((a, b) => a.atMicros - b.atMicros);
  const maxMicros = fault === 'crash' ? untilMicros : Math.ceil(MAX_INTERVAL_FRACTION * untilMicros);
  return world.kernel
    .processes(scenario.parameters)
    .filter(({ address }) => kinds.includes(parseAddress(address).kind))
    .flatMap(({ address }) => {
      const own = all.filter((moment) => moment.address === address);
      return own.flatMap(({ atMicros, situation, isUp }, index) => {
        const toMicros = own[index + 1]?.atMicros ?? untilMicros;
        return isUp ? splitInterval({ address, fromMicros: atMicros, toMicros, situation }, maxMicros) : [];
      });
    });
}

/** Splits a long interval. Pieces at the same offset from the event share a situation. */
function splitInterval(interval: FaultInterval, maxMicros: Micros): readonly FaultInterval[] {
  const { fromMicros, toMicros, situation } = interval;
  const count = Math.ceil((toMicros - fromMicros) / maxMicros);
  return Array.from({ length: count }, (_, index) => ({
    ...interval,
    fromMicros: fromMicros + index * maxMicros,
    toMicros: Math.min(toMicros, fromMicros + (index + 1) * maxMicros),
    situation: `${situation} ${index}`,
  }));
}

/** The time at which the fault is injected. Rounding up is safe, because script entries run first within an instant. */
export const getIntervalMidpoint = ({ fromMicros, toMicros }: FaultInterval): Micros =>
  Math.ceil((fromMicros + toMicros) / 2);
