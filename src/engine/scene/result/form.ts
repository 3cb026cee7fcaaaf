import type { Box } from '../parts/box.ts';
import { fitText } from '../parts/text.ts';
import type { ResultFact, WorldFacts } from './fact.ts';
import { type FactSelection, isRunTotal } from './selection.ts';
import { breakLines, FONT, LINE, measure, type Sheet, type TextStyle } from './sheet.ts';

/** What each form draws from. A form returns its text form. */
export type FormInput = {
  readonly sheet: Sheet;
  /** The area below the headline. */
  readonly box: Box;
  readonly runs: readonly FactSelection[];
  readonly world: WorldFacts;
  readonly isDecided: boolean;
};

/** Room for "and 120 more events". */
const REST_WIDTH = 135;

export const NAME_STYLE = { size: 13, isStrong: true } as const;

export const describeFact = ({ label, result }: ResultFact): string => [label, result].filter(Boolean).join(': ');

/** Gives each run an equal part of the box, from top to bottom, and writes its label where there are two. */
export function getPanelBoxes(sheet: Sheet, box: Box, runs: readonly FactSelection[]): Box[] {
  if (runs.length === 1) return [box];
  const height = box.height / runs.length;
  return runs.map(({ label = '' }, index) => {
    const y = box.y + index * height;
    if (index > 0)
      sheet.line(
        [box.x, box.x + box.width].map((x) => ({ x, y })),
        'var(--line-strong)',
      );
    writeRowName(sheet, label, { x: box.x, y, width: box.width - REST_WIDTH, height: 18 });
    return { ...box, y: y + 17, height: height - 18 };
  });
}

/** Writes a row's name into its column, centred on the box's height. A long one takes two lines if the row has room. */
export function writeRowName(sheet: Sheet, name: string, box: Box): void {
  const width = box.width + 0.01;
  const style = { ...NAME_STYLE, size: measure(name, NAME_STYLE) <= width ? NAME_STYLE.size : FONT };
  const broken = breakLines(name, (line) => measure(line, style) <= width);
  const lines = broken.length > 1 && box.height >= 2 * LINE ? [broken[0]!, broken.slice(1).join(' ')] : [name];
  for (const [index, line] of lines.entries()) {
    const y = box.y + box.height / 2 + (index - (lines.length - 1) / 2) * (LINE + 0.1);
    sheet.write(fitText([line], width, style.size, true) ?? '', { x: box.x, y }, style);
  }
}

/** The count of what was left out takes a line below a single run. With two, it stands beside each run's label. */
export const getFooterHeight = (runs: readonly FactSelection[], hidden: number): number =>
  runs.length === 1 && hidden > 0 ? LINE + 1 : 0;

export function writeFooter(input: FormInput, box: Box, rest: readonly string[]): void {
  const text = rest.join(', ');
  if (input.runs.length === 1) input.sheet.write(text, { x: box.x, y: getFooterY(input, box) }, { tone: 'soft' });
  else writeAtFooterEnd(input, box, text, { tone: 'soft' });
}

const getFooterY = ({ runs }: FormInput, box: Box): number =>
  runs.length === 1 ? box.y + box.height - LINE / 2 : box.y - 8;

/** Writes as far to the right as there is room, because the run's total may have taken the end. */
export function writeAtFooterEnd(input: FormInput, box: Box, text: string, style: TextStyle): void {
  const y = getFooterY(input, box);
  for (let x = box.x + box.width; x > box.x && text !== ''; x -= 8)
    if (input.sheet.write(text, { x, y }, { ...style, anchor: 'end' })) return;
}

/** Writes the number that sums up a run into the top right corner of its box. Returns the text form. */
export function writeRunTotal({ sheet, runs }: FormInput, box: Box, run: FactSelection): string[] {
  const total = run.facts.findLast(isRunTotal);
  if (total === undefined) return [];
  const text = `${total.result} ${total.label}`.trim();
  const width = measure(text, NAME_STYLE);
  const x = box.x + box.width - 5 - width / 2;
  // With two runs it stands beside the run's label, or below one that is too long.
  const heights = runs.length === 1 ? [box.y + 8] : [box.y - 8, box.y + 8];
  const y = heights.find((at) => sheet.write(text, { x, y: at }, { ...NAME_STYLE, anchor: 'middle' }));
  if (y !== undefined && run.highlighted.has(total))
    sheet.highlight({ x: x - width / 2 - 5, y: y - 8, width: width + 10, height: 16 });
  return [text];
}
