import type { Json } from '#engine/simulation/kernel/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { SessionState } from '#runs/playback/types.ts';
import type { Params } from '#worlds/load-balancing/model/parameters.ts';

/**
 * The scenario's parameters, with type-checked names for those that a round reads. The scenario may be of any world.
 */
export const getRoundParams = ({ parameters }: Scenario): { readonly [Name in keyof Params]?: Json } => parameters;

/** How many jobs arrive in all. NaN in a world without this parameter, so that every comparison is false. */
export function getJobCount(scenario: Scenario): number {
  const { itemCount } = getRoundParams(scenario);
  return typeof itemCount === 'number' ? itemCount : Number.NaN;
}

/** Whether a scenario is a game round, in which the player picks the workers for a fixed number of jobs. */
export const isRound = (scenario: Scenario): boolean =>
  getRoundParams(scenario).dispatchPolicy === 'byHand' && getJobCount(scenario) > 0 && scenario.compare === undefined;

/** Whether the last job has been started, so that nothing can change the score any more. */
export const isRoundOver = ({ scenario, frame, viewMicros, untilMicros }: SessionState): boolean =>
  Number(frame.metrics.get('started')?.value) >= getJobCount(scenario) || viewMicros >= untilMicros;
