import type { CSSProperties } from 'react';
import type { SingleFault } from '#runs/analysis/faultSweep/singleFault.ts';
import type { VulnerabilityStripView, VulnerablePeriodView } from '#runs/analysis/faultSweep/stripView.ts';
import type { RunAnalysisQuery } from '../../../state/sidePanel/runAnalysisQuery.ts';
import { formatDuration, formatShare, Segmented, useIsPhone } from '../../../ui/index.ts';
import { queryWeakSpots } from '../../session/analysis/runAnalysisQueries.ts';
import { useSession, useSessionStore } from '../../session/useSession.ts';
import { describeError } from './describeError.ts';
import styles from './FaultSweep.module.css';
import { FaultSweepContainer } from './FaultSweepContainer.tsx';
import { RandomFaultSearch } from './RandomFaultSearch.tsx';
import type { RunAnalysisProps } from './types.ts';

const FAULTS: readonly { readonly value: SingleFault; readonly label: string }[] = [
  { value: 'crash', label: 'Kill' },
  { value: 'pause', label: 'Freeze' },
  { value: 'cut', label: 'Network partition' },
];

/** Playback starts this long before the fault. */
const LEAD_IN_MICROS = 500_000;

/**
 * The fault sweep: a strip per process, red where a single fault breaks an invariant. Clicking a red period plays
 * that run.
 */
export default function WeakSpotResults({ query, onOpen }: RunAnalysisProps & { readonly query: RunAnalysisQuery }) {
  const { fault, strips, state, run } = query;
  const session = useSessionStore();
  const isPhone = useIsPhone();
  const untilMicros = useSession(({ untilMicros }) => untilMicros);
  return (
    <FaultSweepContainer
      status={describeStatus(query)}
      isSheet={isPhone}
      controls={
        <Segmented
          label="Which fault?"
          hideLabel
          options={FAULTS}
          value={fault}
          onChange={(next) => queryWeakSpots(session, next)}
        />
      }
    >
      <ul>
        {strips.map((strip) => (
          <li key={strip.name} className={styles.strip}>
            <span className={styles.rowLabel}>{strip.name}</span>
            <span className={styles.weak}>
              {strip.periods.map((period) => (
                <VulnerablePeriodButton
                  key={period.fromMicros}
                  period={period}
                  untilMicros={untilMicros}
                  onPress={() => onOpen(period.scenario, Math.max(0, period.faultMicros - LEAD_IN_MICROS))}
                />
              ))}
            </span>
            <span className={styles.share}>{describeVulnerableShare(strip, untilMicros, state === 'over')}</span>
          </li>
        ))}
      </ul>
      {state === 'over' && !hasWeakSpots(query) && <RandomFaultSearch run={run} onOpen={onOpen} />}
    </FaultSweepContainer>
  );
}

function VulnerablePeriodButton({
  period: { fromMicros, toMicros, title },
  untilMicros,
  onPress,
}: {
  readonly period: VulnerablePeriodView;
  readonly untilMicros: number;
  readonly onPress: () => void;
}) {
  const name = `From ${formatDuration(fromMicros)} to ${formatDuration(toMicros)}: violates “${title}”`;
  const style = { '--from': fromMicros / untilMicros, '--until': toMicros / untilMicros } as CSSProperties;
  return <button type="button" className={styles.red} style={style} aria-label={name} title={name} onClick={onPress} />;
}

function describeVulnerableShare({ periods }: VulnerabilityStripView, untilMicros: number, isOver: boolean): string {
  const vulnerableMicros = periods.reduce((sum, { fromMicros, toMicros }) => sum + toMicros - fromMicros, 0);
  if (vulnerableMicros === 0) return isOver ? 'none found' : '';
  return `${formatShare(vulnerableMicros / untilMicros)} of the time`;
}

const hasWeakSpots = ({ strips }: RunAnalysisQuery): boolean => strips.some(({ periods }) => periods.length > 0);

function describeStatus(query: RunAnalysisQuery): string {
  const { state } = query;
  if (state === 'failed') return describeError(query);
  if (state === 'looking') return 'Trying one fault after another …';
  if (!hasWeakSpots(query)) return 'No single fault of this kind violates a guarantee that holds in this run.';
  return 'Red marks the times when a single fault would violate a guarantee that holds in this run. Press a red section to see how.';
}
