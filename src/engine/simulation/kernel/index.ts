/** The public API of the deterministic simulation kernel. */
export { createAddress } from './addresses.ts';

export {
  createSimulation,
  Simulation,
} from './simulation.ts';
export { microsToMs, msToMicros, secondsToMicros } from './time.ts';

export type * from './types.ts';
