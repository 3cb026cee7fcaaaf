import { sample } from '../kernel/distributions.ts';
import { MICROS_PER_SECOND } from '../kernel/time.ts';
import type { Micros } from '../kernel/types.ts';
import type { ArrivalParams } from './arrivalParameters.ts';

/**
 * Time until the `nth` arrival at one of `sources` that share the rate, undefined where none comes. `place` is the source's,
 * from 1.
 */
export function gapMicros(
  parameters: Pick<ArrivalParams, 'arrivalRatePerSecond' | 'arrivals' | 'burstSize'>,
  nth: number,
  place: number,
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
      // Evenly over all sources together: the first arrivals are staggered.
      return Math.round(meanMicros * (nth === 1 ? place / sources : 1));
  }
}
