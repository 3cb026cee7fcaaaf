import { SPARKLINE_POINTS } from './meters.ts';

/** A meter in both runs. `x` counts samples from the sparkline's left edge. */
export type TwinLine = {
  readonly changeX: number;
  readonly points: readonly { readonly x: number; readonly own: number; readonly other: number }[];
  /** Set if a fix helped here. The gap is filled where the user's run is on this side of the twin. */
  readonly better: 'lower' | 'higher' | undefined;
};

type SparklineProps = { readonly values: readonly number[]; readonly twin: TwinLine | undefined };
type Point = readonly [x: number, value: number];

/** A line whose values stay below this is not stretched to the full height. */
const MIN_TOP = 3;

export function Sparkline({ values, twin }: SparklineProps) {
  const top = Math.max(MIN_TOP, ...values, ...(twin?.points.map(({ other }) => other) ?? []));
  const left = SPARKLINE_POINTS - values.length;
  const toPath = (points: readonly Point[]) =>
    `M${points.map(([x, value]) => `${x.toFixed(1)},${(1 - value / top).toFixed(3)}`).join('L')}`;
  return (
    <svg viewBox={`0 0 ${SPARKLINE_POINTS - 1} 1`} preserveAspectRatio="none" aria-hidden="true">
      {twin?.better && <path data-line="gain" d={toPath(getGainOutline(twin))} />}
      {twin && twin.changeX >= 0 && <path data-line="change" d={`M${twin.changeX.toFixed(1)},0v1`} />}
      {twin && <path data-line="twin" d={toPath(twin.points.map(({ x, other }) => [x, other]))} />}
      <path d={toPath(values.map((value, index) => [left + index, value]))} />
    </svg>
  );
}

function getGainOutline({ points, better }: TwinLine): readonly Point[] {
  const getWorse = better === 'lower' ? Math.max : Math.min;
  return [
    ...points.map(({ x, own }): Point => [x, own]),
    ...points.toReversed().map(({ x, own, other }): Point => [x, getWorse(own, other)]),
  ];
}
