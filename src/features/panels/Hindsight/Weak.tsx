import type { CSSProperties } from 'react';
import type { SingleFault } from '../../../analysis/hindsight/singleFault.ts';
import type { VulnerabilityStripView, VulnerablePeriodView } from '../../../analysis/hindsight/stripView.ts';
import { formatDuration, formatShare, Segmented } from '../../../ui/index.ts';
import { useSession, useTheSession } from '../useSession.ts';
import { askWeak } from './asking.ts';
import styles from './Hindsight.module.css';
import type { WeakSpotQuery } from './hindsightStore.ts';
import { SeveralFaults } from './SeveralFaults.tsx';
import { Sheet } from './Sheet.tsx';
import type { HindsightProps } from './types.ts';

const FAULTS: readonly { readonly value: SingleFault; readonly label: string }[] = [
  { value: 'crash', label: 'Crash' },
  { value: 'pause', label: 'Pause' },
  { value: 'cut', label: 'Cut off' },
];

/** Before this the fault can be seen coming. */
const BEFORE_MICROS = 500_000;

/** A strip for each process, red where one fault there breaks a promise. A press on a red moment plays that run. */
export function Weak({ asked, isSheet, onOpen }: HindsightProps & { readonly asked: WeakSpotQuery }) {
  const { fault, strips, state, run } = asked;
  const session = useTheSession();
  const untilMicros = useSession(({ untilMicros }) => untilMicros);
  return (
    <Sheet
      question="Where is it weak?"
      status={statusWords(asked)}
      isBusy={state === 'looking'}
      isSheet={isSheet}
      controls={
        <Segmented
          label="Which fault?"
          hideLabel
          options={FAULTS}
          value={fault}
          onChange={(next) => askWeak(session, next)}
        />
      }
    >
      <ul>
        {strips.map((strip) => (
          <li key={strip.name} className={styles.strip}>
            <span className={styles.words}>{strip.name}</span>
            <span className={styles.weak}>
              {strip.stretches.map((stretch) => (
                <Red
                  key={stretch.fromMicros}
                  stretch={stretch}
                  untilMicros={untilMicros}
                  onPress={() => onOpen(stretch.scenario, Math.max(0, stretch.hitMicros - BEFORE_MICROS))}
                />
              ))}
            </span>
            <span className={styles.share}>{shareWords(strip, untilMicros, state === 'over')}</span>
          </li>
        ))}
      </ul>
      {state === 'over' && !isWeak(asked) && <SeveralFaults run={run} onOpen={onOpen} />}
    </Sheet>
  );
}

function Red({
  stretch: { fromMicros, toMicros, title },
  untilMicros,
  onPress,
}: {
  readonly stretch: VulnerablePeriodView;
  readonly untilMicros: number;
  readonly onPress: () => void;
}) {
  const name = `From ${formatDuration(fromMicros)} to ${formatDuration(toMicros)}: breaks “${title}”`;
  const place = { '--from': fromMicros / untilMicros, '--until': toMicros / untilMicros } as CSSProperties;
  return <button type="button" className={styles.red} style={place} aria-label={name} title={name} onClick={onPress} />;
}

function shareWords({ stretches }: VulnerabilityStripView, untilMicros: number, isOver: boolean): string {
  const weak = stretches.reduce((sum, { fromMicros, toMicros }) => sum + toMicros - fromMicros, 0);
  if (weak === 0) return isOver ? 'none found' : '';
  return `${formatShare(weak / untilMicros)} of the time`;
}

const isWeak = ({ strips }: WeakSpotQuery): boolean => strips.some(({ stretches }) => stretches.length > 0);

function statusWords(asked: WeakSpotQuery): string {
  const { state } = asked;
  if (state === 'failed') return 'The search ended with an error. Ask again.';
  if (state === 'looking') return 'Trying one fault after another …';
  if (!isWeak(asked)) return 'No single fault of this kind breaks a promise that this run keeps.';
  return 'In a red moment, one fault breaks a promise that this run keeps. Press it to see how.';
}
