import type { Session, UndoHistory } from '../playback/session.ts';
import { isSameScenario } from '../simulation/scenarios/scenario.ts';
import { checkChange } from '../simulation/scenarios/scriptValidation.ts';
import type { Scenario, World } from '../simulation/scenarios/types.ts';

/*
 * Persists the undo history in `sessionStorage`, so that it survives a reload of this tab. Links and drafts don't
 * include it.
 */

const STORAGE_KEY = 'lockstep.steps';

type SavedHistory = { readonly scenario: Scenario; readonly steps: UndoHistory };

export function saveUndoHistory(session: Session): void {
  const saved: SavedHistory = { scenario: session.getState().scenario, steps: session.steps() };
  try {
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify(saved));
  } catch {
    // Storage is unavailable, so the undo history won't survive a reload.
  }
}

/** Returns the saved undo history if it belongs to this scenario and is still valid. */
export function loadUndoHistory(world: World, scenario: Scenario): UndoHistory | undefined {
  try {
    const saved: SavedHistory | null = JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? 'null');
    if (saved === null || !isSameScenario(saved.scenario, scenario)) return undefined;
    const { undone, redone } = saved.steps;
    const isValid = [...undone, ...redone].every(({ state }) => checkChange(world, state.scenario).ok);
    return isValid ? saved.steps : undefined;
  } catch {
    return undefined;
  }
}
