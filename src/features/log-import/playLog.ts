import {
  createScenarioFromLog,
  extractWorstHour,
  inferSettings,
  isLogTooLarge,
  type LogScenarioOptions,
  type QueueLog,
} from '../../log-parser/index.ts';
import { checkScenario } from '../../simulation/scenarios/schema.ts';
import type { Checked, Scenario } from '../../simulation/scenarios/types.ts';
import { readableLinkOf } from '../../state/address.ts';
import { loadCatalogue } from '../../state/catalogues.ts';
import { longRuns } from '../../state/longRuns.ts';
import { starting } from '../../state/starting.ts';

/** Trims a large log to the hour from the start of its longest queue. */
export const playablePartOf = (log: QueueLog): QueueLog => (isLogTooLarge(log) ? extractWorstHour(log) : log);

/** Loads the work-queue world and converts the log to a scenario. */
export async function runOfLog(log: QueueLog, options: LogScenarioOptions): Promise<Checked<Scenario>> {
  const catalogue = await loadCatalogue('work-queue');
  return checkScenario(createScenarioFromLog(log, inferSettings(log), options), catalogue);
}

/** Opens a scenario and starts playing it. */
export function playRun(scenario: Scenario): void {
  starting.ask();
  openRun(scenario);
}

/** Opens a scenario, paused: by URL, or directly if it is too long for a link. */
export function openRun(scenario: Scenario): void {
  const link = readableLinkOf(scenario);
  if (link !== undefined) location.hash = link;
  else longRuns.open(scenario);
}
