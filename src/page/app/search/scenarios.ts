import { getPresetHit, SCENARIO_HITS, type ScenarioHit } from './hits.ts';
import { MISSING_TOPICS } from './notModelled.ts';
import type { Phrases } from './phrases.ts';
import { findProducts } from './products.ts';
import { getContentWords, isPasted, normalize, normalizeCached, tokenize } from './query.ts';
import { findScenariosWithWords } from './scenarioIndex.ts';
import { findNamedService, type NamedService } from './services.ts';
import { TOPICS, type Topic } from './topics.ts';

export type ScenarioAnswer = {
  readonly hits: readonly ScenarioHit[];
  /** Explains that the searched topic or product is not modelled. */
  readonly missing: string | undefined;
  readonly service?: NamedService | undefined;
};

type Query = {
  readonly phrases: Phrases;
  /** Without stop words, and without the names of products. */
  readonly words: readonly string[];
  /** Every word of the query, by its normalized form. */
  readonly spellings: ReadonlyMap<string, string>;
};

/** The longer the topic's name or key in the query is, the more it says. */
type TopicMatch = { readonly topic: Topic; readonly length: number };

/** A named service's scenario ranks first if it fits, then a named topic, then the scenarios that have all the words. */
export function searchScenarios(phrases: Phrases): ScenarioAnswer {
  const { products, spellings, worlds } = findProducts(phrases);
  const productWords = spellings.flatMap(tokenize);
  const words = getContentWords(phrases.text).filter((word) => !productWords.includes(word));
  // A log mentions a cache or an ETag without being about it.
  if (isPasted(words)) return { hits: [], missing: undefined };
  const query = { phrases, words, spellings: new Map(tokenize(phrases.text).map((word) => [normalize(word), word])) };

  const isInWorlds = ({ topic }: TopicMatch) => Number(worlds.includes(getNearest(topic)[0]!.world));
  const topics = [...MISSING_TOPICS, ...TOPICS]
    .flatMap((topic) => matchTopic(topic, query) ?? [])
    .toSorted((a, b) => b.length - a.length || isInWorlds(b) - isInWorlds(a))
    .map(({ topic }) => topic);
  const missingTopics = MISSING_TOPICS.filter(({ names }) => names.some((name) => findName(name, query)));
  const service = findNamedService(phrases);
  const ownHit = service && getPresetHit(service.preset);
  const isProductOnly = words.length === 0 || service?.isWholeQuery;
  const hits = [
    ...(ownHit && service.isWholeQuery ? [ownHit] : []),
    ...topics.flatMap(getNearest),
    ...(isProductOnly ? [...products.flatMap(getNearest), ...getOwnScenarios(worlds)] : []),
    ...findScenariosWithWords(words, productWords, worlds),
    ...missingTopics.flatMap(getNearest),
  ];
  const notices = topics.length > 0 ? [topics[0]!, ...missingTopics] : [...missingTopics, ...products];
  // "RDS failover" is about RDS's own scenario before any other failover.
  const isOwn = (hit: ScenarioHit) => Number(hit === ownHit);
  return {
    hits: [...new Set(hits)].toSorted((a, b) => isOwn(b) - isOwn(a)),
    missing: notices.find(({ missing }) => missing !== undefined)?.missing,
    service,
  };
}

const getNearest = ({ nearest }: Pick<Topic, 'nearest'>): readonly ScenarioHit[] =>
  nearest.map((preset) => getPresetHit(preset)!);

/** All scenarios of a world, if it is the only one that models the product. */
const getOwnScenarios = (worlds: readonly string[]): readonly ScenarioHit[] =>
  SCENARIO_HITS.filter(({ world }) => worlds.length > 0 && worlds.every((other) => other === world));

/** The query's words that spell a name, in any order. Undefined if one is missing. */
function findName(name: string, { phrases, spellings }: Query): readonly string[] | undefined {
  const spelling = phrases.find(name);
  if (spelling !== undefined) return tokenize(spelling);
  const typed = tokenize(name).map((word) => spellings.get(normalizeCached(word)));
  return typed.every((word) => word !== undefined) ? typed : undefined;
}

function matchTopic(topic: Topic, query: Query): TopicMatch | undefined {
  const { names, keys = [] } = topic;
  const isMostOfQuery = (name: string) => {
    const typed = findName(name, query)?.filter((word) => query.words.includes(word));
    return typed !== undefined && 2 * typed.length > query.words.length;
  };
  const found = [...keys.filter((key) => query.phrases.find(key)), ...names.filter(isMostOfQuery)];
  if (found.length === 0) return undefined;
  return { topic, length: Math.max(...found.map((phrase) => normalize(phrase).length)) };
}
