import type { Scenario, StageAction, World } from './types.ts';

/** How many action buttons the stage shows if the scenario does not list any. */
const DEFAULT_ACTION_COUNT = 3;

/** Whether a command is one of those with which the user steps a run by hand. */
export const isStep = (world: World | undefined, verb: string | undefined): boolean =>
  world?.stepping?.verbs.some((candidate) => candidate === verb) ?? false;

/** The stage's action buttons for a scenario, in display order. */
export function getStageActions(world: World, scenario: Scenario): readonly StageAction[] {
  const ids = scenario.actions ?? world.getDefaultActionIds?.(scenario.parameters);
  const chosen = ids?.flatMap((id) => world.actions.find((action) => action.id === id) ?? []);
  return chosen ?? world.actions.slice(0, DEFAULT_ACTION_COUNT);
}

/** How many times as long a process takes once the user has slowed it down. */
export const SLOW_FACTOR = 4;

/** Killing such a process begins its outage, as its button does. After a crash, callers would wait instead of failing. */
export const hasOutage = ({ commands }: World, kind: string): boolean =>
  commands.some((command) => command.do === 'outage' && command.on?.includes(kind));
