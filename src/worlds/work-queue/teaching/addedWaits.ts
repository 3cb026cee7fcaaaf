import { formatNumber } from '#common/format/format.ts';
import { formatScenarioValue } from '#engine/curriculum/scenarioValue.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { Params } from '../model/parameters.ts';
import { waitsBetweenAttempts } from '../model/protocol/waits.ts';

/** Longer lists of waits are abbreviated. */
const MAX_LISTED_WAITS = 6;

/** "Waits: 1 + 2 + 4 + 8 = 15 seconds. The outage lasts 6 seconds." */
export function describeTotalWait(scenario: Scenario): string {
  // The lesson's scenarios are validated, so they have all parameters of this world.
  return `${describeWaits(scenario.parameters as Params)} The outage lasts ${formatScenarioValue(scenario, 'script.outage..recover')}.`;
}

function describeWaits(parameters: Params): string {
  const { waitsMs, isEndless } = waitsBetweenAttempts(parameters);
  if (waitsMs.length === 0) return 'There is only one attempt.';
  const totalMs = waitsMs.reduce((sum, ms) => sum + ms, 0);
  if (totalMs === 0) return 'There is no wait between attempts.';
  const start = parameters.jitter === 'none' ? 'Waits' : 'Typical waits, because jitter makes them random';
  const seconds = waitsMs.map(formatSeconds);
  if (isEndless) return `${start}: ${seconds.slice(0, MAX_LISTED_WAITS).join(' + ')} + … seconds, without end.`;
  const terms =
    seconds.length > MAX_LISTED_WAITS ? [...seconds.slice(0, MAX_LISTED_WAITS - 2), '…', seconds.at(-1)] : seconds;
  const sum = terms.length === 1 ? '' : ` = ${formatSeconds(totalMs)}`;
  return `${start}: ${terms.join(' + ')}${sum} ${formatSeconds(totalMs) === '1' ? 'second' : 'seconds'}.`;
}

function formatSeconds(ms: number): string {
  return formatNumber(Math.round(ms / 10) / 100);
}
