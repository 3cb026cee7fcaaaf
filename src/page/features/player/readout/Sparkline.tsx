import type { Outcome } from '#worlds/common/picture/outcome.ts';
import type { Line, Meter } from '../../session/score/scoreReading.ts';

/** A line whose values stay below this, or below its limit, is not stretched to the full height. */
const MIN_TOP = 3;

/** The bottom of the chart, and its height. */
function getRange({ outcome, line, counterfactualLine, gauge, rateLines }: Meter): readonly [number, number] {
  if (gauge) return [0, 1];
  const values = (rateLines ?? [line, counterfactualLine]).flat().map(([, value]) => value);
  const bottom = outcome.limit === undefined && !rateLines ? Math.min(...values) : 0;
  return [bottom, Math.max(MIN_TOP, outcome.limit ?? 0, Math.max(...values) - bottom)];
}

export function Sparkline(meter: Meter) {
  const { outcome, gain, rateLines } = meter;
  const { line, counterfactualLine } = meter.gauge ?? meter;
  const [bottom, height] = getRange(meter);
  const toPath = (points: Line) =>
    `M${points.map(([x, value]) => `${x.toFixed(3)},${(1 - (value - bottom) / height).toFixed(3)}`).join('L')}`;
  return (
    <svg viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
      {rateLines ? (
        outcome.rates!.map(({ tone }, index) => <path key={tone} data-tone={tone} d={toPath(rateLines[index]!)} />)
      ) : (
        <>
          {gain !== 0 && (
            <path
              data-line="gap"
              d={toPath([...counterfactualLine, ...line.filter(([x]) => x >= counterfactualLine[0]![0]).reverse()])}
            />
          )}
          {counterfactualLine.length > 1 && <path data-line="counterfactual" d={toPath(counterfactualLine)} />}
          <path d={toPath(line)} />
        </>
      )}
    </svg>
  );
}

/** Names the lines of a chart of rates, each in its colour. Like the chart, it's no part of the button's name. */
export function RateKey({ rates }: { readonly rates: NonNullable<Outcome['rates']> }) {
  return (
    <i data-rate-key="" data-label="per s">
      {rates.map(({ label, tone }) => (
        <i key={tone} data-tone={tone} data-label={label} />
      ))}
    </i>
  );
}
