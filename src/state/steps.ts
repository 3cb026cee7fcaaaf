import type { Session, Steps } from '../playback/session.ts';
import { isSameScenario } from '../simulation/scenarios/scenario.ts';
import { checkChange } from '../simulation/scenarios/scriptValidation.ts';
import type { Scenario, World } from '../simulation/scenarios/types.ts';

/* The undo history survives a reload, but only in this tab. It is in no link and in no draft. */

const KEY = 'lockstep.steps';

type Kept = { readonly scenario: Scenario; readonly steps: Steps };

export function keepSteps(session: Session): void {
  const kept: Kept = { scenario: session.getState().scenario, steps: session.steps() };
  try {
    sessionStorage.setItem(KEY, JSON.stringify(kept));
  } catch {
    // A browser that keeps nothing: after a reload there is nothing to undo.
  }
}

/** The steps that led to this run, if they were kept and still make sense; else none. */
export function keptSteps(world: World, scenario: Scenario): Steps | undefined {
  try {
    const kept: Kept | null = JSON.parse(sessionStorage.getItem(KEY) ?? 'null');
    if (kept === null || !isSameScenario(kept.scenario, scenario)) return undefined;
    const { undone, redone } = kept.steps;
    const isGood = [...undone, ...redone].every(({ state }) => checkChange(world, state.scenario).ok);
    return isGood ? kept.steps : undefined;
  } catch {
    return undefined;
  }
}
