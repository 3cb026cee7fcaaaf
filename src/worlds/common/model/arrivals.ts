import { sample } from '#engine/simulation/kernel/distributions.ts';
import { MICROS_PER_SECOND } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { ArrivalParams } from './arrivalParameters.ts';

/**
 * The inter-arrival time before the `nth` job of one of `sources` producers that share the rate. Undefined if the rate
 * is zero. `sourceNumber` counts from 1.
 */
export function interArrivalMicros(
  parameters: Pick<ArrivalParams, 'arrivalRatePerSecond' | 'arrivals' | 'burstSize'>,
  nth: number,
  sourceNumber: number,
  sources: number,
  draw: () => number,
): Micros | undefined {
  const perSecond = parameters.arrivalRatePerSecond;
  if (perSecond <= 0) return undefined;
  const meanMicros = (MICROS_PER_SECOND * sources) / perSecond;
  switch (parameters.arrivals) {
    case 'poisson':
      return sample({ kind: 'exponential', meanMicros }, draw);
    case 'bursts': {
      const size = parameters.burstSize;
      return (nth - 1) % size === 0 ? Math.round(meanMicros * size) : 0;
    }
    default:
      // Stagger the first arrivals, so that all sources together are evenly spaced.
      return Math.round(meanMicros * (nth === 1 ? sourceNumber / sources : 1));
  }
}
