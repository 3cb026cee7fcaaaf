import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { getStoryText } from '#engine/simulation/scenarios/authorsText.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { toPlayground } from '#runs/playback/playground.ts';
import type { Session } from '#runs/playback/session.ts';
import { getLoadedPreset } from '../../state/catalogues.ts';
import { closeRunAnalysis } from '../../state/sidePanel/sidePanel.ts';
import { findNormalDay } from '../session/usualParameters.ts';

/** Drops everything that the user has done, and returns to the start. Undo brings it back. */
export function startAgain(session: Session): void {
  const { world, isPlayground, stageView: view, selectedSide, showsBoth, open, play } = session.getState();
  // At its start, a run has no result yet.
  const stageView = view === 'result' ? 'picture' : view;
  const { scenario: current } = session.getState();
  const { names, story } = current;
  // An author's words stay. Opening the run marks those that may no longer be true.
  const withWords = (scenario: Scenario): Scenario => ({
    ...scenario,
    ...(names && { names }),
    ...(story && { ...getStoryText(current), untilMs: Math.max(scenario.untilMs, current.untilMs) }),
  });
  const original = withWords(getUneditedScenario(session));
  // A fault sweep would give away a run that starts again.
  closeRunAnalysis();
  if (!isPlayground) return open(original, { stageView, selectedSide, showsBoth });
  const base = isPlaygroundPreset(original) ? withWords(getLoadedPreset(original.preset)!) : original;
  const start = { ...base, parameters: findNormalDay(session.getState()) ?? base.parameters };
  open(toPlayground(start, world, msToMicros(start.opensAtMs ?? 0), start.parameters), { isPlayground, stageView });
  play();
}

/** A reload opens the run with the user's edits, so only the undo history knows what came before them. */
function getUneditedScenario(session: Session): Scenario {
  const { opened } = session.getState();
  const { undone } = session.steps();
  const edits = undone.slice(undone.findLastIndex((step) => step.opened !== undefined) + 1);
  const oldest = edits[0]?.state.scenario ?? opened;
  // A full history has dropped its first steps.
  return oldest.script.length <= opened.script.length ? oldest : opened;
}
