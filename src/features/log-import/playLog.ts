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
import { autoplayRequest } from '../../state/autoplayRequest.ts';
import { loadCatalogue } from '../../state/catalogues.ts';
import { createVerifiedLink } from '../../state/links.ts';
import { longRuns } from '../../state/longRuns.ts';

/** Trims a large log to the hour from the start of its longest queue. */
export const trimLargeLog = (log: QueueLog): QueueLog => (isLogTooLarge(log) ? extractWorstHour(log) : log);

/** Loads the work-queue world and converts the log to a scenario. */
export async function loadLogScenario(log: QueueLog, options: LogScenarioOptions): Promise<Checked<Scenario>> {
  const catalogue = await loadCatalogue('work-queue');
  return checkScenario(createScenarioFromLog(log, inferSettings(log), options), catalogue);
}

/** Opens a scenario and starts playing it. */
export function playScenario(scenario: Scenario): void {
  autoplayRequest.ask();
  navigateToScenario(scenario);
}

/** Opens a scenario, paused: by URL, or directly if it is too long for a link. */
export function navigateToScenario(scenario: Scenario): void {
  const link = createVerifiedLink(scenario);
  if (link !== undefined) location.hash = link;
  else longRuns.open(scenario);
}
