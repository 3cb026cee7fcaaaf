import { HOUR_MS } from '../simulation/scenarios/commands.ts';
import { MAX_ANALYSED_EVENTS, MAX_EVENTS } from '../simulation/scenarios/eventLimit.ts';
import type { Scenario } from '../simulation/scenarios/types.ts';

/**
 * How many events a scenario may have in a plain run or in an analysis. A scenario of up to an hour has no limit,
 * because releases up to 1.2.0 finished all of those, and scripts rely on their exit statuses.
 */
export function getEventLimit({ untilMs }: Scenario, purpose: 'run' | 'analysis'): number {
  if (untilMs <= HOUR_MS) return Number.POSITIVE_INFINITY;
  return purpose === 'run' ? MAX_EVENTS : MAX_ANALYSED_EVENTS;
}
