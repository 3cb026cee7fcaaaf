import type { Micros } from '#engine/simulation/kernel/types.ts';
import { isSameScenario } from '#engine/simulation/scenarios/scenario.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { EditableScenario } from './editableScenario.ts';

export type CapturedRun = { readonly scenario: Scenario; readonly frontierMicros: Micros };

/** A scenario before a change, and the time of that change. */
export type UndoStep = {
  readonly state: EditableScenario;
  readonly atMicros: Micros;
  /** Only set if the change opened another scenario: the previously opened scenario and its Run A. */
  readonly opened?: Scenario;
  readonly previousRun?: CapturedRun | undefined;
};

/** `undone` holds the steps to undo and `redone` those to redo, each with the latest last. */
export type UndoHistory = { readonly undone: readonly UndoStep[]; readonly redone: readonly UndoStep[] };

const MAX_UNDO_STEPS = 50;
/** Undo history is kept for this many previously visited scenarios. */
const MAX_SAVED_HISTORIES = 20;
export const EMPTY_UNDO_HISTORY: UndoHistory = { undone: [], redone: [] };

/** Undo and redo history of scenario edits. */
export class UndoStack {
  private saved: readonly { readonly scenario: Scenario; readonly steps: UndoHistory }[] = [];

  constructor(public steps: UndoHistory = EMPTY_UNDO_HISTORY) {}

  /** Returns the history with a new step pushed and the redo list cleared. */
  withStep(step: UndoStep): UndoHistory {
    return { undone: [...this.steps.undone, step].slice(-MAX_UNDO_STEPS), redone: [] };
  }

  /** Pops the last step. `captureCurrent` creates its inverse for the redo list. */
  undo(captureCurrent: (step: UndoStep) => UndoStep): UndoStep | undefined {
    const { undone, redone } = this.steps;
    const step = undone.at(-1);
    if (step !== undefined) this.steps = { undone: undone.slice(0, -1), redone: [...redone, captureCurrent(step)] };
    return step;
  }

  redo(captureCurrent: (step: UndoStep) => UndoStep): UndoStep | undefined {
    const { undone, redone } = this.steps;
    const step = redone.at(-1);
    if (step !== undefined) this.steps = { undone: [...undone, captureCurrent(step)], redone: redone.slice(0, -1) };
    return step;
  }

  /** Saves the current history under `scenario` and switches to `next`. */
  saveAndSwitch(scenario: Scenario, next: UndoHistory): void {
    this.saved = [{ scenario, steps: this.steps }, ...this.saved].slice(0, MAX_SAVED_HISTORIES);
    this.steps = next;
  }

  /** The history that was saved when the user left `scenario`. */
  getSaved(scenario: Scenario): UndoHistory {
    return this.saved.find((saved) => isSameScenario(saved.scenario, scenario))?.steps ?? EMPTY_UNDO_HISTORY;
  }
}
