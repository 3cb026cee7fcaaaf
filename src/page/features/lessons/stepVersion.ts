import { useMemo } from 'react';
import { getAddedCommands } from '#engine/simulation/scenarios/baseline.ts';
import { getStageActions } from '#engine/simulation/scenarios/stageActions.ts';
import type { Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { getLoadedWorld } from '../../state/catalogues.ts';
import { differsFromBaseline } from '../../state/scenarioChanges.ts';
import { useSession } from '../session/useSession.ts';

/** Whether a run is the step's, with or without the user's changes. */
export const isVersionOf = (run: Scenario, original: Scenario): boolean =>
  run.world === original.world &&
  run.preset === original.preset &&
  run.code === original.code &&
  run.rule?.name === original.rule?.name &&
  (run.compare === undefined) === (original.compare === undefined);

/** Tells whether one of a step's own controls adds this entry to the script. */
type IsOwnCommand = (command: ScenarioEntry) => boolean;

/**
 * Whether a step's text no longer describes `run`, because it has another preset, rule, seed, setting or script than
 * `stepRun`. Its length, the preset's offers and the step's own commands don't count.
 */
export function differsFromStep(stepRun: Scenario, run: Scenario, isOwnCommand: IsOwnCommand = () => false): boolean {
  if (run.world !== stepRun.world || run.preset !== stepRun.preset || run.code !== stepRun.code) return true;
  const added = getAddedCommands(stepRun, run);
  if (added === undefined) return true;
  const script = [...stepRun.script, ...added.filter((command) => !isOwnCommand(command))];
  // Before a run begins, a slider changes the parameter itself instead of adding a command.
  const parameters = Object.fromEntries(
    Object.entries(run.parameters).map(([parameter, value]) => [
      parameter,
      isOwnCommand({ atMs: 0, do: 'set', parameter, value }) ? stepRun.parameters[parameter]! : value,
    ]),
  );
  return differsFromBaseline(stepRun, { ...run, script, parameters });
}

/** Accepts what the stage offers beside `stepRun`: any action on its processes, but only the settings with a control there. */
function isStageCommand(stepRun: Scenario): IsOwnCommand {
  const world = getLoadedWorld(stepRun.world);
  const actions = world === undefined ? [] : getStageActions(world, stepRun);
  return (command) =>
    command.do !== 'set' || actions.some((action) => 'parameter' in action && action.parameter === command.parameter);
}

/** Whether the open run differs from the step's by more than the stage's controls. False while the step's run loads. */
export function useDiffersFromStep(stepRun: Scenario | undefined): boolean {
  const run = useSession((state) => state.scenario);
  return useMemo(() => stepRun !== undefined && differsFromStep(stepRun, run, isStageCommand(stepRun)), [stepRun, run]);
}
