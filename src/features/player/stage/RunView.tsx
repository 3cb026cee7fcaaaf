import { type ComponentType, memo } from 'react';
import type { StageView } from '../../../simulation/scenarios/stageView.ts';
import { lazyComponent, lazyExport, lazyModule } from '../../../ui/index.ts';
import { PanelBoundary } from '../../panels/PanelBoundary.tsx';
import { Stage } from '../../panels/Stage/index.ts';
import { SeekProgress } from '../../panels/Stage/SeekProgress.tsx';
import type { StatesProps } from '../../panels/States/States.tsx';
import { useSecondSession } from '../../panels/useSecondSession.ts';
import { useSessionStore } from '../../panels/useSession.ts';

const secondaryViews = lazyModule(() => import('../../panels/secondaryViews.ts'));
const ComparisonView = lazyComponent('both stages', () => import('../compare/ComparisonView.tsx'));

/** Only the picture is part of the first load. */
const VIEWS: Readonly<Record<StageView, ComponentType<StatesProps>>> = {
  picture: Stage,
  messages: lazyExport('the messages', secondaryViews, (views) => views.Messages),
  states: lazyExport('the state machine', secondaryViews, (views) => views.States),
  result: lazyComponent('the result', () => import('../../panels/Result/Result.tsx')),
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
