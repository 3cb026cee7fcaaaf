import { least, min } from 'd3-array';
import { memoize } from '#common/utils/memoize.ts';
import { escapeRegExp } from '#common/utils/text.ts';
import { getJobNoun, withDisplayNames } from '../simulation/scenarios/names.ts';
import { applyTerms } from '../simulation/scenarios/terms.ts';
import type { World } from '../simulation/scenarios/types.ts';

/** What a text refers to by name. The scene asks about each thing that it draws. */
export type Mentions = {
  /** Identifies the answers, as a cache key. */
  readonly text: string;
  /** Takes the name that the picture uses: "partition 2", "retry topic". */
  has(name: string): boolean;
  /** Where the text first names a process, by the name that the world gives it or by one of `otherNames`. */
  findProcess(address: string, otherNames: readonly string[]): number | undefined;
  hasJob(id: number): boolean;
  readonly firstJob: number | undefined;
  readonly jobCount: number;
  /** How many partitions it names. */
  readonly partCount: number;
};

/** Besides the world's own word. Every job is drawn as a photo. */
const JOB_NOUNS = ['job', 'photo', 'pod'];

/** The only part of a shape that has a number of its own, and a highlight. */
const NUMBERED_PART = 'partition';

/** A whole number that is no quantity: not the 3 in "3.5", "3 seconds" or "3 times". */
const ID = String.raw`\d+(?![\w%]|\.\d| (?:ms|s|min|seconds?|minutes?|hours?|times(?! out))\b)`;
const LIST = `${ID}(?:(?:, ${ID})* (?:and|or) ${ID}|(?:, ${ID})+)`;
const RANGE = `(${ID})(?: to |–)(${ID})`;
/** After a determiner, a number starts something else: "gives each worker 2 jobs". */
const NO_DETERMINER = String.raw`(?<![\w-]|\b(?:the|an?|each|every|per|one|its|this) )`;
/** Where a name without an article is the whole noun phrase: "Storage refuses", "in storage", but not "its queue". */
const PHRASE_START = String.raw`(?:^|[.:,] |\b(?:watch|what|in|at|from|to|and|but) )`;

const NUMBERED_NAME = /^(.+) (\d+)$/;
const FILE_NAME = /\b[a-z]+-(\d+)\.jpg\b/g;

/** The numbers from `from` to `to`, which are equal for a single number. `position` orders the names in a text. */
type Range = { readonly from: number; readonly to: number; readonly position: number };

/** The numbers that follow a noun: "server 2", "servers 2 and 4", "jobs 3 to 5". */
function findRanges(text: string, one: string, many: string): readonly Range[] {
  const [singular, plural] = [one, many].map(escapeRegExp);
  const pattern = new RegExp(`${NO_DETERMINER}(?:${plural} ${RANGE}|${plural} (${LIST})|${singular} (${ID}))`, 'g');
  return [...text.matchAll(pattern)].flatMap((match): Range[] => {
    const [, from, to, list, single] = match;
    if (from !== undefined) return [{ from: Number(from), to: Number(to), position: match.index }];
    const ids = (list ?? single)!.match(/\d+/g)!.map(Number);
    return ids.map((id, index) => ({ from: id, to: id, position: match.index + index }));
  });
}

/** Where the text names the only thing of its kind. "The queue of worker 2" is another queue. */
function findUniqueName(text: string, name: string, isProperNoun: boolean): number | undefined {
  const noun = String.raw`${escapeRegExp(name)}(?![\w-]| of [a-z]+ \d)`;
  if (isProperNoun) return new RegExp(String.raw`(?<![\w-])${noun}`).exec(text)?.index;
  return new RegExp(String.raw`\bthe ${noun}|${PHRASE_START}${noun}(?! (?:the|an?|it|them|\d+)\b)`).exec(text)?.index;
}

/** How many different numbers the ranges cover. */
function countIds(ranges: readonly Range[]): number {
  let count = 0;
  let highest = -1;
  for (const { from, to } of ranges.toSorted((a, b) => a.from - b.from)) {
    count += Math.max(0, to - Math.max(from - 1, highest));
    highest = Math.max(highest, to);
  }
  return count;
}

/** Reads the names in a text. It needs no list of them, so a world's sentences and shapes only have to agree. */
export function findMentions(text: string, world: Pick<World, 'processes' | 'jobNoun' | 'terms'>): Mentions {
  const lowerCase = text.toLowerCase();
  const reword = (words: string) => applyTerms(world, words).toLowerCase();
  const getRanges = memoize((noun) => {
    const plural = `${noun.replace(/(?<![aeiou])y$/, 'ie')}s`;
    return findRanges(lowerCase, reword(noun), reword(plural));
  });
  const findId = (ranges: readonly Range[], id: number) =>
    ranges.find(({ from, to }) => from <= id && id <= to)?.position;
  const find = memoize((name) => {
    const plain = name.toLowerCase().replace(/^the /, '');
    const [, noun, id] = NUMBERED_NAME.exec(plain) ?? [];
    if (noun !== undefined) return findId(getRanges(noun), Number(id));
    const isProperNoun = reword(`the ${plain}`) === reword(plain);
    return findUniqueName(lowerCase, reword(plain), isProperNoun);
  });
  const findAddress = memoize((address) => find(withDisplayNames({ processes: world.processes }, address)));
  const files = [...lowerCase.matchAll(FILE_NAME)].map(
    ({ 1: id, index }): Range => ({ from: Number(id), to: Number(id), position: index }),
  );
  const jobs = [...[getJobNoun(world), ...JOB_NOUNS].flatMap(getRanges), ...files];
  return {
    text,
    has: (name) => find(name) !== undefined,
    findProcess: (address, otherNames) => min([findAddress(address), ...otherNames.map(find)], (position) => position),
    hasJob: (id) => findId(jobs, id) !== undefined,
    firstJob: least(jobs, ({ position }) => position)?.from,
    jobCount: countIds(jobs),
    partCount: countIds(getRanges(NUMBERED_PART)),
  };
}
