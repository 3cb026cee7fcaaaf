import type { Goal, MissReason } from '#engine/curriculum/goal.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { getAddedCommands } from '#engine/simulation/scenarios/baseline.ts';
import type { JsonObject } from '#engine/simulation/scenarios/json.ts';
import { isStep } from '#engine/simulation/scenarios/stageActions.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { isRunConditionMet, type ViewedRun } from '#runs/playback/runCondition.ts';
import type { VerdictRule } from '../../state/runProgress.ts';
import { differsFromBaseline } from '../../state/scenarioChanges.ts';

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

const isWithin = (value: number, { min = -Infinity, max = Infinity }): boolean => value >= min && value <= max;

function doesReasonApply({ commands }: Goal, reason: MissReason, run: ViewedRun): boolean {
  const { latest, presses, setting, when = [], afterMs = 0 } = reason;
  const issued = run.marks.filter(
    ({ command, atMicros, missed }) =>
      !missed && atMicros <= run.viewMicros && commands.some((pattern) => matches(pattern, command)),
  );
  const last = issued.at(-1);
  if (run.viewMicros < (last?.atMicros ?? 0) + msToMicros(afterMs)) return false;
  if (latest && !matches(latest, last?.command ?? {})) return false;
  const counted = issued.filter(({ command }) => matches(presses?.of ?? {}, command));
  if (presses && !isWithin(counted.length, presses)) return false;
  if (setting && !isWithin(Number(run.frame.view.parameters[setting.parameter]), setting)) return false;
  return when.every((condition) => isRunConditionMet(condition, run));
}

/** Why the attempt has failed up to the viewed time. It is only true of a run that doesn't go on to meet the goal. */
export const findMissReason = (goal: Goal, run: ViewedRun): MissReason | undefined =>
  goal.missReasons.find((reason) => doesReasonApply(goal, reason, run));

export function getGoalRule(world: World, goal: Goal): VerdictRule {
  const { when, missReasons, commands, isTuned, playsForMs } = goal;
  const finalReasons = missReasons.filter(({ isFinal }) => isFinal);
  const isLost = (run: ViewedRun) => finalReasons.some((reason) => doesReasonApply(goal, reason, run));
  return {
    when,
    ...(finalReasons.length > 0 && { isLost }),
    isUntimed: playsForMs !== undefined || commands.some((command) => isStep(world, command.do)),
    isJudgedAtEnd: isTuned === true,
  };
}

/** For a goal with `playsForMs`: when the run stands still after the latest press. Undefined before the first. */
export function getStandstillMicros({ playsForMs }: Goal, start: Scenario, run: Scenario): Micros | undefined {
  if (playsForMs === undefined) return undefined;
  const latest = getAddedCommands(start, run)?.at(-1);
  return latest && msToMicros(latest.atMs + playsForMs);
}
