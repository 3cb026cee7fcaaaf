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

/** The page plays a large log from where its longest queue began. */
export const playablePartOf = (log: QueueLog): QueueLog => (isLogTooLarge(log) ? extractWorstHour(log) : log);

/** The run that a log makes. Loads its world. */
export async function runOfLog(log: QueueLog, wishes: LogScenarioOptions): Promise<Checked<Scenario>> {
  const catalogue = await loadCatalogue('work-queue');
  return checkScenario(createScenarioFromLog(log, inferSettings(log), wishes), catalogue);
}

/** Plays a run at its own address, or where the last one stood if no link can carry it. */
export function playRun(scenario: Scenario): void {
  starting.ask();
  openRun(scenario);
}

/** Opens it, and leaves it there. */
export function openRun(scenario: Scenario): void {
  const link = readableLinkOf(scenario);
  if (link !== undefined) location.hash = link;
  else longRuns.open(scenario);
}
