import type { StageView } from '#engine/simulation/scenarios/stageView.ts';
import type { SessionState } from '#runs/playback/types.ts';

/** The chosen view, or the picture if that view can't show a comparison. */
export const getShownView = ({ scenario, stageView }: Pick<SessionState, 'scenario' | 'stageView'>): StageView =>
  scenario.compare === undefined || stageView === 'result' ? stageView : 'picture';
