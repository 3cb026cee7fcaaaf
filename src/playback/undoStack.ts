import type { Micros } from '../simulation/kernel/types.ts';
import { isSameScenario } from '../simulation/scenarios/scenario.ts';
import type { Scenario } from '../simulation/scenarios/types.ts';
import type { OwnedScenario } from './scripts.ts';
import type { Run } from './types.ts';

/** A scenario, and the moment at which it was changed into another one. */
export type Step = {
  readonly state: OwnedScenario;
  readonly atMicros: Micros;
  /** Only where the other one was opened in its place: what stood there as opened, and its Run A. */
  readonly opened?: Scenario;
  readonly runA?: Run | undefined;
};

/** What can be taken back, and what can be done again; the latest last. */
export type Steps = { readonly undone: readonly Step[]; readonly redone: readonly Step[] };

/** How many changes can be taken back. */
const STEPS_MOST = 50;
/** Of so many runs that were left, the steps are there again on return. */
const LEFT_MOST = 20;
export const NO_STEPS: Steps = { undone: [], redone: [] };

/** The changes of a scenario, to be undone and done again. */
export class UndoStack {
  private left: readonly { readonly scenario: Scenario; readonly steps: Steps }[] = [];

  constructor(public steps: Steps = NO_STEPS) {}

  /** The steps with one more change. */
  with(step: Step): Steps {
    return { undone: [...this.steps.undone, step].slice(-STEPS_MOST), redone: [] };
  }

  /** Takes the last change back; `standing` is what stands there now, to be taken up again. */
  undo(standing: (step: Step) => Step): Step | undefined {
    const { undone, redone } = this.steps;
    const step = undone.at(-1);
    if (step !== undefined) this.steps = { undone: undone.slice(0, -1), redone: [...redone, standing(step)] };
    return step;
  }

  redo(standing: (step: Step) => Step): Step | undefined {
    const { undone, redone } = this.steps;
    const step = redone.at(-1);
    if (step !== undefined) this.steps = { undone: [...undone, standing(step)], redone: redone.slice(0, -1) };
    return step;
  }

  /** Goes on with the steps of another scenario; those of this one stay for whoever comes back to it. */
  leave(scenario: Scenario, next: Steps): void {
    this.left = [{ scenario, steps: this.steps }, ...this.left].slice(0, LEFT_MOST);
    this.steps = next;
  }

  /** What there was to undo when a scenario was left. */
  leftWith(scenario: Scenario): Steps {
    return this.left.find((one) => isSameScenario(one.scenario, scenario))?.steps ?? NO_STEPS;
  }
}
