import type { Box } from '../parts/box.ts';
import { fitText } from '../parts/text.ts';
import type { Fact, WorldFacts } from './fact.ts';
import type { Selection } from './selection.ts';
import { LINE, type Sheet } from './sheet.ts';

/** What each form draws from. A form returns its text form. */
export type FormInput = {
  readonly sheet: Sheet;
  /** The area below the headline. */
  readonly box: Box;
  readonly runs: readonly Selection[];
  readonly world: WorldFacts;
  readonly isDecided: boolean;
};

/** Room for "and 120 more events". */
const REST_WIDTH = 135;

export const NAME_STYLE = { size: 13, isStrong: true } as const;

export const describeFact = ({ label, result }: Fact): string => (result === undefined ? label : `${label}: ${result}`);

/** Gives each run an equal part of the box, from top to bottom, and writes its label where there are two. */
export function getPanelBoxes(sheet: Sheet, box: Box, runs: readonly Selection[]): Box[] {
  if (runs.length === 1) return [box];
  const height = box.height / runs.length;
  return runs.map(({ label = '' }, index) => {
    const y = box.y + index * height;
    if (index > 0)
      sheet.line(
        [box.x, box.x + box.width].map((x) => ({ x, y })),
        'var(--line-strong)',
      );
    sheet.write(
      fitText([label], box.width - REST_WIDTH, NAME_STYLE.size, true) ?? '',
      { x: box.x, y: y + 9 },
      NAME_STYLE,
    );
    return { ...box, y: y + 17, height: height - 18 };
  });
}

/** The count of what was left out takes a line below a single run. With two, it stands beside each run's label. */
export const getFooterHeight = (runs: readonly Selection[], hidden: number): number =>
  runs.length === 1 && hidden > 0 ? LINE + 1 : 0;

export function writeRest({ sheet, runs }: FormInput, box: Box, rest: readonly string[]): void {
  const at =
    runs.length === 1 ? { x: box.x, y: box.y + box.height - LINE / 2 } : { x: box.x + box.width, y: box.y - 8 };
  sheet.write(rest.join(', '), at, { tone: 'soft', anchor: runs.length === 1 ? 'start' : 'end' });
}
