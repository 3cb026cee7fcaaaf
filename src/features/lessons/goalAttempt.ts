import type { Goal } from '../../curriculum/goal.ts';
import type { JsonObject } from '../../simulation/scenarios/json.ts';
import { isStep } from '../../simulation/scenarios/stageActions.ts';
import type { Scenario, World } from '../../simulation/scenarios/types.ts';
import type { VerdictRule } from '../../state/runProgress.ts';
import { differsFromBaseline } from '../../state/scenarioChanges.ts';

const matches = (pattern: JsonObject, command: object): boolean =>
  Object.entries(pattern).every(
    ([key, value]) => JSON.stringify((command as JsonObject)[key]) === JSON.stringify(value),
  );

/** Whether a run is the goal's `start`, changed by nothing but the goal's controls. Only such a run can meet the goal. */
export function isGoalAttempt({ commands }: Goal, start: Scenario, run: Scenario): boolean {
  if (run.preset !== start.preset || run.question !== undefined) return false;
  const isAllowed = (command: object) => commands.some((pattern) => matches(pattern, command));
  const offers = run.script.map(({ atMs: _, ...command }) => command).filter(isAllowed);
  // A slider that moves before the start changes the parameter, and adds nothing to the script.
  const moved = Object.entries(run.parameters).filter(([parameter, value]) =>
    isAllowed({ do: 'set', parameter, value }),
  );
  const parameters = { ...start.parameters, ...Object.fromEntries(moved) };
  return !differsFromBaseline({ ...start, offers, parameters }, run);
}

export const getGoalRule = (world: World, { when, missedWhen, commands }: Goal): VerdictRule => ({
  when,
  ...(missedWhen && { missedWhen }),
  isUntimed: commands.some((command) => isStep(world, command.do)),
});
