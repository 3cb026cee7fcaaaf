import type { Line, Meter } from '../../session/score/scoreReading.ts';

/** A line whose values stay below this, or below its limit, is not stretched to the full height. */
const MIN_TOP = 3;

export function Sparkline({ outcome, line, counterfactualLine, gain }: Meter) {
  const values = [...line, ...counterfactualLine].map(([, value]) => value);
  const bottom = outcome.limit === undefined ? Math.min(...values) : 0;
  const height = Math.max(MIN_TOP, outcome.limit ?? 0, Math.max(...values) - bottom);
  const toPath = (points: Line) =>
    `M${points.map(([x, value]) => `${x.toFixed(3)},${(1 - (value - bottom) / height).toFixed(3)}`).join('L')}`;
  return (
    <svg viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
      {gain !== 0 && (
        <path
          data-line="gap"
          d={toPath([...counterfactualLine, ...line.filter(([x]) => x >= counterfactualLine[0]![0]).reverse()])}
        />
      )}
      {counterfactualLine.length > 1 && <path data-line="counterfactual" d={toPath(counterfactualLine)} />}
      <path d={toPath(line)} />
    </svg>
  );
}
