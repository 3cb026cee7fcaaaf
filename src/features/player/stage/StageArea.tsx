import type { ReactNode } from 'react';
import { cx, useIsPhone } from '../../../ui/index.ts';
import { useOpenDetails } from '../../panels/detailsStore.ts';
import { useRunAnalysisQuery } from '../../panels/RunAnalysis/runAnalysisStore.ts';
import { useIsVoteRun } from '../../panels/useIsVoteRun.ts';
import { CanSwitchViewContext } from '../../panels/viewSwitching.ts';
import { RunAnalysis } from '../lazyRunAnalysis.ts';
import { useNavigationContext } from '../navigationContext.ts';
import { setStageSlot } from '../previewSlots.ts';
import { RunView } from './RunView.tsx';
import { SelectedPane } from './SelectedPane.tsx';
import styles from './StageArea.module.css';
import type { StageViewState } from './useStageView.ts';

type StageAreaProps = {
  readonly view: StageViewState;
  readonly canSeek: boolean;
  readonly hasSweep: boolean;
  readonly children: ReactNode;
};

/** The run's view with `children` over it, the pane beside it, and the fault sweep below it. */
export function StageArea({ view, canSeek, hasSweep, children }: StageAreaProps) {
  const isPhone = useIsPhone();
  const analysis = useRunAnalysisQuery();
  const { openScenario } = useNavigationContext();
  // *Details* may show the selected process too. A phone has the pane in its side panel.
  const hasPane = useOpenDetails() === undefined && !isPhone;
  const hasVoteCard = useIsVoteRun() && !isPhone;
  return (
    <div className={styles.area}>
      <div ref={setStageSlot} className={cx(styles.stage, hasVoteCard && styles.withVoteCard)}>
        <CanSwitchViewContext value={view.offered.includes('states')}>
          <RunView view={view.current} isSmall={isPhone} canSeek={canSeek} />
        </CanSwitchViewContext>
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
