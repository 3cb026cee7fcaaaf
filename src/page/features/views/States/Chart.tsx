import { type CSSProperties, type Ref, useState } from 'react';
import { sumBy } from '#common/utils/math.ts';
import { estimateTextWidth } from '#engine/scene/parts/text.ts';
import { type ChartArrow, getArrowId, OFF } from '#engine/simulation/machines/statechart.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import { cx, formatCounted } from '../../../ui/index.ts';
import { formatCauses, LABEL_FONT_PX } from './arrowLabel.ts';
import styles from './Chart.module.css';
import type { ChartModel } from './chartModel.ts';
import { type Box, getNameWidth, type Layout, type Point } from './layout.ts';
import { getStateId } from './processState.ts';
import { Tokens } from './Tokens.tsx';

const HEAD_LENGTH = 9;
const MAX_CORNER_RADIUS = 20;

export type ChartProps = {
  readonly model: ChartModel;
  readonly layout: Layout;
  readonly scale: number;
  readonly selectedArrowId?: string | undefined;
  readonly selectedArrowRef?: Ref<HTMLButtonElement>;
  /** Without it, the arrows can't be selected. */
  readonly onArrowClick?: (arrow: ChartArrow) => void;
};

const toStyle = ({ x, y, width, height }: Box): CSSProperties => ({ left: x, top: y, width, height });

function describeCount(count: number, isCurrent: boolean): string {
  if (!isCurrent) return 'Still counting';
  return count === 0 ? 'Not taken yet' : `Taken ${formatCounted(count, 'time')}`;
}

