import { max, sum } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { formatCounted } from '#common/format/format.ts';
import { clamp } from '#common/utils/math.ts';
import type { Box } from '../parts/box.ts';
import { fitText } from '../parts/text.ts';
import { AXIS_HEIGHT, type AxisRange, describeTime, drawAxis, drawBands, type Scale } from './axis.ts';
import type { ResultFact } from './fact.ts';
import {
  describeFact,
  type FormInput,
  getFooterHeight,
  getPanelBoxes,
  NAME_STYLE,
  writeFooter,
  writeRowName,
  writeRunTotal,
} from './form.ts';
import { drawShapes, highlightFacts, type Lane, writeLabels } from './lane.ts';
import {
  getAxisPeriod,
  getRows,
  hasHighlight,
  isInPeriod,
  keepNearestRows,
  type LanesEvidence,
  type Row,
} from './laneRows.ts';
import { type FactSelection, getEnd, isBackground, isTotal } from './selection.ts';
import { LINE, measure, type Sheet } from './sheet.ts';
import { type Emphasis, getStackHeight, type PlacedFact, stackMarks } from './stacks.ts';

const MAX_ROWS = { oneRun: 6, twoRuns: 4 } as const;
const MIN_ROW_HEIGHT = 18;
/** From this height on, a row has a line of labels above its bars. */
const LABELLED_ROW_HEIGHT = 30;
/** From this height on, a row can have its name and total above the lane, which then gets the whole width. */
const TALL_ROW_HEIGHT = 72;
const HEADING_HEIGHT = 24;
/** The line of labels above a row's bars, and the gaps around them. */
const LABELS_HEIGHT = LINE + 6;
const MIN_BAR_HEIGHT = 16;
/** The strip above the rows, for the bands' labels and the totals' heading. */
const STRIP_HEIGHT = LINE + 2;
const GAP = 10;
/** Enough for most totals, so that the axis keeps its length when they change. */
const MIN_TOTALS_WIDTH = 50;
/** Of the width, names and totals may each take this share. */
const MAX_COLUMN_SHARE = 0.35;
/** A column of names up to this share of the width leaves the bars room for their labels. */
const SHORT_NAME_SHARE = 0.2;
const MAX_FACTS_READ_OUT = 12;

type Panel = {
  readonly run: FactSelection;
  readonly rows: readonly Row[];
  readonly hidden: number;
  /** How many of the hidden rows have a highlighted fact. */
  readonly hiddenHighlights: number;
  readonly capacity: number;
  readonly box: Box;
};
type Layout = { readonly x: Scale; readonly period: AxisRange; readonly rowHeight: number; readonly isTall: boolean };

const getTotal = ({ facts }: Row) => facts.findLast(isTotal);

/** Time runs to the right, and each process, job or episode has a row. Returns the text form. */
export function drawLanes(input: FormInput, evidence: LanesEvidence): string[] {
  const { sheet, box, runs, world, isDecided } = input;
  const boxes = getPanelBoxes(sheet, { ...box, height: box.height - AXIS_HEIGHT }, runs);
  const getRowsHeight = (panelBox: Box, hidden: number) =>
    panelBox.height - STRIP_HEIGHT - getFooterHeight(runs, hidden);
  const limit = runs.length > 1 ? MAX_ROWS.twoRuns : MAX_ROWS.oneRun;
  const panels = runs.map((run, index): Panel => {
    const all = getRows(run, evidence, world);
    const count = all.length;
    // A single run would rather show fewer rows than lose their labels.
    const minHeight = runs.length > 1 ? MIN_ROW_HEIGHT : LABELLED_ROW_HEIGHT;
    const getCapacity = (hidden: number) =>
      clamp(Math.floor(getRowsHeight(boxes[index]!, hidden) / minHeight), 1, limit);
    const room = getCapacity(count - getCapacity(0));
    const rows = keepNearestRows(all, room, run, evidence);
    return {
      run,
      rows,
      hidden: count - rows.length,
      hiddenHighlights: all.filter((row) => !rows.includes(row) && hasHighlight(row, run)).length,
      box: boxes[index]!,
      capacity: getCapacity(count - rows.length),
    };
  });
  // Jobs appear one by one. Their rows keep their places while the run plays.
  const isFilling = evidence.rows === 'job' && !isDecided && !evidence.oneJob;
  const rowHeight = Math.min(
    ...panels.map(
      ({ box, rows, hidden, capacity }) =>
        getRowsHeight(box, hidden) / Math.max(rows.length, isFilling ? capacity : Math.min(2, capacity)),
    ),
  );
  const allRows = panels.flatMap(({ rows }) => rows);
  // A name is clearest on its lane's own line, so it moves above the lane only if it needs the width.
  const needsHeading = (row: Row) =>
    row.note !== undefined ||
    getTotal(row) !== undefined ||
    measure(row.name, NAME_STYLE) > box.width * SHORT_NAME_SHARE;
  const isTall = rowHeight >= TALL_ROW_HEIGHT && (!isDecided || allRows.some(needsHeading));
  const getColumnWidth = (getText: (row: Row) => string | undefined) =>
    isTall
      ? 0
      : Math.min(box.width * MAX_COLUMN_SHARE, max(allRows, (row) => measure(getText(row) ?? '', NAME_STYLE)) ?? 0);
  const widestTotal = getColumnWidth((row) => getTotal(row)?.result);
  const totalsWidth = widestTotal === 0 ? 0 : Math.max(MIN_TOTALS_WIDTH, widestTotal);
  const period = getAxisPeriod(panels, evidence, world, isDecided);
  const range = [box.x + getColumnWidth(({ name }) => name) + GAP, box.x + box.width - totalsWidth - GAP];
  const layout = { x: scaleLinear(period, range).clamp(true), period, rowHeight, isTall };
  drawAxis(sheet, layout.x, period, box.y + box.height - AXIS_HEIGHT + 2);
  return panels.flatMap((panel) => drawPanel(input, panel, layout, evidence));
}

