import type { FailureIndexEntry } from '../failureIndex.prepared.ts';
import { replaceFormerTerms } from './formerTerms.ts';
import { searchFullText, type TextMatch } from './fullText.ts';
import { FAILURE_HITS, getPresetHit, type Hit, mergeHits, SCENARIO_HITS } from './hits.ts';
import { MISSING_TOPICS } from './notModelled.ts';
import { PRODUCTS } from './products.ts';
import { getContentWords, normalize, Phrases, tokenize } from './query.ts';
import { TOPICS, type Topic } from './topics.ts';

export type SearchAnswer = {
  readonly hits: readonly Hit[];
  /** Explains that the searched topic is not modelled. */
  readonly missing: string | undefined;
  /** Set if the hits only come near: few of the words matched, or only the name of a product. */
  readonly nearestBy: 'someWords' | 'product' | undefined;
};

/** A sentence shares some word with most texts, so weak matches are cut off unless they have all its words. */
const MIN_SCORE_SHARE = 0.2;
const MAX_PARTIAL_MATCHES = 12;
/** This many matching words are enough, however long the query is. */
const ENOUGH_WORDS = 3;
/** A query of this many words is recognised as a part of an error text. */
const MIN_FRAGMENT_WORDS = 3;
/** A shorter query occurs in too many error texts for one of them to be shown as its match. */
const MIN_ERROR_PART_LENGTH = 8;
const COMPOUND_KEY = /[a-z][A-Z]|[a-z][._-]\w/;

type Query = {
  readonly text: string;
  readonly phrases: Phrases;
  /** Without stop words, and without the names of products. */
  readonly words: readonly string[];
};

/** A phrase that the query contains. The longer it is, the more it says. */
type PhraseMatch = { readonly hits: readonly Hit[]; readonly length: number; readonly missing?: string | undefined };

/** An exact error text, key or topic ranks first, then symptoms, and the names of products last. */
export function searchScenarios(typed: string): SearchAnswer {
  const text = replaceFormerTerms(typed);
  const phrases = new Phrases(text);
  const findSpellings = (names: readonly string[]) => names.flatMap((name) => phrases.find(name) ?? []);
  const products = PRODUCTS.filter(({ names }) => findSpellings(names).length > 0);
  const productWords = products.flatMap(({ names }) => findSpellings(names).flatMap(tokenize));
  const worlds = products.flatMap((product) => product.worlds);
  const words = getContentWords(text).filter((word) => !productWords.includes(word));
  const query = { text, phrases, words };

  const isInWorlds = ({ hits }: PhraseMatch) => Number(worlds.includes(hits[0]!.world));
  const exact = [
    ...[...MISSING_TOPICS, ...TOPICS].flatMap((topic) => matchTopic(topic, query) ?? []),
    ...FAILURE_HITS.flatMap((hit) => matchFailure(hit, query) ?? []),
  ].toSorted((a, b) => b.length - a.length || isInWorlds(b) - isInWorlds(a));

  const textMatches = searchFullText(words, productWords, worlds);
  const bySymptom = textMatches.filter(({ wordCount }) => wordCount > 0);
  const [best] = bySymptom;
  const isKept = ({ score, wordCount }: TextMatch, index: number) =>
    wordCount >= words.length || (index < MAX_PARTIAL_MATCHES && score >= MIN_SCORE_SHARE * best!.score);
  const missingTopics = MISSING_TOPICS.filter(({ names }) => names.some((name) => findName(name, query)));
  const isProductOnly = exact.length === 0 && best === undefined;
  const hits = mergeHits([
    ...exact.flatMap((match) => match.hits),
    ...bySymptom.filter(isKept).map(({ hit }) => hit),
    ...[...missingTopics, ...products].flatMap(getNearest),
    ...(isProductOnly ? [...getOwnScenarios(worlds), ...textMatches.map(({ hit }) => hit)] : []),
  ]);

  const isWeak = exact.length === 0 && best && best.wordCount < ENOUGH_WORDS && 2 * best.wordCount <= words.length;
  const notices = exact.length > 0 ? [exact[0]!, ...missingTopics] : [...missingTopics, ...products];
  return {
    hits,
    missing: notices.find(({ missing }) => missing !== undefined)?.missing,
    nearestBy: isWeak ? 'someWords' : isProductOnly && hits.length > 0 ? 'product' : undefined,
  };
}

const getNearest = ({ nearest }: Pick<Topic, 'nearest'>): readonly Hit[] =>
  nearest.map((preset) => getPresetHit(preset)!);

/** All scenarios of a world, if it is the only one that models the product. */
const getOwnScenarios = (worlds: readonly string[]): readonly Hit[] =>
  SCENARIO_HITS.filter(({ world }) => worlds.length > 0 && worlds.every((other) => other === world));

/** The query's words that spell a name, in any order. Undefined if one is missing. */
function findName(name: string, { text, phrases }: Query): readonly string[] | undefined {
  const spelling = phrases.find(name);
  if (spelling !== undefined) return tokenize(spelling);
  const typed = tokenize(name).map((word) => tokenize(text).find((other) => normalize(other) === normalize(word)));
  return typed.every((word) => word !== undefined) ? typed : undefined;
}

const toPhraseMatch = (found: readonly string[], hits: readonly Hit[], missing?: string): PhraseMatch | undefined =>
  found.length === 0
    ? undefined
    : { hits, missing, length: Math.max(...found.map((phrase) => normalize(phrase).length)) };

function matchTopic(topic: Topic, query: Query): PhraseMatch | undefined {
  const { names, keys = [], missing } = topic;
  const isMostOfQuery = (name: string) => {
    const typed = findName(name, query)?.filter((word) => query.words.includes(word));
    return typed !== undefined && 2 * typed.length > query.words.length;
  };
  const found = [...keys.filter((key) => query.phrases.find(key)), ...names.filter(isMostOfQuery)];
  return toPhraseMatch(found, getNearest(topic), missing);
}

function matchFailure(hit: Hit, { text, phrases }: Query): PhraseMatch | undefined {
  const { name, errorTexts, keys } = hit.failure!;
  const isContained = (phrase: string) => containsErrorText(phrases, phrase);
  // Lambda's key `Timeout` is an ordinary word in a sentence.
  const distinctKeys = keys.filter((key) => COMPOUND_KEY.test(key) || normalize(key) === normalize(text));
  const isFragment =
    tokenize(text).length >= MIN_FRAGMENT_WORDS &&
    errorTexts.some((error) => normalize(error).includes(normalize(text)));
  const isName = normalize(name) === normalize(text);
  return toPhraseMatch(
    [...[...errorTexts, ...distinctKeys].filter(isContained), ...(isFragment || isName ? [text] : [])],
    [hit],
  );
}

/** The failure's error text that the query contains, or begins to spell. */
export function findMatchingErrorText({ errorTexts }: FailureIndexEntry, query: string): string | undefined {
  const phrases = new Phrases(query);
  const isPart = (text: string) => query.length >= MIN_ERROR_PART_LENGTH && normalize(text).includes(normalize(query));
  return errorTexts.find((text) => containsErrorText(phrases, text)) ?? errorTexts.find(isPart);
}

/** An ellipsis stands for a part that varies. */
const containsErrorText = (phrases: Phrases, errorText: string): boolean =>
  errorText.split('…').every((part) => normalize(part) === '' || phrases.find(part));
