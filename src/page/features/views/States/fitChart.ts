import { clamp } from '#common/utils/math.ts';
import type { Size } from '#engine/scene/parts/box.ts';
import type { Statechart } from '#engine/simulation/machines/statechart.ts';
import { type Layout, layOutColumn, layOutRow } from './layout.ts';
import { layOutNarrowColumn } from './narrowLayout.ts';

/** Where the selected process's details stand: below a row, beside a column, or below a column on an upright phone. */
export type DetailsPlacement = 'below' | 'beside' | 'compact';

export type FittedChart = { readonly layout: Layout; readonly scale: number; readonly details: DetailsPlacement };

/** `Details.module.css` gives the details the same sizes. */
const DETAILS = { belowHeight: 120, besideShare: 0.34, compactHeight: 92 };
const ROW_MARGIN = 16;
const COLUMN_MARGIN = 4;
const MIN_WIDTH_FOR_BESIDE = 520;
/** Labels of 14 px stay at 12 px or more. */
const MIN_SCALE = 0.86;
/** On a large screen, a column beside its details would rather shrink than hide its last states. */
const DENSE_SCALES = [1, 0.96, 0.92, 0.88, 0.84, 0.8, 0.76];
const MAX_SCALE = 1.35;
/** The width that the fullest usual chart needs. Wider stages enlarge the chart. */
const FULL_WIDTH = 1_280;

/** A row where it fits, if need be a little smaller. Otherwise a column, which gets denser, and scrolls down as a last resort. */
export function fitChart(
  chart: Statechart,
  { width, height }: Size,
  processCount: number,
  isPhone = false,
): FittedChart {
  const available = { width: width - 2 * ROW_MARGIN, height: height - DETAILS.belowHeight };
  for (const scale of [clamp(available.width / FULL_WIDTH, 1, MAX_SCALE), 1, (1 + MIN_SCALE) / 2, MIN_SCALE]) {
    const layout = layOutRow(chart, available.width / scale, processCount);
    const fits = Math.floor(layout.width * scale) <= available.width && layout.height * scale <= available.height;
    if (fits) return { layout, scale, details: 'below' };
  }
  const isBeside = width >= MIN_WIDTH_FOR_BESIDE && width > height;
  const columnWidth = width * (isBeside ? 1 - DETAILS.besideShare : 1) - 2 * COLUMN_MARGIN;
  const columnHeight = height - 2 * COLUMN_MARGIN - (isBeside ? 0 : DETAILS.compactHeight);
  const layout = layOutColumn(chart, columnWidth, columnHeight);
  const details = isBeside ? 'beside' : 'compact';
  const fits = (size: Size, scale: number) =>
    Math.floor(size.height * scale) <= columnHeight && Math.floor(size.width * scale) <= columnWidth;
  if (fits(layout, 1)) return { layout, scale: 1, details };
  if (isBeside && !isPhone)
    for (const scale of DENSE_SCALES) {
      const dense = layOutColumn(chart, columnWidth / scale, columnHeight / scale, { isDense: true });
      if (fits(dense, scale)) return { layout: dense, scale, details };
    }
  const dense = layOutColumn(chart, columnWidth, columnHeight, { isDense: true });
  if (fits(dense, 1)) return { layout: dense, scale: 1, details };
  // The chart scrolls, so a label along a rail would seldom be in view as a whole.
  return { layout: layOutNarrowColumn(chart, columnWidth, columnHeight), scale: 1, details };
}
