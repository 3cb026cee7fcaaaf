import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { PlaygroundAlarm, PlaygroundMoment } from '#worlds/common/picture/playground.ts';
import { viewingToMicros } from './playground.ts';

/** In viewing time. */
const SAMPLE_INTERVAL_MS = 500;

/** How often meters, alarms and forks read a run. */
export const getSampleMicros = (scenario: Scenario): Micros => viewingToMicros(scenario, SAMPLE_INTERVAL_MS);

/** `level` is the value of the alarm's metric. */
export function isRaised(alarm: PlaygroundAlarm, level: number, moment: PlaygroundMoment): boolean {
  const { when } = alarm;
  if (when?.kind === 'zero' && level !== 0) return false;
  if (when?.kind === 'atLeast' && level < when.threshold) return false;
  return alarm.applies?.(moment) ?? true;
}
