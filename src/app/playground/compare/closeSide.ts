import type { Session } from '../../../playback/session.ts';
import { getSideScenario } from '../../../simulation/scenarios/compare.ts';
import { sortedJson } from '../../../simulation/scenarios/json.ts';
import type { Scenario, SideName } from '../../../simulation/scenarios/types.ts';
import { getLoadedPreset } from '../../../state/catalogues.ts';
import { getPairedScenarios } from '../../../state/pairedScenarios.ts';

const getSetupKey = ({ seed, parameters, start = null }: Scenario): string => sortedJson({ seed, parameters, start });

/** Extracts one side as a standalone scenario, using the matching library preset if there is one. */
export function toStandaloneScenario(scenario: Scenario, side: SideName): Scenario {
  const run = getSideScenario(scenario, side);
  const preset = [getLoadedPreset(scenario.preset) ?? scenario, ...getPairedScenarios(scenario)].find(
    (candidate) => candidate.compare === undefined && getSetupKey(candidate) === getSetupKey(run),
  );
  return preset === undefined ? run : { ...preset, untilMs: run.untilMs, script: run.script };
}

/** Ends a comparison. The other side continues alone from the same time. */
export function closeSide(session: Session, side: SideName): void {
  const { scenario, viewMicros, playing, open, play } = session.getState();
  open(toStandaloneScenario(scenario, side === 'first' ? 'second' : 'first'), { viewMicros });
  if (playing) play();
}
