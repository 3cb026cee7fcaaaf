import { clamp, sumBy } from '#common/utils/math.ts';
import type { ChartArrow, Statechart } from '#engine/simulation/machines/statechart.ts';
import { countNeededLines } from './arrowLabel.ts';
import { COLUMN, type Layout, layOutColumn } from './layout.ts';

/*
 * A column for a stage that has no room for labels along the rails. Each arrow that isn't straight leaves from its own
 * row in a compartment below its state's name, and has its label there. Arrows to the same state share a rail.
 */

const FIRST_RAIL = 18;
const RAIL_PITCH = 8;
/** Around a label. It makes a row of one line a target of 24 px. */
const ROW_PADDING = 5;
/** Beyond the outermost rail, for its stroke. */
const EDGE_MARGIN = 3;

/** An arrow with the indexes of its states. */
type Exit = { readonly arrow: ChartArrow; readonly from: number; readonly to: number };

/** Arrows down run on the left, and the others on the right. */
const leadsDown = ({ from, to }: Exit): boolean => to > from;

/** The distance of one side's rails from the states, by their target. Longer rails go around shorter ones. */
function getRailDepths(exits: readonly Exit[]): ReadonlyMap<number, number> {
  const rails = [...new Set(exits.map(({ to }) => to))]
    .map((target) => {
      const sources = exits.filter(({ to }) => to === target).map(({ from }) => from);
      return { target, first: Math.min(target, ...sources), last: Math.max(target, ...sources) };
    })
    .sort((a, b) => a.last - a.first - (b.last - b.first));
  const depths = new Map<number, number>();
  for (const { target, first, last } of rails) {
    const inner = rails.filter((other) => depths.has(other.target) && other.first <= last && first <= other.last);
    depths.set(target, Math.max(FIRST_RAIL, ...inner.map((other) => depths.get(other.target)! + RAIL_PITCH)));
  }
  return depths;
}

const getMargin = (depths: ReadonlyMap<number, number>): number =>
  Math.max(COLUMN.parentPadding, ...depths.values()) + EDGE_MARGIN;

export function layOutNarrowColumn(chart: Statechart, width: number, height: number): Layout {
  const { states, arrows } = chart;
  const getIndex = (stateId: string) => states.findIndex(({ id }) => id === stateId);
  const exits = arrows
    .map((arrow) => ({ arrow, from: getIndex(arrow.from), to: getIndex(arrow.to) }))
    .filter(({ from, to }) => Math.abs(to - from) !== 1)
    .sort((a, b) => a.to - b.to);
  const leftDepths = getRailDepths(exits.filter(leadsDown));
  const rightDepths = getRailDepths(exits.filter((exit) => !leadsDown(exit)));
  const margins = [getMargin(leftDepths), getMargin(rightDepths)] as const;
  const maxLength =
    clamp(width - margins[0] - margins[1], COLUMN.stateWidth.min, COLUMN.stateWidth.max) - 2 * ROW_PADDING;
  const rowsByState = states.map((_, index) =>
    exits
      .filter(({ from }) => from === index)
      .map((exit) => {
        const maxLines = Math.min(countNeededLines(exit.arrow.causes, maxLength), COLUMN.maxLabelLines);
        return { exit, maxLines, rowHeight: maxLines * COLUMN.lineHeight + 2 * ROW_PADDING };
      }),
  );
  const straight = arrows.filter((arrow) => !exits.some((exit) => exit.arrow === arrow));
  const compartmentHeights = rowsByState.map((rows) => sumBy(rows, ({ rowHeight }) => rowHeight));
  const column = layOutColumn({ ...chart, arrows: straight }, width, height, {
    isDense: true,
    margins,
    compartmentHeights,
  });

  const routes = new Map(column.routes);
  for (const rows of rowsByState) {
    let offset = 0;
    for (const { exit, maxLines, rowHeight } of rows) {
      const source = column.states.get(exit.arrow.from)!;
      const target = column.states.get(exit.arrow.to)!;
      const isLeft = leadsDown(exit);
      const side = isLeft ? source.x : source.x + source.width;
      const railX = isLeft ? side - leftDepths.get(exit.to)! : side + rightDepths.get(exit.to)!;
      const fromY = source.y + source.height + offset + rowHeight / 2;
      const toY = target.y + target.height / 2;
      routes.set(exit.arrow.id, {
        points: [
          [side, fromY],
          [railX, fromY],
          [railX, toY],
          [side, toY],
        ],
        label: {
          at: [side + (isLeft ? ROW_PADDING : -ROW_PADDING), fromY],
          anchor: isLeft ? 'left' : 'right',
          maxLength,
          maxLines,
        },
      });
      offset += rowHeight;
    }
  }
  return { ...column, routes };
}
