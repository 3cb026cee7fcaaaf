import type { SessionState } from '../playback/types.ts';
import type { StageView } from '../simulation/scenarios/stageView.ts';

/** The chosen view, or the picture if that view can't show a comparison. */
export const getShownView = ({ scenario, stageView }: Pick<SessionState, 'scenario' | 'stageView'>): StageView =>
  scenario.compare === undefined || stageView === 'result' ? stageView : 'picture';
