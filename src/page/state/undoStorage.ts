import { isSameScenario } from '#engine/simulation/scenarios/scenario.ts';
import { checkChange } from '#engine/simulation/scenarios/scriptValidation.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import type { EditableScenario } from '#runs/playback/editableScenario.ts';
import type { Session, UndoHistory } from '#runs/playback/session.ts';
import type { UndoStep } from '#runs/playback/undoStack.ts';
import { migrateScenario, migrateUndoStep } from './migrations/undoHistory.ts';
import { writeTabValue } from './tabStorage.ts';

/*
 * Persists the undo history in `sessionStorage`, so that it survives a reload of this tab. Links and drafts don't
 * include it.
 */

const STORAGE_KEY = 'lockstep.steps';

type Script = Scenario['script'];

/** A script as the first `sharedCount` entries of the previous step's, and then `rest`. */
type ScriptDelta = { readonly sharedCount: number; readonly rest: Script };

/** The stored format has its own name for `isPlayground`. */
export type SavedEditState = Omit<EditableScenario, 'isPlayground'> & { readonly hasDesk: boolean | undefined };

export const encodeEditState = ({ isPlayground, ...state }: EditableScenario): SavedEditState => ({
  ...state,
  hasDesk: isPlayground,
});

type EncodedStep = Omit<UndoStep, 'state'> & { readonly state: SavedEditState };
type SavedStep = EncodedStep & { readonly delta: ScriptDelta };

export type SavedHistory = {
  readonly scenario: Scenario;
  readonly steps: { readonly undone: readonly SavedStep[]; readonly redone: readonly SavedStep[] };
};

const withScript = (step: EncodedStep, script: Script): EncodedStep => ({
  ...step,
  state: { ...step.state, scenario: { ...step.state.scenario, script } },
});

/** Successive steps share nearly all of their scripts, and fifty copies of a long one would fill the storage. */
const encodeSteps = (steps: readonly UndoStep[]): readonly SavedStep[] =>
  steps.map((step, index) => {
    const { script } = step.state.scenario;
    const previous = steps[index - 1]?.state.scenario.script ?? [];
    const firstChange = script.findIndex((entry, position) => entry !== previous[position]);
    const sharedCount = firstChange < 0 ? script.length : firstChange;
    const saved = { ...step, state: encodeEditState(step.state) };
    return { ...withScript(saved, []), delta: { sharedCount, rest: script.slice(sharedCount) } };
  });

function applyDeltas(saved: readonly SavedStep[]): readonly EncodedStep[] {
  let script: Script = [];
  return saved.map(migrateUndoStep).map(({ delta, ...step }) => {
    script = [...script.slice(0, delta.sharedCount), ...delta.rest];
    return withScript(step, script);
  });
}

export const encodeUndoHistory = ({ undone, redone }: UndoHistory): SavedHistory['steps'] => ({
  undone: encodeSteps(undone),
  redone: encodeSteps(redone),
});

export const decodeEditState = (world: World, { hasDesk, ...state }: SavedEditState): EditableScenario => ({
  ...state,
  isPlayground: hasDesk,
  scenario: migrateScenario(world, state.scenario),
});

const decodeStep = (world: World, step: EncodedStep): UndoStep => ({
  ...step,
  state: decodeEditState(world, step.state),
  ...(step.opened && { opened: migrateScenario(world, step.opened) }),
});

export const isValidEditState = (world: World, { scenario, own, off }: EditableScenario): boolean =>
  Array.isArray(own) && Array.isArray(off) && checkChange(world, scenario).ok;

/** Undefined if a step is invalid. Throws if the data has another shape. */
export function decodeUndoHistory(world: World, saved: SavedHistory['steps']): UndoHistory | undefined {
  const undone = applyDeltas(saved.undone).map((step) => decodeStep(world, step));
  const redone = applyDeltas(saved.redone).map((step) => decodeStep(world, step));
  const isValid = [...undone, ...redone].every(({ state }) => isValidEditState(world, state));
  return isValid ? { undone, redone } : undefined;
}

export function saveUndoHistory(session: Session): void {
  const steps = encodeUndoHistory(session.steps());
  const saved: SavedHistory = { scenario: session.getState().scenario, steps };
  writeTabValue(STORAGE_KEY, saved);
}

/** Returns the saved undo history if it belongs to this scenario and is still valid. */
export function loadUndoHistory(world: World, scenario: Scenario): UndoHistory | undefined {
  try {
    const saved: SavedHistory | null = JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? 'null');
    if (saved === null || !isSameScenario(migrateScenario(world, saved.scenario), scenario)) return undefined;
    return decodeUndoHistory(world, saved.steps);
  } catch {
    return undefined;
  }
}
