import type { MayBreak } from '#engine/simulation/scenarios/mayBreak.ts';
import { distributionParameters, type Params } from './parameters.ts';
import type { Distribution } from './types.ts';

const DISPLAY_PARAMETERS: readonly string[] = ['showSizes', 'service'] satisfies (keyof Params)[];
const STOP_PARAMETERS: readonly string[] = ['gracePeriodMs', 'routingDelayMs'] satisfies (keyof Params)[];

/** The invariants that each parameter can break. All that change a run affect waiting times; none loses a job. */
export const MAY_BREAK: MayBreak<Distribution> = Object.fromEntries(
  distributionParameters
    .filter(({ name }) => !DISPLAY_PARAMETERS.includes(name))
    .map(({ name }) => [
      name,
      ['noIdleBesideQueue', 'answeredInTime', ...(STOP_PARAMETERS.includes(name) ? ['stopFailsNoJob'] : [])],
    ]),
);
