import type { SessionState } from '../playback/types.ts';
import { STAGE_VIEWS, type StageView } from '../simulation/scenarios/stageView.ts';

type Run = Pick<SessionState, 'scenario'>;

const isOffered = (view: StageView, { scenario }: Run): boolean =>
  view === 'picture' || view === 'result' || scenario.compare === undefined;

/** The views of a run. *Messages* and *States* can't show a comparison. */
export const getOfferedViews = (run: Run): readonly StageView[] => STAGE_VIEWS.filter((view) => isOffered(view, run));

/** The chosen view, or the picture if the run doesn't offer it. */
export const getShownView = (state: Run & Pick<SessionState, 'stageView'>): StageView =>
  isOffered(state.stageView, state) ? state.stageView : 'picture';
