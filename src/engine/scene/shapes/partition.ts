import { clamp, round1, sumBy } from '#common/utils/math.ts';
import { CARD, MIN_FONT_PX, type Painter } from '../painter.ts';
import { type Box, centredBox, type Point } from '../parts/box.ts';
import type { JobAppearance, Tone } from '../scene.ts';
import { drawTornPhoto } from './floor.ts';
import { trimTop } from './rowParts.ts';

/** A text with its colour. `labels` are alternatives, from longest to shortest. */
export type Note = { readonly labels: readonly string[]; readonly tone?: Tone; readonly hue?: number };

/** `isRoutine`: its owner reads it as usual, which the link to that consumer shows too. */
export type Reader = Note & { readonly isRoutine?: boolean };

export type PartitionRecord = {
  readonly offset: number;
  readonly key: string;
  readonly job: JobAppearance;
  readonly isLost: boolean;
  /** Replaces the key. Neighbours with the same note share it. Its last label must fit beside an offset. */
  readonly note?: Note | undefined;
};

/** `hints`: the words that say what the flag means. `count`: how many partitions the broker has. */
export type PartitionMark = 'flag' | 'lag' | 'hints' | 'count';

export type PartitionProps = {
  readonly name: string;
  /** "P0". */
  readonly shortName: string;
  /** What it contains: alternatives from longest to shortest. */
  readonly contents: readonly string[];
  /** The heading of the records' `key` texts. */
  readonly keyHeading: string;
  /** Who reads it, or why nobody does. */
  readonly reader: Reader;
  /** It spells out what its lines and marks mean, for the other partitions too. */
  readonly isAnnotated: boolean;
  /** The log's first offset, the committed one, and the one that its next record will get. */
  readonly start: number;
  readonly committed: number;
  readonly end: number;
  /** The records within `MAX_COLUMNS` of the committed offset. */
  readonly records: readonly PartitionRecord[];
  /** The job of the log's last record. */
  readonly latestJobId?: number | undefined;
  /** What a tour hasn't introduced. Its room stays free. */
  readonly omitted?: readonly PartitionMark[];
  /** What precedes the committed offset gives way, if all of the records after it fit then. */
  readonly prefersUnread?: boolean;
};

export const MAX_COLUMNS = 14;

/** The y of each line in a partition. Without a line for the keys, each key follows its offset. */
type Lines = {
  readonly title?: number;
  readonly offsets?: number;
  readonly photos: number;
  readonly keys?: number;
  readonly flag?: number;
};

/** Where the visible offsets, from `first` up to but excluding `last`, are drawn. */
type Grid = {
  readonly box: Box;
  readonly lines: Lines;
  /** The cards' scale. */
  readonly scale: number;
  readonly left: number;
  readonly step: number;
  readonly first: number;
  readonly last: number;
};

const LINE_HEIGHT_EM = { title: 1.3, offsets: 1.1, keys: 1.15, flag: 1.45 };
const MIN_LINE_GAP = 2;
const MIN_CARD_SCALE = 0.56;
/** A phone has as many columns as fit at this scale. Its cards then grow to fill them. */
const PHONE_CARD_SCALE = 0.76;
/** On a phone, a title crowds a row unless there is height to spare. */
const PHONE_TITLE_SCALE = 1.2;
/** A narrower row without a title has its short name, which leaves a column more for records. */
const MIN_WIDTH_FOR_NAME = 380;

/** From the tallest form to the lowest. Offsets and keys are what a log is about, so they go last. */
const FORMS: readonly { readonly lines: readonly (keyof Lines)[]; readonly minScale: number }[] = [
  { lines: ['title', 'offsets', 'photos', 'keys', 'flag'], minScale: 0.72 },
  { lines: ['offsets', 'photos', 'keys', 'flag'], minScale: 0.64 },
  { lines: ['offsets', 'photos', 'flag'], minScale: MIN_CARD_SCALE },
  { lines: ['offsets', 'photos'], minScale: 0.42 },
  { lines: ['photos'], minScale: Number.NEGATIVE_INFINITY },
];

