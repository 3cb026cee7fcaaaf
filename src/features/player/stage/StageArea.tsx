import { memo, type ReactNode, useMemo } from 'react';
import { cx, useIsPhone } from '../../../ui/index.ts';
import { useOpenDrawer } from '../../panels/drawerStore.ts';
import { PanelBoundary } from '../../panels/PanelBoundary.tsx';
import { useRunAnalysisQuery } from '../../panels/RunAnalysis/runAnalysisStore.ts';
import { useIsVoteRun } from '../../panels/useIsVoteRun.ts';
import { useSecondSession } from '../../panels/useSecondSession.ts';
import { useSessionStore } from '../../panels/useSession.ts';
import { CanSwitchViewContext } from '../../panels/viewSwitching.ts';
import { RunAnalysis } from '../lazyRunAnalysis.ts';
import { useNavigationContext } from '../navigationContext.ts';
import { ComparisonView, STAGE_COMPONENTS } from '../stageViews.ts';
import { useFontScale } from '../useFontScale.ts';
import { SelectedPane } from './SelectedPane.tsx';
import styles from './StageArea.module.css';
import type { StageViewState } from './useStageView.ts';

/** Kept free throughout a run in which people vote, so that the picture neither moves nor is covered. */
const VOTE_CARD_HEIGHT_PX = 100;

type ViewProps = { readonly view: StageViewState; readonly canSeek: boolean };
type StageAreaProps = ViewProps & { readonly hasSweep: boolean; readonly children: ReactNode };

/** The run's view with `children` over it, the pane beside it, and the fault sweep below it. */
export function StageArea({ hasSweep, children, ...viewProps }: StageAreaProps) {
  const isPhone = useIsPhone();
  const analysis = useRunAnalysisQuery();
  const { openScenario } = useNavigationContext();
  // *Details* may show the selected process too. A phone has the pane in its side panel.
  const hasPane = useOpenDrawer() === undefined && !isPhone;
  return (
    <div className={styles.area}>
      <div className={styles.stage}>
        <RunView {...viewProps} />
        {children}
      </div>
      {hasPane && <SelectedPane className={styles.pane} />}
      {hasSweep && analysis?.question === 'vulnerabilities' && (
        <div className={cx(!isPhone && styles.sweep)}>
          <RunAnalysis query={analysis} onOpen={openScenario} />
        </div>
      )}
    </div>
  );
}

const RunView = memo(function RunView({ view, canSeek }: ViewProps) {
  const isPhone = useIsPhone();
  const second = useSecondSession(useSessionStore());
  const bottom = (useIsVoteRun() && !isPhone ? VOTE_CARD_HEIGHT_PX : 0) * useFontScale();
  const insets = useMemo(() => ({ top: 0, bottom }), [bottom]);
  if (second !== undefined && view.current === 'picture') return <ComparisonView second={second} isPhone={isPhone} />;
  const View = STAGE_COMPONENTS[view.current];
  return (
    <PanelBoundary name="the stage">
      <CanSwitchViewContext value={view.offered.length > 1}>
        <View insets={insets} canSeek={canSeek} />
      </CanSwitchViewContext>
    </PanelBoundary>
  );
});
