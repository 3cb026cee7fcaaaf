import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import type { Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { type EditableScenario, getEntryMicros } from '#runs/playback/editableScenario.ts';
import type { SessionState } from '#runs/playback/types.ts';
import type { UndoHistory } from '#runs/playback/undoStack.ts';
import type { Level } from '#worlds/common/programs/program.ts';
import type { LinkedRun } from '../../state/programLink.ts';

/** Longer than any check waits for progress. */
const AFTERMATH_MS = 21_000;

/** A directed run ends soon after its last fault. With the user's own, it needs time to show a lack of progress. */
export function withAftermath(level: Level, scenario: Scenario): Scenario {
  if (level.direct === undefined) return scenario;
  const ends = scenario.script.map(({ atMs }) => Math.ceil(atMs) + AFTERMATH_MS);
  return { ...scenario, untilMs: Math.max(scenario.untilMs, ...ends) };
}

/** A director writes its script during the run, so only the session knows which entries are the user's. */
export const getOwnPlaces = (level: Level, { marks }: SessionState): Pick<LinkedRun, 'own'> =>
  level.direct ? { own: marks.filter(({ own }) => own).map(({ index }) => index) } : {};

/** Restores the user's actions, with an undo step for each. */
export function getOwnEdits(
  { level, own }: LinkedRun,
  scenario: Scenario,
): { state: EditableScenario; steps: UndoHistory } {
  const levelScript = own ? scenario.script.filter((_, index) => !own.includes(index)) : level.getScript(scenario.seed);
  const scripted = new Set(levelScript.map((entry) => sortedJson(entry)));
  const isOwn = (entry: ScenarioEntry) => !scripted.has(sortedJson(entry));
  const toState = (edited: Scenario): EditableScenario => ({
    scenario: edited,
    own: edited.script.map(isOwn),
    off: [],
  });
  const moments = new Set(scenario.script.filter(isOwn).map(getEntryMicros));
  const undone = [...moments].map((micros) => {
    const script = scenario.script.filter((entry) => !isOwn(entry) || getEntryMicros(entry) < micros);
    // The tape fits this script until just before the action.
    return { state: toState({ ...scenario, script }), atMicros: micros - 1 };
  });
  return { state: toState(scenario), steps: { undone, redone: [] } };
}