export const isPhoneSized = ({ minFontPx, unit }: Painter): boolean => minFontPx < MIN_FONT_PX.x * unit;
const getPadding = (painter: Painter): number => (isPhoneSized(painter) ? 8 : 12) * painter.unit;

/** Draws a log as a row of photos, with a flag at the committed offset and a bracket for the lag. */
export function drawPartition(partition: PartitionProps, box: Box, painter: Painter): void {
  const grid = getGrid(partition, box, painter);
  painter.namePart(partition.name, box, 10);
  declareAreas(partition, grid, painter);
  if (partition.isAnnotated) drawHeadings(partition, grid, painter);
  drawLabels(partition, grid, painter);
  drawRecords(partition, grid, painter);
  drawOffsets(partition, grid, painter);
  drawKeys(partition, grid, painter);
  if (!partition.omitted?.includes('flag')) drawFlag(partition, grid, painter);
  if (!partition.omitted?.includes('lag')) drawLag(partition, grid, painter);
}

/** A record's column includes its offset and its key. */
function declareAreas({ records, latestJobId }: PartitionProps, grid: Grid, painter: Painter): void {
  const { box, lines, step } = grid;
  const titleHeight = lines.title === undefined ? 0 : lines.title - box.y + painter.fontSize() / 2;
  const log = trimTop(box, titleHeight);
  painter.dataArea(box, latestJobId);
  for (const { offset, job } of records.filter((record) => isVisible(grid, record)))
    painter.dataArea({ ...log, x: getBorder(grid, offset), width: step }, job.id);
}

/** Stacks the lines of the tallest form that fits. */
function getLines({ y, height }: Box, maxScale: number, painter: Painter): Pick<Grid, 'lines' | 'scale'> {
  const { unit } = painter;
  const getHeight = (line: keyof Lines, scale: number) =>
    line === 'photos' ? CARD.height * scale * unit : LINE_HEIGHT_EM[line] * painter.fontSize();
  const getSpare = (lines: readonly (keyof Lines)[], scale: number) =>
    height - sumBy(lines, (line) => getHeight(line, scale));
  const getScale = (lines: readonly (keyof Lines)[]) =>
    Math.floor(((getSpare(lines, 0) / unit - (lines.length + 1) * MIN_LINE_GAP) / CARD.height) * 50) / 50;
  const form = FORMS.find(
    ({ lines, minScale }) =>
      getScale(lines) >= (isPhoneSized(painter) && lines.includes('title') ? PHONE_TITLE_SCALE : minScale),
  )!;
  const scale = clamp(getScale(form.lines), MIN_CARD_SCALE, maxScale);
  const gap = getSpare(form.lines, scale) / (form.lines.length + 1);
  const centres = form.lines.map((line, i) => {
    const above = sumBy(form.lines.slice(0, i), (other) => getHeight(other, scale) + gap);
    return [line, y + gap + above + getHeight(line, scale) / 2];
  });
  return { scale, lines: Object.fromEntries(centres) };
}

const getShownName = ({ name, shortName }: PartitionProps, box: Box, painter: Painter): string =>
  isPhoneSized(painter) || box.width < MIN_WIDTH_FOR_NAME * painter.unit ? shortName : name;