/** The states, the arrows with their causes and counts, and the processes as tokens. */
export function Chart({ model, layout, scale, selectedArrowId, selectedArrowRef, onArrowClick }: ChartProps) {
  const { chart, log, isCurrent, focused, markedTransitions } = model;
  const { direction, width, height } = layout;
  const [openedAtEntry] = useState(model.entryCount);

  const arrows = chart.arrows.map((arrow) => {
    const route = layout.routes.get(arrow.id)!;
    const taken = log.countCauses(arrow.id);
    const count = sumBy(taken, ({ count }) => count);
    // While the replay is behind, the count is a lower bound.
    const badge = count === 0 ? '' : `${count}${isCurrent ? '×' : '+'}`;
    // Once it has been taken, an arrow names only the causes that occurred.
    const causes = count > 0 ? taken.map(({ cause }) => applyTerms(model.world, cause)) : arrow.causes;
    const isBadgeBelow = route.points.length === 2 && direction === 'row';
    const text = formatCauses(causes, route.label, direction, isBadgeBelow ? '' : badge);
    const className = cx(
      count === 0 && isCurrent && styles.untaken,
      markedTransitions?.some((transition) => getArrowId(transition) === arrow.id) && styles.last,
      arrow.id === selectedArrowId && styles.selected,
    );
    return { arrow, route, count, badge, causes, isBadgeBelow, text, className };
  });
  const getInnerLabel = (stateId: string) =>
    arrows.find(({ arrow, route }) => arrow.from === stateId && route.label.isInState);
  const textWidths = new Map(
    chart.states.map(({ id, label }) => {
      const loop = getInnerLabel(id);
      const loopWidth =
        loop === undefined ? 0 : estimateTextWidth(`${loop.text} ${loop.badge}`, LABEL_FONT_PX.column) + 20;
      return [id, Math.max(getNameWidth(label, direction), loopWidth)];
    }),
  );

  return (
    <div className={styles.frame} style={{ width: width * scale, height: height * scale }}>
      <div
        className={cx(styles.chart, styles[direction], !onArrowClick && styles.readOnly)}
        style={{ width, height, scale }}
      >
        {layout.parents.map(({ label, labelX, ...box }) => (
          <div key={label} className={styles.parent} style={toStyle(box)} aria-hidden="true">
            <span className={styles.parentName} style={{ left: labelX }}>
              {label}
            </span>
          </div>
        ))}
        {layout.compartments.map((box) => (
          <div key={box.y} className={styles.compartment} style={toStyle(box)} />
        ))}
        <svg width={width} height={height} aria-hidden="true">
          {arrows.map(({ arrow, route, className }) => {
            const { line, head } = getArrowPaths(route.points);
            const latestId = log.findLast(arrow.id)?.entry.id ?? 0;
            return (
              <g key={arrow.id} className={cx(styles.arrow, className)}>
                {/* A new key restarts the animation. */}
                {latestId > openedAtEntry && <path key={latestId} d={line} className={styles.flash} />}
                <path d={line} className={styles.line} />
                <path d={head} className={styles.head} />
                {/* biome-ignore lint/a11y/noStaticElementInteractions: a shortcut for pointers; the label is the button. */}
                <path d={line} className={styles.hitArea} onClick={() => onArrowClick?.(arrow)} />
              </g>
            );
          })}
        </svg>
        {chart.states.map(({ id, label, description, isTransient }) => (
          <fieldset
            key={id}
            aria-label={model.getStateName(id)}
            aria-current={id === getStateId(focused) || undefined}
            title={description}
            className={cx(
              styles.state,
              id === OFF && styles.off,
              isTransient && styles.transient,
              getInnerLabel(id) && styles.looped,
              id === getStateId(focused) && styles.current,
            )}
            style={toStyle(layout.states.get(id)!)}
          >
            <span>{label}</span>
            {isTransient && <small>takes no time</small>}
          </fieldset>
        ))}
        {arrows.map(({ arrow, route: { label }, count, badge, causes, isBadgeBelow, text, className }) => (
          <button
            key={arrow.id}
            ref={arrow.id === selectedArrowId ? selectedArrowRef : undefined}
            type="button"
            aria-pressed={onArrowClick && arrow.id === selectedArrowId}
            aria-label={`${model.getArrowName(arrow)}: ${text}${badge && ` ${badge}`}. ${describeCount(count, isCurrent)}`}
            title={causes.join(' or ')}
            className={cx(styles.label, styles[label.anchor], label.isVertical && styles.vertical, className)}
            style={{ left: label.at[0], top: label.at[1], maxInlineSize: label.maxLength }}
            disabled={onArrowClick === undefined}
            onClick={() => onArrowClick?.(arrow)}
          >
            <span className={styles.text}>
              <span className={cx(direction === 'row' && !isBadgeBelow && styles.backdrop)}>
                {text} {count > 0 && <b className={cx(isBadgeBelow && styles.badgeBelow)}>{badge}</b>}
              </span>
            </span>
          </button>
        ))}
        <Tokens model={model} layout={layout} textWidths={textWidths} />
      </div>
    </div>
  );
}

const distance = ([x1, y1]: Point, [x2, y2]: Point) => Math.hypot(x2 - x1, y2 - y1);

function moveToward(from: Point, to: Point, length: number): Point {
  const share = length / distance(from, to);
  return [from[0] + (to[0] - from[0]) * share, from[1] + (to[1] - from[1]) * share];
}

/** SVG path data for a polyline with rounded corners, and for the arrowhead at its end. */
function getArrowPaths(points: readonly Point[]): { readonly line: string; readonly head: string } {
  const [beforeLast, last] = [points.at(-2)!, points.at(-1)!];
  const tip = moveToward(last, beforeLast, 1);
  const base = moveToward(last, beforeLast, HEAD_LENGTH + 1);
  const shaft = [...points.slice(0, -1), base];
  const corners = shaft.slice(1, -1).map((corner, index) => {
    const [previous, next] = [shaft[index]!, shaft[index + 2]!];
    const radius = Math.min(MAX_CORNER_RADIUS, distance(beforeLast, base), distance(shaft[1]!, shaft[2]!) / 2);
    return `L${moveToward(corner, previous, radius)} Q${corner} ${moveToward(corner, next, radius)}`;
  });
  const [dx, dy] = [(tip[1] - base[1]) / 2, (base[0] - tip[0]) / 2];
  return {
    line: `M${shaft[0]} ${corners.join(' ')} L${base}`,
    head: `M${tip} L${base[0] + dx},${base[1] + dy} L${base[0] - dx},${base[1] - dy}Z`,
  };
}
