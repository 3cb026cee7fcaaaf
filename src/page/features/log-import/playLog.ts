import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import type { Checked, Scenario } from '#engine/simulation/scenarios/types.ts';
import {
  createScenarioFromLog,
  formatClockTime,
  type ImportedLog,
  type LogScenarioOptions,
} from '#tools/log-parser/index.ts';
import { autoplayRequest } from '../../state/autoplayRequest.ts';
import { loadCatalogue } from '../../state/catalogues.ts';
import { rememberLog } from '../../state/importedLogStore.ts';
import { createVerifiedLink } from '../../state/links.ts';
import { longRuns } from '../../state/longRuns.ts';

/** Loads the work-queue world and converts the log to a scenario. */
export async function loadLogScenario(
  { played, settings }: ImportedLog,
  options: LogScenarioOptions,
): Promise<Checked<Scenario>> {
  const catalogue = await loadCatalogue('work-queue');
  return checkScenario(createScenarioFromLog(played, settings, options), catalogue);
}

/** Plays a log's scenario: by URL, or directly if it is too long for a link. `name` is the file's. */
export function playScenario(scenario: Scenario, { played: { clock }, report }: ImportedLog, name: string): void {
  autoplayRequest.ask();
  rememberLog(scenario, { name, report, formatTime: clock && ((atMs) => formatClockTime(clock, atMs)) });
  const link = createVerifiedLink(scenario);
  if (link !== undefined) location.hash = link;
  else longRuns.open(scenario, {});
}