function getGrid(partition: PartitionProps, box: Box, painter: Painter): Grid {
  const { committed, end, records } = partition;
  const { lines, scale } = getLines(box, isPhoneSized(painter) ? PHONE_CARD_SCALE : 1, painter);
  const padding = getPadding(painter);
  const headings = [
    ...(lines.title === undefined ? [getShownName(partition, box, painter)] : []),
    ...(lines.offsets === undefined
      ? []
      : [lines.flag === undefined ? `lag ${Math.max(10, end - committed)}` : 'offset']),
  ];
  const left = box.x + padding + Math.max(...headings.map((text) => painter.measureTightly(text))) + padding / 3;
  const right =
    box.x +
    box.width -
    (lines.offsets === undefined ? painter.measureText(`lag ${Math.max(100, end - committed)}`, 0, true) : padding / 2);
  const fullStep = (CARD.width + (isPhoneSized(painter) ? 8 : 11)) * painter.unit;
  const minStep = Math.max(
    fullStep * scale,
    lines.offsets === undefined ? 0 : painter.measureTightly(lines.keys === undefined ? '00 repeat' : ' repeat'),
  );
  const columns = clamp(Math.floor((right - left) / minStep), 2, MAX_COLUMNS);
  const step = Math.min((right - left) / columns, (isPhoneSized(painter) ? 1.25 : 1.1) * minStep);
  // Some of what is committed stays in view, and more if something there is not done.
  const oldest = records.find(({ job, offset }) => !job.isFaded && offset >= committed - columns + 2)?.offset;
  const wanted = Math.min(committed - Math.floor(columns / 3), oldest ?? committed);
  // The slot for the next record gives way to the last committed one.
  const lastSlot = end - committed + 1 >= columns ? end - 1 : end;
  // At offset 0, an empty column makes space for the flag.
  const usual = clamp(wanted, committed === 0 && lines.flag !== undefined ? -1 : 0, lastSlot + 1 - columns);
  const first = partition.prefersUnread && end - committed <= columns ? Math.max(usual, end - columns) : usual;
  const hasMore = end > first + columns;
  return {
    box,
    ...(isPhoneSized(painter) ? getLines(box, clamp(step / fullStep, scale, 1), painter) : { lines, scale }),
    left,
    step,
    first,
    last: hasMore ? first + columns - 1 : Math.min(end + 1, first + columns),
  };
}

/** The x of the border before an offset's column. */
const getBorder = ({ left, step, first }: Grid, offset: number): number => left + (offset - first) * step;
const getSlot = (grid: Grid, offset: number): Point => ({ x: getBorder(grid, offset + 0.5), y: grid.lines.photos });

function drawHeadings({ keyHeading }: PartitionProps, { box, lines }: Grid, painter: Painter): void {
  const draw = (text: string, y: number) => painter.text({ x: box.x + getPadding(painter), y }, text, { tone: 'soft' });
  if (lines.offsets !== undefined && lines.flag !== undefined) draw('offset', lines.offsets);
  if (lines.title !== undefined) draw('record', lines.photos);
  if (lines.keys !== undefined) draw(keyHeading, lines.keys);
}

/** The link says who reads a partition, except on a phone, where it is too short to follow. */
function getShownReader({ reader, isAnnotated }: PartitionProps, painter: Painter): Note {
  const isImplied = reader.isRoutine && !isAnnotated && !isPhoneSized(painter);
  return isImplied ? { labels: [] } : reader;
}

function drawLabels(partition: PartitionProps, grid: Grid, painter: Painter): void {
  const { name, contents, reader, end } = partition;
  const { box, lines } = grid;
  const { unit } = painter;
  const x = box.x + getPadding(painter);
  const right = box.x + box.width - getPadding(painter);
  if (lines.title === undefined) {
    const y = lines.flag === undefined ? (lines.offsets ?? lines.photos) : lines.photos;
    painter.text({ x, y }, getShownName(partition, box, painter), {
      isStrong: true,
      tone: reader.tone,
      hue: reader.hue,
    });
    // Until there are records, their place says which keys lead here.
    const from = getBorder(grid, 1) - 4 * unit;
    const label =
      painter.findFitting(contents, right - from) ?? painter.findFitting(contents.slice(-1), box.x + box.width - from);
    if (end === 0 && lines.offsets !== undefined && label !== undefined)
      painter.text({ x: from + 2 * unit, y: lines.photos }, label, { tone: 'soft' });
    return;
  }
  const y = lines.title;
  painter.text({ x, y }, name, { px: 16 * unit, isStrong: true });
  const from = x + painter.measureText(name, 16 * unit, true);
  // The reader's long form gives way to the keys.
  const keysWidth = painter.measureText(contents.at(-1)!, 0);
  const readerRoom = Math.max(right - from - keysWidth, painter.measureTightly(reader.labels.at(-1)!));
  const readerWidth = drawNote(
    getShownReader(partition, painter),
    { x: right, y },
    'end',
    Math.min(readerRoom, right - from),
    painter,
  );
  painter.text({ x: from, y }, [...contents, ''], { tone: 'soft', widthPx: right - from - readerWidth });
}

