/**
 * Samples durations from distributions. Each kind consumes a fixed number of draws (`getDrawCount`), so changing a mean
 * or shape never shifts the random stream. Each is monotone or smooth in its draws, so runs with different parameters
 * stay comparable (common random numbers).
 */
import { invariant } from './invariant.ts';
import { cos, exp, log, power, sqrt } from './mathematics.ts';
import type { DurationDistribution, Micros } from './types.ts';

const TWO_PI = 6.283185307179586;

/** About 71 years. Caps the tail of a Pareto distribution with a small shape, which can exceed the safe integers. */
const MAX_DURATION_MICROS: Micros = 0x8_0000_0000_0000;

function toMicros(value: number): Micros {
  invariant(!Number.isNaN(value), 'a duration came out as NaN');
  return value <= 0 ? 0 : Math.min(Math.round(value), MAX_DURATION_MICROS);
}

/** A standard normal deviate from two draws (Box & Muller, 1958). 1 − u is never 0, as u is in [0, 1). */
function standardNormal(u: () => number): number {
  const radius = sqrt(-2 * log(1 - u()));
  return radius * cos(TWO_PI * u());
}

/** How many draws one sample takes. */
export function getDrawCount(distribution: DurationDistribution): 0 | 1 | 2 {
  switch (distribution.kind) {
    case 'constant':
      return 0;
    case 'uniform':
    case 'exponential':
    case 'pareto':
      return 1;
    case 'normal':
    case 'logNormal':
      return 2;
  }
}

/** Samples a uniform distribution from one draw in [0, 1). */
export function sampleUniform({ minMicros, maxMicros }: DurationDistribution & { kind: 'uniform' }, u: number): Micros {
  return toMicros(minMicros + (maxMicros - minMicros) * u);
}

/**
 * A duration in whole microseconds, 0 or more.
 * @param u gives the next draw in [0, 1); it is called exactly `getDrawCount(distribution)` times
 */
export function sample(distribution: DurationDistribution, u: () => number): Micros {
  switch (distribution.kind) {
    case 'constant':
      return toMicros(distribution.micros);
    case 'uniform':
      return sampleUniform(distribution, u());
    case 'exponential':
      return toMicros(-distribution.meanMicros * log(1 - u()));
    case 'normal':
      return toMicros(Math.abs(distribution.meanMicros + distribution.deviationMicros * standardNormal(u)));
    case 'pareto': {
      invariant(distribution.shape > 1, 'a Pareto distribution has a mean only if its shape is above 1');
      const smallest = (distribution.meanMicros * (distribution.shape - 1)) / distribution.shape;
      return toMicros(smallest * power(1 - u(), -1 / distribution.shape));
    }
    case 'logNormal':
      return toMicros(distribution.medianMicros * exp(distribution.sigma * standardNormal(u)));
  }
}

/** The error function, by its series of positive terms: erf x = 2/√π · e^(−x²) · Σ 2ⁿ x^(2n+1) / (1·3·5···(2n+1)). */
function errorFunction(x: number): number {
  const size = Math.abs(x);
  if (size > 6) return x > 0 ? 1 : -1;
  let term = size;
  let sum = size;
  for (let n = 1; term > sum * 1e-17; n += 1) {
    term *= (2 * size * size) / (2 * n + 1);
    sum += term;
  }
  const value = (2 / sqrt(TWO_PI / 2)) * exp(-size * size) * sum;
  return x < 0 ? -value : value;
}

/** The mean in microseconds, unrounded, as needed by closed-form queueing formulas. */
export function distributionMean(distribution: DurationDistribution): number {
  switch (distribution.kind) {
    case 'constant':
      return distribution.micros;
    case 'uniform':
      return (distribution.minMicros + distribution.maxMicros) / 2;
    case 'exponential':
    case 'pareto':
      return distribution.meanMicros;
    case 'normal': {
      // The folded normal: |N(μ, σ)| has a mean above |μ| once σ reaches across zero.
      const { meanMicros: mean, deviationMicros: deviation } = distribution;
      if (deviation === 0) return Math.abs(mean);
      const ratio = mean / deviation;
      return deviation * sqrt(4 / TWO_PI) * exp((-ratio * ratio) / 2) + mean * errorFunction(ratio / sqrt(2));
    }
    case 'logNormal':
      return distribution.medianMicros * exp((distribution.sigma * distribution.sigma) / 2);
  }
}
