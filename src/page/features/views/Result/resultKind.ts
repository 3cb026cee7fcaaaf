import type { SessionState } from '#runs/playback/types.ts';
import { IMPORTED_LOG_PRESET } from '#worlds/registry/worldIndex.ts';
import { getLoadedPreset } from '../../../state/catalogues.ts';
import { differsFromBaseline } from '../../../state/scenarioChanges.ts';
import type { StepEvidence } from '../evidenceStore.ts';

/** `outcomes` are a chart for each meter. `facts` are single events, as lanes, a ledger or a chart. */
export type ResultKind = 'outcomes' | 'facts';

/** It doesn't depend on how the run was opened, so the page, a link and a saved picture all show the same. */
export function getResultKind(
  { scenario, isPlayground }: Pick<SessionState, 'scenario' | 'isPlayground'>,
  stepEvidence: StepEvidence | undefined,
): ResultKind {
  if (isPlayground) return 'outcomes';
  // The outcome charts show only one run.
  if (stepEvidence !== undefined || scenario.compare !== undefined) return 'facts';
  // Lanes would show only a few of a log's jobs.
  if (scenario.preset === IMPORTED_LOG_PRESET) return 'outcomes';
  const preset = getLoadedPreset(scenario.preset);
  return preset === undefined || differsFromBaseline(preset, scenario) ? 'outcomes' : 'facts';
}