/** Draws the longest alternative that fits, if any, and returns its width. */
function drawNote(
  { labels, tone, hue }: Note,
  at: Point,
  anchor: 'start' | 'middle' | 'end',
  widthPx: number,
  painter: Painter,
): number {
  const label = painter.findFitting(labels, widthPx);
  if (label === undefined) return 0;
  painter.text(at, label, { tone, hue, anchor, isStrong: true });
  return painter.measureTightly(label);
}

function drawRecords(
  { start, committed, end, records, isAnnotated, latestJobId }: PartitionProps,
  grid: Grid,
  painter: Painter,
): void {
  const { scale, first, last } = grid;
  const { unit } = painter;
  for (let offset = Math.max(0, first); offset < last; offset++) {
    const at = getSlot(grid, offset);
    const record = records.find((candidate) => candidate.offset === offset);
    const slot = centredBox(at, CARD.width * scale * unit, CARD.height * scale * unit);
    if (record === undefined) {
      const isExpired = offset < start;
      const isMissed = isExpired && offset >= committed;
      const stroke = isMissed ? 'var(--state-failed)' : 'var(--line-strong)';
      painter.box(
        slot,
        { fill: 'none', stroke, strokeWidth: 1.2 * unit, strokeDasharray: `${3 * unit} ${3 * unit}` },
        5,
      );
      const style = { anchor: 'middle', tone: isMissed ? 'failed' : 'soft', widthPx: slot.width } as const;
      if (isExpired || isAnnotated) painter.text(at, [isExpired ? 'gone' : 'next', ''], style);
    } else if (record.isLost) {
      painter.cardBounds.push({ jobId: record.job.id, box: slot });
      drawTornPhoto(record.job, at, painter, scale);
    } else painter.card(record.job, at, { scale });
  }
  if (end > last)
    painter.overflowCount(end - last, getSlot(grid, last), {
      scale,
      px: 16 * unit,
      tone: undefined,
      jobId: latestJobId,
    });
}

function drawOffsets({ committed, records, omitted }: PartitionProps, grid: Grid, painter: Painter): void {
  const { lines, first, last, step } = grid;
  if (lines.offsets === undefined) return;
  for (let offset = Math.max(0, first); offset < last; offset++) {
    const at = { x: getSlot(grid, offset).x, y: lines.offsets };
    const isStrong = offset === committed && !omitted?.includes('flag');
    const style = { anchor: 'middle', isStrong, tone: isStrong ? undefined : 'soft' } as const;
    const record = lines.keys === undefined ? records.find((candidate) => candidate.offset === offset) : undefined;
    const note = record?.note?.labels.at(-1);
    // Without the colon, "5 lost" reads as a count.
    const label =
      record && painter.findFitting([...(note ? [`${offset}: ${note}`] : []), `${offset} ${note ?? record.key}`], step);
    if (label === undefined) painter.text(at, String(offset), { ...style, isNumber: true, widthPx: step });
    else painter.text(at, label, { ...style, ...(record?.note && { tone: record.note.tone, isStrong: true }) });
  }
}

const isVisible = ({ first, last }: Grid, { offset }: PartitionRecord): boolean => offset >= first && offset < last;

function drawKeys({ records }: PartitionProps, grid: Grid, painter: Painter): void {
  const y = grid.lines.keys;
  if (y === undefined) return;
  const visible = records.filter((record) => isVisible(grid, record));
  for (let i = 0; i < visible.length; i++) {
    const { offset, key, note } = visible[i]!;
    let count = 1;
    for (; note !== undefined && visible[i + 1]?.note?.labels[0] === note.labels[0]; i++) count++;
    const at = { x: getBorder(grid, offset + count / 2), y };
    if (note === undefined) {
      painter.text(at, key, { anchor: 'middle', tone: 'soft', widthPx: grid.step });
      continue;
    }
    drawNote(note, at, 'middle', count * grid.step - 2 * painter.unit, painter);
  }
}

