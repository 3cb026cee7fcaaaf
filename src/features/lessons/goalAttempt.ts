import type { Goal } from '../../curriculum/goal.ts';
import { msToMicros } from '../../simulation/kernel/time.ts';
import type { Micros } from '../../simulation/kernel/types.ts';
import type { JsonObject } from '../../simulation/scenarios/json.ts';
import { isStep } from '../../simulation/scenarios/stageActions.ts';
import type { Scenario, World } from '../../simulation/scenarios/types.ts';
import type { VerdictRule } from '../../state/runProgress.ts';
import { differsFromBaseline, getAddedCommands } from '../../state/scenarioChanges.ts';

const matches = (pattern: JsonObject, command: object): boolean =>
  Object.entries(pattern).every(
    ([key, value]) => JSON.stringify((command as JsonObject)[key]) === JSON.stringify(value),
  );

/** Whether a run is the goal's `start`, changed by nothing but the goal's controls. Only such a run can meet the goal. */
export function isGoalAttempt({ commands, isTuned }: Goal, start: Scenario, run: Scenario): boolean {
  if (run.preset !== start.preset || run.question !== undefined) return false;
  // A shorter run could end before its fault.
  if (isTuned && run.untilMs < start.untilMs) return false;
  const isAllowed = (command: object) => commands.some((pattern) => matches(pattern, command));
  const offers = isTuned ? [] : run.script.map(({ atMs: _, ...command }) => command).filter(isAllowed);
  // A value that is chosen before the start changes the parameter, and adds nothing to the script.
  const moved = Object.entries(run.parameters).filter(([parameter, value]) =>
    isAllowed({ do: 'set', parameter, value }),
  );
  const parameters = { ...start.parameters, ...Object.fromEntries(moved) };
  return !differsFromBaseline({ ...start, offers, parameters }, run);
}

export const getGoalRule = (world: World, { when, missedWhen, commands, isTuned, playsForMs }: Goal): VerdictRule => ({
  when,
  ...(missedWhen && { missedWhen }),
  isUntimed: playsForMs !== undefined || commands.some((command) => isStep(world, command.do)),
  isJudgedAtEnd: isTuned === true,
});

/** For a goal with `playsForMs`: when the run stands still after the latest press. Undefined before the first. */
export function getStandstillMicros({ playsForMs }: Goal, start: Scenario, run: Scenario): Micros | undefined {
  if (playsForMs === undefined) return undefined;
  const latest = getAddedCommands(start, run)?.at(-1);
  return latest && msToMicros(latest.atMs + playsForMs);
}
