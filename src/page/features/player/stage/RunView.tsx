import { type ComponentType, memo } from 'react';
import type { StageView } from '#engine/simulation/scenarios/stageView.ts';
import { lazyComponent, lazyExport, lazyModule } from '../../../ui/index.ts';
import { PanelBoundary } from '../../session/PanelBoundary.tsx';
import { useSecondSession } from '../../session/useSecondSession.ts';
import { useSessionStore } from '../../session/useSession.ts';
import { Stage } from '../../stage/index.ts';
import { SeekProgress } from '../../stage/SeekProgress.tsx';
import type { StatesProps } from '../../views/States/States.tsx';

const secondaryViews = lazyModule(() => import('../../views/secondaryViews.ts'));
const ComparisonView = lazyComponent('both stages', () => import('../compare/ComparisonView.tsx'));

/** Only the picture is part of the first load. */
const VIEWS: Readonly<Record<StageView, ComponentType<StatesProps>>> = {
  picture: Stage,
  messages: lazyExport('the messages', secondaryViews, (views) => views.Messages),
  states: lazyExport('the state machine', secondaryViews, (views) => views.States),
  result: lazyComponent('the result', () => import('../../views/Result/Result.tsx')),
};

type RunViewProps = StatesProps & { readonly view: StageView; readonly isSmall: boolean };

/** The run in one of its views, or the pictures of a comparison. */
export const RunView = memo(function RunView({ view, isSmall, ...props }: RunViewProps) {
  const second = useSecondSession(useSessionStore());
  const View = VIEWS[view];
  return (
    <PanelBoundary name="the stage">
      {second && view === 'picture' ? <ComparisonView second={second} isPhone={isSmall} /> : <View {...props} />}
      <SeekProgress />
    </PanelBoundary>
  );
});
