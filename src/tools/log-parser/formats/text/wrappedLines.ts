import { sum } from '#common/utils/math.ts';
import { countWhere } from '../../collections/lists.ts';
import { unwrapRecord } from './lines.ts';
import { stripPrefixes } from './prefixes.ts';
import { SYSTEMS } from './systems/index.ts';
import { TIMESTAMP } from './timestamps.ts';
import { type JobEvent, reportsFailure } from './types.ts';

/* A terminal or a mail program may break long lines. A log was wrapped if joining its full lines reveals more. */

const SAMPLE_LENGTH = 100_000;
const MAX_WIDTH = 400;
const OWN_OPENING = new RegExp(String.raw`^(?:\{"|Traceback \(|\W{0,4}(?:[A-Z]{1,8}\W{1,3})?(?:${TIMESTAMP}))`);

/** What a break between these lines replaced. Undefined if the first line had room left. */
type Seam = (line: string, next: string, width: number) => string | undefined;

const SEAMS: readonly Seam[] = [
  // At the last column. Copying the text drops a space there.
  ({ length }, _, width) => (length >= width - 1 ? ' '.repeat(width - length) : undefined),
  // Between words.
  (line, next, width) => {
    const isFull = line.length + 1 + next.split(' ', 1)[0]!.length > width;
    return isFull ? (line.endsWith(' ') ? '' : ' ') : undefined;
  },
];

const opensRecord = (line: string): boolean => OWN_OPENING.test(line) || stripPrefixes(line).message !== line;

/** Blank lines take the place of the pieces, so that each line keeps its number. */
function joinLines(text: string, width: number, findSeam: Seam): string {
  const lines = text.split(/\r?\n/);
  const joined = [...lines];
  for (let first = 0, index = 1; index < lines.length; index++) {
    const line = lines[index]!;
    const seam = line === '' || lines[index - 1]!.length > width ? undefined : findSeam(lines[index - 1]!, line, width);
    if (seam === undefined || opensRecord(line)) first = index;
    else {
      joined[first] += seam + line;
      joined[index] = '';
    }
  }
  return joined.join('\n');
}

const FACTS: readonly ((event: JobEvent) => boolean)[] = [
  ({ type }) => type !== 'details',
  reportsFailure,
  ({ nextRetry }) => nextRetry !== undefined,
];

/** For each of `FACTS`, how often the systems read it. */
function countFacts(text: string): readonly number[] {
  const lines = text.split('\n').flatMap((content, number) => unwrapRecord({ number, content }) ?? []);
  const events = SYSTEMS.flatMap((system) => {
    const parsed = lines.map(system.createParser()).filter((event) => typeof event === 'object');
    const certain = parsed.filter(({ isTentative }) => !isTentative);
    return certain.some(({ type }) => type !== 'details') ? certain : [];
  });
  return FACTS.map((isFact) => countWhere(events, isFact));
}

/** Undefined unless the log was wrapped. */
export function joinWrappedLines(text: string): { readonly text: string; readonly width: number } | undefined {
  const sample = text.slice(0, SAMPLE_LENGTH).replaceAll('\r\n', '\n');
  const width = sample.split('\n').reduce((max, { length }) => Math.max(max, length), 0);
  if (width > MAX_WIDTH) return undefined;
  const candidates = SEAMS.map((seam) => ({ seam, joined: joinLines(sample, width, seam) })).filter(
    ({ joined }) => joined !== sample,
  );
  if (candidates.length === 0) return undefined;
  const before = countFacts(sample);
  const getGain = (joined: string) => sum(countFacts(joined).map((count, fact) => Math.max(0, count - before[fact]!)));
  const { seam, gain } = candidates
    .map(({ seam, joined }) => ({ seam, gain: getGain(joined) }))
    .sort((a, b) => b.gain - a.gain)[0]!;
  return gain > 0 ? { text: joinLines(text, width, seam), width } : undefined;
}
