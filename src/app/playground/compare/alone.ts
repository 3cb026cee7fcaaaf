import type { Session } from '../../../playback/session.ts';
import { getSideScenario } from '../../../simulation/scenarios/compare.ts';
import { sortedJson } from '../../../simulation/scenarios/json.ts';
import type { Scenario, SideName } from '../../../simulation/scenarios/types.ts';
import { presetHere } from '../../../state/catalogues.ts';
import { twinsOf } from '../../../state/twins.ts';

const beginningOf = ({ seed, parameters, start = null }: Scenario): string => sortedJson({ seed, parameters, start });

/** The run of one side as a scenario of its own, under the name that it has in the library. */
export function alone(scenario: Scenario, side: SideName): Scenario {
  const run = getSideScenario(scenario, side);
  const known = [presetHere(scenario.preset) ?? scenario, ...twinsOf(scenario)].find(
    (one) => one.compare === undefined && beginningOf(one) === beginningOf(run),
  );
  return known === undefined ? run : { ...known, untilMs: run.untilMs, script: run.script };
}

/** Ends a comparison: the other side goes on alone, from the same moment. */
export function closeSide(session: Session, side: SideName): void {
  const { scenario, viewMicros, playing, open, play } = session.getState();
  open(alone(scenario, side === 'first' ? 'second' : 'first'), { viewMicros });
  if (playing) play();
}
