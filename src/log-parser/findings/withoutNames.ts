import type { Scenario } from '../../simulation/scenarios/types.ts';
import { getLogFindings, type LogFinding, QUOTING_FIELDS } from './finding.ts';

/** Leaves out all text that comes from the user's file. */
export const withoutNames = (finding: LogFinding) =>
  Object.fromEntries(Object.entries(finding).filter(([name]) => !QUOTING_FIELDS.includes(name)));

/** For a link or file that others will get: its findings have no id, class name or error text. */
export function withoutFindingNames(scenario: Scenario): Scenario {
  const findings = getLogFindings(scenario).map(withoutNames);
  return findings.length === 0 ? scenario : { ...scenario, start: { ...(scenario.start as object), findings } };
}
