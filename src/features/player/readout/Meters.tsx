import { formatMs } from '../../../format/duration.ts';
import { getSampleMicros } from '../../../playback/alarms.ts';
import { cx, formatNumber, useIsPhone } from '../../../ui/index.ts';
import type { TwinReading } from '../../panels/twin/twinReading.ts';
import { useTwin } from '../../panels/twin/useTwin.ts';
import { useSession, useSessionStore } from '../../panels/useSession.ts';
import styles from './Meters.module.css';
import { type MeterReading, SPARKLINE_POINTS } from './meters.ts';
import { Sparkline, type TwinLine } from './Sparkline.tsx';
import { usePlaygroundReading } from './usePlaygroundReading.ts';

/** On a phone, a longer label and the key to the twin's line would take the status line's height. */
const MAX_LABEL_BESIDE_KEY = 14;

/** A playground's meters. Without their sparklines they take two lines of text. */
export function Meters({ hasLines }: { readonly hasLines: boolean }) {
  const { meters, sampleCount } = usePlaygroundReading();
  const twin = useTwin(useSessionStore());
  const stepMicros = useSession(({ scenario }) => getSampleMicros(scenario));
  const toX = (micros: number) => micros / stepMicros - sampleCount + SPARKLINE_POINTS - 1;
  const hasRoomForKey = !useIsPhone() || meters.every(({ meter }) => meter.label.length <= MAX_LABEL_BESIDE_KEY);
  return (
    <dl className={cx(styles.meters, !hasLines && styles.inline)}>
      {meters.map((reading) => {
        const { meter, value, isDuration, isAlarming, tone, line } = reading;
        const twinLine = hasLines && twin ? getTwinLine(twin, reading, toX) : undefined;
        const isFeatured = twinLine !== undefined && meter === twin?.featuredMeter;
        // A healthy level goes up and down all the time, which must not make its meter blink.
        const isAtRest = !isAlarming && !isFeatured && (meter.kind === 'level' || value === 0);
        return (
          <div
            key={meter.label}
            className={cx(styles.meter, isAtRest && styles.atRest, isFeatured && styles.featured)}
            data-tone={tone}
          >
            <dt>
              {meter.label}
              {isFeatured && hasRoomForKey && <small aria-hidden="true">{twin.addsFix ? 'without' : 'with it'}</small>}
            </dt>
            <dd>
              <span>{isDuration ? formatMs(value) : formatNumber(value)}</span>
              {hasLines && <Sparkline values={line} twin={twinLine} />}
            </dd>
          </div>
        );
      })}
    </dl>
  );
}

/** Undefined if the meter is the same in both runs, or the twin ended before the sparkline begins. */
function getTwinLine(
  twin: TwinReading,
  { meter }: MeterReading,
  toX: (micros: number) => number,
): TwinLine | undefined {
  const all = twin.samples.map(({ atMicros, values }, index) => ({
    x: toX(atMicros),
    own: values.get(meter.metricId) ?? 0,
    other: twin.twinSamples[index]!.values.get(meter.metricId) ?? 0,
  }));
  const points = all.filter(({ x }) => x >= 0 && x <= SPARKLINE_POINTS - 1);
  if (points.length < 2 || all.every(({ own, other }) => own === other)) return undefined;
  const direction = twin.gain?.tally.isWork ? 'higher' : 'lower';
  return { changeX: all[0]!.x, points, better: meter === twin.gainMeter ? direction : undefined };
}
