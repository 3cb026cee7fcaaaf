import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Command, Micros } from '#engine/simulation/kernel/types.ts';
import { liftsJobLimit } from '#engine/simulation/scenarios/jobLimit.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import type { Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { IMPORTED_LOG_PRESET } from '#worlds/registry/worldIndex.ts';
import { getQuestionPreset } from '../../../state/bets.ts';

type Run = Pick<SessionState, 'world' | 'opened' | 'scenario'>;

const toKey = (atMicros: Micros, { do: verb, parameter, target }: Command | ScenarioEntry): string =>
  [atMicros, verb, parameter, target].join(' ');

/** The scenario as its author wrote it. A link doesn't say whose its entries are, so those that its preset lacks are the user's. */
function getAuthored(opened: Scenario): Scenario {
  return (opened.preset === IMPORTED_LOG_PRESET ? undefined : getQuestionPreset(opened)) ?? opened;
}

function findUserActionKeys({ world, opened, scenario }: Run): ReadonlySet<string> {
  const authored = new Set(getAuthored(opened).script.map(sortedJson));
  const endsLogReplay = ({ parameter }: ScenarioEntry) =>
    world.parameters.some(({ name, ofRecord }) => ofRecord && name === parameter);
  // A playground that has started again repeats at time 0 the faults that were in force.
  const isAutomatic = (entry: ScenarioEntry) => entry.atMs === 0 || liftsJobLimit(entry) || endsLogReplay(entry);
  const own = scenario.script.filter((entry) => !authored.has(sortedJson(entry)) && !isAutomatic(entry));
  return new Set(own.map((entry) => toKey(msToMicros(entry.atMs), entry)));
}

/** Tells the user's actions from those of the script. */
export function getUserActionTest(
  run: Run,
): (action: { readonly atMicros: Micros; readonly command: Command }) => boolean {
  const keys = findUserActionKeys(run);
  return ({ atMicros, command }) => keys.has(toKey(atMicros, command));
}