/** Counts highlighted jobs apart, so that they and the drawn ones add up to the headline's number. */
function describeHiddenRows({ world, runs }: FormInput, panel: Panel, { rows }: LanesEvidence): string {
  const { hidden, hiddenHighlights } = panel;
  const noun = rows === 'job' ? (world.jobNoun ?? 'job') : 'lane';
  if (rows !== 'job' || runs.length > 1 || hiddenHighlights === 0)
    return `and ${formatCounted(hidden, `more ${noun}`)}`;
  const alike = `and ${formatCounted(hiddenHighlights, `more ${noun}`)} like these`;
  return hidden === hiddenHighlights ? alike : `${alike}, and ${formatCounted(hidden - hiddenHighlights, 'other')}`;
}

function drawPanel(input: FormInput, panel: Panel, layout: Layout, evidence: LanesEvidence): string[] {
  const { sheet, isDecided } = input;
  const { run, rows, box, hidden } = panel;
  const { x, period, isTall } = layout;
  const top = box.y + STRIP_HEIGHT;
  const rest = hidden > 0 ? [describeHiddenRows(input, panel, evidence)] : [];
  const runTotal = writeRunTotal(input, box, run);
  writeFooter(input, box, rest);
  const heading = isTall ? undefined : rows.map(getTotal).find((total) => total?.label)?.label;
  sheet.write(heading ?? '', { x: box.x + box.width, y: box.y + LINE / 2 }, { tone: 'soft', anchor: 'end' });
  const isBand = (fact: ResultFact) => isBackground(fact) && isInPeriod(fact, period);
  const bands = evidence.fromStart ? [] : [...run.facts, ...getViolationBands(run)].filter(isBand);
  const bandBox = { ...box, height: box.height - getFooterHeight(input.runs, hidden) };
  drawBands(sheet, bands, run, bandBox, x);

  const contents = rows.map((row) => placeFacts(row, layout, run));
  // While the run plays, rows keep their places.
  const heights = isDecided ? getRowHeights(contents, layout) : rows.map(() => layout.rowHeight);
  const lanes = rows.map((row, index) => {
    const rowHeight = heights[index]!;
    const rowBox = { ...box, y: top + sum(heights.slice(0, index)), height: rowHeight };
    const lane = getLane(contents[index]!, rowBox, layout, run);
    // Without a divider, a heading could belong to the bars above it.
    if (isTall && index > 0)
      sheet.line(
        [box.x, box.x + box.width].map((edge) => ({ x: edge, y: rowBox.y + 2 })),
        'var(--line-strong)',
      );
    const total = getTotal(row);
    const isHighlighted = (fact: ResultFact) =>
      run.highlighted.has(fact) && (!evidence.fromStart || fact === run.focus);
    if (evidence.rows === 'job' ? row.facts.some(isHighlighted) : total !== undefined && isHighlighted(total))
      sheet.highlight({ x: box.x - 3, y: rowBox.y + 1, width: box.width + 6, height: rowHeight - 1 }, { isArea: true });
    else highlightFacts(sheet, lane, run.highlighted);
    if (!evidence.fromStart)
      sheet.line(
        period.map((at) => ({ x: x(at), y: lane.y })),
        'var(--line)',
      );
    drawShapes(sheet, lane);
    if (isTall) writeRowHeading(sheet, row, rowBox);
    else writeRowColumns(sheet, row, rowBox, lane.y, x(period[0]));
    return lane;
  });
  if (!isDecided && !evidence.fromStart && run.untilMicros <= period[1] && rows.length > 0)
    sheet.line(
      [top, bandBox.y + bandBox.height].map((y) => ({ x: x(run.untilMicros), y })),
      'var(--line-strong)',
    );
  writeLabels(sheet, lanes, run);

  const describe = (facts: readonly ResultFact[], zeroMicros = 0) =>
    facts
      .slice(-MAX_FACTS_READ_OUT)
      .map((fact) => describeFact(fact) + (isTotal(fact) ? '' : ` ${describeTime(fact, zeroMicros)}`))
      .join('; ');
  return [
    ...(run.label !== undefined && input.runs.length > 1 ? [run.label] : []),
    ...runTotal,
    ...(bands.length > 0 ? [describe(bands)] : []),
    ...rows.map((row) => {
      const facts = row.facts.filter((fact) => isInPeriod(fact, period, row.zeroMicros));
      return `${getFullName(row)}: ${describe(facts, row.zeroMicros) || 'nothing in this period'}`;
    }),
    ...rest,
  ];
}

