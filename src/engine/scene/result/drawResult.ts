import { capitalize, joinLabel } from '#common/utils/text.ts';
import { getCentre, type Size } from '../parts/box.ts';
import { fitText } from '../parts/text.ts';
import type { Mark } from '../scene.ts';
import { drawChart } from './chart.ts';
import type { Evidence } from './evidence.ts';
import type { ResultFact, WorldFacts } from './fact.ts';
import type { FormInput } from './form.ts';
import { drawLanes } from './lanes.ts';
import { drawLedger } from './ledger.ts';
import {
  type FactSelection,
  findWorst,
  getDefaultEvidence,
  getNeutralTitle,
  type ResultRun,
  select,
} from './selection.ts';
import { breakLines, FONT, measure, Sheet } from './sheet.ts';

export type { ResultRun };

export type ResultInput = {
  readonly world: WorldFacts;
  readonly evidence: Evidence | undefined;
  /** The headline of a comparison without evidence, because no single fact is about both sides. */
  readonly comparisonHeadline?: string | undefined;
  /** One run, or two from top to bottom. The headline is about the last. */
  readonly runs: readonly ResultRun[];
  readonly size: Size;
  /** The smallest font size allowed. Text grows beyond it with `size`. */
  readonly minFontPx: number;
  /** Whether the playhead has reached the verdict. Before that, the evidence's title isn't true yet. */
  readonly isDecided: boolean;
};

export type ResultDrawing = {
  readonly headline: string;
  /** The whole drawing, including the headline. */
  readonly marks: readonly Mark[];
  /** The same facts for screen readers: one item for each lane or ledger line. */
  readonly lines: readonly string[];
};

/** A stage larger than this, in units, shows the same composition scaled up. */
const FULL_SIZE: Size = { width: 480, height: 320 };
const MARGIN = 6;
const HEADLINE_SIZES = [15, 14, 13] as const;
const HEADLINE_HEIGHT = 24;

export function drawResult({
  world,
  evidence: authored,
  comparisonHeadline,
  runs,
  size,
  minFontPx,
  isDecided,
}: ResultInput): ResultDrawing {
  const scale = Math.max(minFontPx / FONT, Math.min(size.width / FULL_SIZE.width, size.height / FULL_SIZE.height));
  const sheet = new Sheet({ width: size.width / scale, height: size.height / scale }, scale);
  const worst = findWorst(runs.at(-1)!.facts) ?? findWorst(runs[0]!.facts);
  const evidence = authored ?? getDefaultEvidence(world, worst);
  const selections = runs.map((run) => select(run, evidence, isDecided));
  const title = isDecided ? evidence.title : getNeutralTitle(evidence);
  const stated = authored
    ? getAuthoredHeadline(selections, authored)
    : (comparisonHeadline ?? getDefaultHeadline(selections, world));
  const headline = stated ?? title;
  const top = writeHeadline(sheet, headline);
  const box = { x: MARGIN, y: top, width: sheet.size.width - 2 * MARGIN, height: sheet.size.height - top - MARGIN / 2 };
  const input = { sheet, box, runs: selections, world, isDecided };
  const lines = drawForm(input, evidence);
  if (lines.length === 0)
    sheet.write('Nothing has happened yet.', getCentre(box), { size: 14, tone: 'soft', anchor: 'middle' });
  return { headline, marks: sheet.marks, lines };
}

function drawForm(input: FormInput, evidence: Evidence): string[] {
  if (evidence.form === 'lanes') return drawLanes(input, evidence);
  return evidence.form === 'chart' ? drawChart(input, evidence) : drawLedger(input);
}

const getHighlightedFocus = ({ focus, highlighted }: FactSelection): ResultFact | undefined =>
  focus !== undefined && highlighted.has(focus) ? focus : undefined;

/** The highlighted fact of the last run. In a comparison it is true of that side only, so it names the side. */
function getAuthoredHeadline(runs: readonly FactSelection[], { before }: Evidence): string | undefined {
  const last = runs.at(-1)!;
  const sentence = getHighlightedFocus(last)?.sentence;
  const isComparison = runs.length > 1 && before === undefined;
  return sentence !== undefined && isComparison && last.label !== undefined
    ? joinLabel(last.label, sentence)
    : sentence;
}

/** States the worst fact. With two runs, it would be unclear which of them it is about. */
function getDefaultHeadline(runs: readonly FactSelection[], world: WorldFacts): string | undefined {
  const fact = runs.length === 1 ? getHighlightedFocus(runs[0]!) : undefined;
  if (fact === undefined) return undefined;
  const actor = fact.process === undefined ? '' : `${world.getProcessName(fact.process)}: `;
  return fact.sentence ?? capitalize(`${actor}${fact.label}`);
}

/** Writes one line if it can, or else as few as it needs. Returns where the drawing may begin. */
function writeHeadline(sheet: Sheet, headline: string): number {
  const width = sheet.size.width - 2 * MARGIN;
  const single = HEADLINE_SIZES.find((size) => measure(headline, { size, isStrong: true }) <= width);
  const size = single ?? HEADLINE_SIZES[2];
  const lines = breakLines(headline, (line) => measure(line, { size, isStrong: true }) <= width);
  for (const [index, line] of lines.entries())
    sheet.write(fitText([line], width, size, true) ?? '', { x: MARGIN, y: 12 + index * 16 }, { size, isStrong: true });
  return HEADLINE_HEIGHT + (lines.length - 1) * 16;
}
