import { useEffect, useId, useLayoutEffect, useRef } from 'react';
import { SIDES } from '#engine/simulation/scenarios/compare.ts';
import type { Session } from '#runs/playback/session.ts';
import { describeTargetMismatch } from '#runs/playback/targets.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { getWorldModule } from '../../../state/worldModules.ts';
import { Button, cx, useMediaQuery } from '../../../ui/index.ts';
import { getTabId } from '../../../ui/TabList.tsx';
import { useRunAnalysisQuery } from '../../session/analysis/useRunAnalysisQuery.ts';
import { PanelBoundary } from '../../session/PanelBoundary.tsx';
import { releasePointerFocus } from '../../session/releasePointerFocus.ts';
import { SessionContext, useFrame, useSession, useSessionStore } from '../../session/useSession.ts';
import { Stage } from '../../stage/index.ts';
import { ComparisonChart } from './ComparisonChart.tsx';
import styles from './ComparisonView.module.css';
import { findBetSide, useSideLabels } from './openBet.ts';
import { SideTabs } from './SideTabs.tsx';

export type ComparisonViewProps = {
  readonly second: Session;
  /** There is room for one side only. */
  readonly isPhone: boolean;
};

/** From this width on, each of two pictures is about as large as one picture on a laptop. */
const WIDE_WINDOW = '(min-width: 110rem)';

/** Two runs on one clock. The tabs show both sides' numbers, and the stage shows the selected side, or both. */
export default function ComparisonView({ second, isPhone }: ComparisonViewProps) {
  useDivergenceNotice(second);
  const first = useSessionStore();
  const sessions = { first, second };
  const panelId = useId();
  const labels = useSideLabels();
  const selectedSide = useSession((state) => state.selectedSide);
  const fitsHalfStage = useSession(({ world }) => getWorldModule(world.id).get()?.drawing.fitsHalfStage === true);
  const hasRoomForBoth = useMediaQuery(WIDE_WINDOW) || fitsHalfStage;
  const showsBoth = (useSession((state) => state.showsBoth) ?? hasRoomForBoth) && !isPhone;
  // Above the fault sweep, the two pictures need all of the height.
  const isSweepOpen = useRunAnalysisQuery() !== undefined;
  const hasChart = showsBoth && fitsHalfStage && !isSweepOpen;

  useBetSide(!showsBoth);
  useLayoutEffect(() => {
    first.setState({ isOneSideShown: !showsBoth });
    return () => first.setState({ isOneSideShown: false });
  }, [first, showsBoth]);

  function toggleBoth(): void {
    first.getState().setShowsBoth(!showsBoth);
    releasePointerFocus();
  }

  return (
    <div className={styles.comparison}>
      <SideTabs sessions={sessions} panelId={panelId}>
        {!isPhone && (
          <Button size="small" pressed={showsBoth} onClick={toggleBoth}>
            Both
          </Button>
        )}
      </SideTabs>
      <div
        id={panelId}
        role="tabpanel"
        aria-labelledby={getTabId(panelId, selectedSide)}
        className={cx(styles.pictures, showsBoth && styles.both)}
      >
        {(showsBoth ? SIDES : [selectedSide]).map((side) => (
          <section key={side} className={styles.side} aria-label={labels[side]}>
            <div className={styles.picture}>
              <SessionContext value={sessions[side]}>
                <PanelBoundary name="the stage">
                  <Stage />
                </PanelBoundary>
              </SessionContext>
            </div>
          </section>
        ))}
      </div>
      {hasChart && (
        <PanelBoundary name="the chart of both runs">
          <ComparisonChart second={second} />
        </PanelBoundary>
      )}
    </div>
  );
}

/** Where only one side plays, selects the one that the bet is about, once for each opened run. */
function useBetSide(isOneSideShown: boolean): void {
  const session = useSessionStore();
  const { isFollowing } = useFollowing();
  const opened = useSession((state) => state.opened);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `opened` triggers the effect for each new run.
  useEffect(() => {
    const state = session.getState();
    if (isOneSideShown && !isFollowing && findBetSide(state) === 'second') state.selectSide('second');
  }, [session, opened, isOneSideShown, isFollowing]);
}

/** Shows a notice when an action hit different targets in the two runs, once both have reached it. */
function useDivergenceNotice(second: Session): void {
  const first = useSessionStore();
  const lastNotice = useRef<string>(undefined);
  const frame = useFrame(250);
  useEffect(() => {
    const [firstState, secondState] = [first.getState(), second.getState()];
    if (firstState.frame !== frame || firstState.viewMicros !== secondState.viewMicros) return;
    const notice = describeTargetMismatch(firstState, secondState);
    if (notice !== undefined && notice !== lastNotice.current) first.setState({ notice });
    lastNotice.current = notice;
  }, [first, second, frame]);
}
