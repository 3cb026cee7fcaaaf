import { getJobNoun, withDisplayNames } from '../simulation/scenarios/names.ts';
import { applyTerms } from '../simulation/scenarios/terms.ts';
import type { World } from '../simulation/scenarios/types.ts';
import { escapeRegExp } from '../utils/text.ts';

/** What a text refers to by name. The scene asks about each thing that it draws, and highlights it if so. */
export type Mentions = {
  /** Identifies the answers, as a cache key. */
  readonly text: string;
  /** Takes the name that the picture uses: "partition 2", "retry topic". */
  has(name: string): boolean;
  /** Tries the name that the world gives the process, and then `otherNames`. */
  hasProcess(address: string, otherNames: readonly string[]): boolean;
  hasJob(id: number): boolean;
};

/** Besides the world's own word. Every job is drawn as a photo. */
const JOB_NOUNS = ['job', 'photo', 'pod'];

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

/** The first and last number of a range. They are equal for a single number. */
type Range = readonly [number, number];

/** The numbers that follow a noun: "server 2", "servers 2 and 4", "jobs 3 to 5". */
function findRanges(text: string, noun: string): readonly Range[] {
  const singular = escapeRegExp(noun);
  const plural = `${singular.replace(/(?<![aeiou])y$/, 'ie')}s`;
  const pattern = new RegExp(`${NO_DETERMINER}(?:${plural} ${RANGE}|${plural} (${LIST})|${singular} (${ID}))`, 'g');
  return [...text.matchAll(pattern)].flatMap(([, from, to, list, single]): Range[] =>
    from === undefined
      ? (list ?? single)!.match(/\d+/g)!.map((id) => [Number(id), Number(id)])
      : [[Number(from), Number(to)]],
  );
}

/** Whether the text names the only thing of its kind. "The queue of worker 2" is another queue. */
function hasUniqueName(text: string, name: string): boolean {
  const noun = String.raw`${escapeRegExp(name)}(?![\w-]| of [a-z]+ \d)`;
  return new RegExp(String.raw`\bthe ${noun}|${PHRASE_START}${noun}(?! (?:the|an?|it|them|\d+)\b)`).test(text);
}

function memoize<T>(compute: (key: string) => T): (key: string) => T {
  const cache = new Map<string, T>();
  return (key) => {
    if (!cache.has(key)) cache.set(key, compute(key));
    return cache.get(key)!;
  };
}

/** Reads the names in a text. It needs no list of them, so a world's sentences and shapes only have to agree. */
export function findMentions(text: string, world: Pick<World, 'processes' | 'jobNoun' | 'terms'>): Mentions {
  const lowerCase = text.toLowerCase();
  const getRanges = memoize((noun) => findRanges(lowerCase, noun));
  const includes = (ranges: readonly Range[], id: number) => ranges.some(([from, to]) => from <= id && id <= to);
  const has = memoize((name) => {
    const plain = applyTerms(world, name).toLowerCase().replace(/^the /, '');
    const [, noun, id] = NUMBERED_NAME.exec(plain) ?? [];
    return noun === undefined ? hasUniqueName(lowerCase, plain) : includes(getRanges(noun), Number(id));
  });
  const hasAddress = memoize((address) => has(withDisplayNames(world, address)));
  const jobs = [
    ...[getJobNoun(world), ...JOB_NOUNS].flatMap(getRanges),
    ...[...lowerCase.matchAll(FILE_NAME)].map(([, id]): Range => [Number(id), Number(id)]),
  ];
  return {
    text,
    has,
    hasProcess: (address, otherNames) => hasAddress(address) || otherNames.some(has),
    hasJob: (id) => includes(jobs, id),
  };
}
