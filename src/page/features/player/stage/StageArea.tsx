import type { ReactNode } from 'react';
import { cx, lazyComponent, useIsPhone } from '../../../ui/index.ts';
import { useRunAnalysisQuery } from '../../session/analysis/useRunAnalysisQuery.ts';
import { useIsVoteRun } from '../../session/useIsVoteRun.ts';
import { useNavigationContext } from '../navigationContext.ts';
import { setStageSlot } from '../previewSlots.ts';
import { RunView } from './RunView.tsx';
import styles from './StageArea.module.css';
import type { StageViewState } from './useStageView.ts';

const WeakSpotResults = lazyComponent('the answer', () => import('../../why/analysis/WeakSpotResults.tsx'));

type StageAreaProps = {
  readonly view: StageViewState;
  readonly canSeek: boolean;
  readonly hasSweep: boolean;
  readonly children: ReactNode;
};

/** The run's view with `children` over it, and the fault sweep below it. */
export function StageArea({ view, canSeek, hasSweep, children }: StageAreaProps) {
  const isPhone = useIsPhone();
  const analysis = useRunAnalysisQuery();
  const { openScenario } = useNavigationContext();
  const hasVoteCard = useIsVoteRun() && !isPhone;
  return (
    <div className={styles.area}>
      <div ref={setStageSlot} className={cx(styles.stage, hasVoteCard && styles.withVoteCard)}>
        <RunView view={view.current} isSmall={isPhone} canSeek={canSeek} />
        {children}
      </div>
      {hasSweep && analysis && (
        <div className={cx(!isPhone && styles.sweep)}>
          <WeakSpotResults query={analysis} onOpen={openScenario} />
        </div>
      )}
    </div>
  );
}