function drawFlag(partition: PartitionProps, grid: Grid, painter: Painter): void {
  const { committed, start, records, isAnnotated, omitted } = partition;
  const hasHints = isAnnotated && !omitted?.includes('hints');
  const { unit } = painter;
  const { box, lines, scale } = grid;
  const x = getBorder(grid, committed);
  const half = (LINE_HEIGHT_EM.flag * painter.fontSize()) / 2;
  const reach = (CARD.height / 2 + 2) * scale * unit;
  const flag = lines.flag ?? lines.photos;
  const top = Math.min(lines.photos - reach, flag - half, (lines.offsets ?? flag) - half / 2);
  const bottom = Math.max(lines.photos + reach, flag + half);
  painter.path(`M${round1(x)} ${round1(top)}V${round1(bottom)}`, {
    fill: 'none',
    stroke: 'var(--text)',
    strokeWidth: 3 * unit,
  });
  if (lines.flag === undefined) return;
  const notch = 6 * unit;
  const explained = hasHints ? [`committed: resume at ${committed}`] : [];
  const named = isAnnotated ? [`committed ${committed}`] : [];
  const labels = [...explained, ...named, `at ${committed}`, String(committed)];
  const label = painter.findFitting(labels, x - box.x - notch - 6 * unit);
  if (label === undefined) return;
  const tail = Math.max(box.x, x - painter.measureTightly(label) - notch - 9 * unit);
  const [from, to] = [round1(flag - half), round1(flag + half)];
  painter.path(
    `M${round1(x)} ${from}H${round1(tail)}L${round1(tail + notch)} ${round1(flag)}L${round1(tail)} ${to}H${round1(x)}Z`,
    {
      fill: 'var(--text)',
    },
  );
  painter.text({ x: x - 5 * unit, y: flag }, label, { anchor: 'end', isStrong: true, ink: 'var(--surface)' });
  if (!hasHints) return;
  const isAllDone =
    committed > 0 && records.every(({ offset, job }) => offset >= committed || (job.isFaded && !job.isPoison));
  const behind =
    start > 0 && start >= committed
      ? ['deleted by retention', 'deleted']
      : isAllDone && start <= Math.max(0, grid.first)
        ? ['processed, but still in the log', 'still in the log']
        : [];
  painter.text({ x: tail - 4 * unit, y: flag }, [...behind, ''], {
    anchor: 'end',
    tone: 'soft',
    widthPx: tail - box.x - 8 * unit,
  });
}

function drawLag(partition: PartitionProps, grid: Grid, painter: Painter): void {
  const { committed, end, isAnnotated } = partition;
  const { unit } = painter;
  const { box, lines } = grid;
  const lag = Math.max(0, end - committed);
  const right = box.x + box.width - getPadding(painter) / 2;
  if (lines.offsets === undefined)
    return painter.text({ x: right, y: lines.photos }, `lag ${lag}`, { anchor: 'end', isStrong: true });
  if (lines.flag === undefined)
    return painter.text({ x: box.x + getPadding(painter), y: lines.photos }, `lag ${lag}`, { isStrong: true });
  const from = getBorder(grid, committed) + 6 * unit;
  const to = getBorder(grid, Math.min(end, grid.last + 1)) - 4 * unit;
  const hasTitle = lines.title !== undefined;
  const y = lines.flag + (hasTitle && lag > 0 ? 2 * unit : 0);
  if (hasTitle && lag > 0) {
    const bracket = y - (LINE_HEIGHT_EM.flag * painter.fontSize()) / 2 + unit;
    const [top, bottom] = [round1(bracket - 4 * unit), round1(bracket)];
    painter.path(`M${round1(from)} ${top}V${bottom}H${round1(to)}V${top}`, {
      fill: 'none',
      stroke: 'var(--text)',
      strokeWidth: 1.6 * unit,
    });
  }
  // Without a title, this line names the reader.
  const aside = hasTitle ? undefined : getShownReader(partition, painter);
  const long = lag > 1 ? [`lag: ${lag} records behind`] : lag === 1 ? ['lag: 1 record'] : [];
  const label = painter.findFitting(hasTitle && isAnnotated ? long : [], right - from) ?? `lag: ${lag}`;
  const width = painter.measureTightly(label);
  const x = aside === undefined ? Math.max(from, (from + to - width) / 2) : from;
  painter.text({ x, y }, label, { isStrong: true });
  if (aside !== undefined) drawNote(aside, { x: right, y }, 'end', right - x - width - 10 * unit, painter);
}
