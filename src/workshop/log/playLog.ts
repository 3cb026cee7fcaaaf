import { isTooLarge, type Log, scenarioOf, settingsOf, type Wishes, worstHour } from '../../records/index.ts';
import { checkScenario } from '../../scenarios/schema.ts';
import type { Checked, Scenario } from '../../scenarios/types.ts';
import { readableLinkOf } from '../address.ts';
import { loadCatalogue } from '../catalogues.ts';
import { longRuns } from '../longRuns.ts';
import { starting } from '../starting.ts';

/** The page plays a large log from where its longest queue began. */
export const playablePartOf = (log: Log): Log => (isTooLarge(log) ? worstHour(log) : log);

/** The run that a log makes. Loads its world. */
export async function runOfLog(log: Log, wishes: Wishes): Promise<Checked<Scenario>> {
  const catalogue = await loadCatalogue('work-queue');
  return checkScenario(scenarioOf(log, settingsOf(log), wishes), catalogue);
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
