import type { Micros } from '../simulation/kernel/types.ts';
import { isPlaygroundPreset } from '../simulation/scenarios/playgroundPreset.ts';
import type { Scenario } from '../simulation/scenarios/types.ts';
import type { PlaygroundAlarm, PlaygroundMoment } from '../worlds/shared/picture/playground.ts';
import { viewingToMicros } from './playground.ts';

/** In viewing time. */
const SAMPLE_INTERVAL_MS = 500;

/** How often meters, alarms and forks read a run. */
export const getSampleMicros = (scenario: Scenario): Micros => viewingToMicros(scenario, SAMPLE_INTERVAL_MS);

/** `amount` is the recent rise of the alarm's total, or else its level. */
export const isRaised = (
  alarm: PlaygroundAlarm,
  amount: number,
  scenario: Scenario,
  moment: PlaygroundMoment,
): boolean => isMet(alarm.when, amount, scenario, moment) && (alarm.applies?.(moment) ?? true);

function isMet(when: PlaygroundAlarm['when'], amount: number, scenario: Scenario, { view }: PlaygroundMoment): boolean {
  if (when === undefined) return true;
  if (when.kind === 'rising') return amount > 0;
  if (when.kind === 'zero') return amount === 0;
  const floor = when.getFloor?.(view.parameters);
  return amount >= (isPlaygroundPreset(scenario) ? (when.threshold ?? floor) : (floor ?? when.threshold))!;
}