function getViolationBands({ violation }: FactSelection): ResultFact[] {
  if (violation === undefined) return [];
  const { label, fromMicros, toMicros } = violation;
  return [{ kind: 'violation', label, tone: 'failed', fromMicros, toMicros }];
}

const getFullName = ({ name, note }: Row) => (note === undefined ? name : `${name}, ${note}`);

type RowContent = { readonly placed: readonly PlacedFact[]; readonly stackHeight: number };

function placeFacts({ facts, zeroMicros }: Row, { x, period }: Layout, emphasis: Emphasis): RowContent {
  const placed = facts
    .filter((fact) => !isTotal(fact) && isInPeriod(fact, period, zeroMicros))
    .map((fact) => ({ fact, left: x(fact.fromMicros - zeroMicros), right: x(getEnd(fact) - zeroMicros) }));
  return { placed, stackHeight: getStackHeight(placed, emphasis) };
}

/** Rows whose stacks need more than an equal share take what the others can spare. */
function getRowHeights(rows: readonly RowContent[], { rowHeight, isTall }: Layout): number[] {
  const room = rowHeight - LABELS_HEIGHT - (isTall ? HEADING_HEIGHT : 0);
  const needs = rows.map(({ stackHeight }) => (stackHeight > 0 ? Math.max(0, stackHeight - room) : 0));
  const spares = rows.map(({ stackHeight }) => Math.max(0, room - Math.max(stackHeight, LINE)));
  const moved = Math.min(sum(needs), sum(spares));
  if (moved === 0) return rows.map(() => rowHeight);
  return rows.map((_, index) => rowHeight + moved * (needs[index]! / sum(needs) - spares[index]! / sum(spares)));
}

/** A row has its heading if it is tall, then a line of labels, the bars, and perhaps more labels. A low one has only bars. */
function getLane({ placed, stackHeight }: RowContent, box: Box, { isTall }: Layout, emphasis: Emphasis): Lane {
  if (box.height < LABELLED_ROW_HEIGHT) {
    // A faint line would only strike through the labels.
    const shown = placed.filter(({ fact }) => fact.shape !== 'line' || fact.tone !== 'soft');
    const barHeight = box.height - 4;
    return { y: box.y + box.height / 2, barHeight, labelRoom: 'beside', ...stackMarks(shown, barHeight, emphasis) };
  }
  const heading = isTall ? HEADING_HEIGHT : 0;
  const free = box.height - heading - LINE - 2;
  const barHeight = clamp(
    free - 4,
    Math.min(free, Math.max(MIN_BAR_HEIGHT, stackHeight)),
    Math.max(isTall ? 36 : 30, stackHeight),
  );
  const spare = free - barHeight;
  const labelRoom = spare >= LINE + 8 ? 'aboveAndBelow' : 'above';
  const y = box.y + heading + LINE + 1 + barHeight / 2 + (isTall || labelRoom !== 'above' ? 0 : spare / 3);
  return { y, barHeight, labelRoom, ...stackMarks(placed, barHeight, emphasis) };
}

function writeRowHeading(sheet: Sheet, row: Row, box: Box): void {
  const y = box.y + 14;
  const total = getTotal(row);
  let right = box.x + box.width - 2;
  if (total !== undefined) {
    const style = { size: 18, isStrong: true, tone: total.tone, anchor: 'end' } as const;
    sheet.write(total.result ?? '', { x: right, y }, style);
    right -= measure(total.result ?? '', style) + 3;
  }
  const name = fitText([getFullName(row), row.name], right - box.x - 4, NAME_STYLE.size, true);
  sheet.write(name ?? '', { x: box.x + 2, y }, NAME_STYLE);
  sheet.write(total?.label ?? '', { x: right, y: y + 1 }, { tone: 'soft', anchor: 'end' });
}

function writeRowColumns(sheet: Sheet, row: Row, box: Box, y: number, laneLeft: number): void {
  writeRowName(sheet, row.name, { ...box, y: y - box.height / 2, width: laneLeft - GAP - box.x });
  const { result = '', tone = 'soft' } = getTotal(row) ?? {};
  const isStrong = tone !== 'working' && tone !== 'soft';
  sheet.write(result, { x: box.x + box.width, y }, { size: NAME_STYLE.size, tone, isStrong, anchor: 'end' });
}
