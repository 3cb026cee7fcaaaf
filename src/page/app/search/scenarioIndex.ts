import MiniSearch from 'minisearch';
import { stemmer } from 'stemmer';
import { getPresetHit, SCENARIO_HITS, type ScenarioHit } from './hits.ts';
import { MISSING_TOPICS } from './notModelled.ts';
import { PRODUCTS } from './products.ts';
import { getTypoOptions, isContentWord, tokenize } from './query.ts';
import { TOPICS } from './topics.ts';

/* The full-text index of the scenarios. MiniSearch ranks by BM25. */

const FIELD_BOOSTS = { name: 2, topics: 1.5, question: 1, keywords: 0.5, products: 0.2 };
/** Applies to the worlds that model a product in the query. */
const WORLD_BOOST = 1.6;
/** A product's name only tips the balance between scenarios that match equally well. */
const PRODUCT_WORD_BOOST = 0.3;

function getFields(hit: ScenarioHit): { readonly [Field in keyof typeof FIELD_BOOSTS]: string } {
  const { headline, scenarios, question, keywords } = hit.entry;
  const isNearest = ({ nearest }: { readonly nearest: readonly string[] }) => getPresetHit(nearest[0]!) === hit;
  const topics = [...TOPICS, ...MISSING_TOPICS].filter(isNearest);
  const products = PRODUCTS.filter(isNearest);
  return {
    name: [headline, ...scenarios.map(({ title }) => title)].join(' '),
    question,
    keywords,
    topics: topics.flatMap(({ names, keys = [] }) => [...names, ...keys]).join(' '),
    products: products.flatMap(({ names }) => names).join(' '),
  };
}

const index = new MiniSearch({
  fields: Object.keys(FIELD_BOOSTS),
  tokenize: (text) => tokenize(text).filter(isContentWord).map(stemmer),
  // A query arrives as terms, which must not be stemmed twice.
  searchOptions: { boost: FIELD_BOOSTS, tokenize: (terms) => terms.split(' ') },
});
index.addAll(SCENARIO_HITS.map((hit, id) => ({ id, ...getFields(hit) })));

/** The scenarios that have all the words, the best first. They need not have the names of products. */
export function findScenariosWithWords(
  words: readonly string[],
  productWords: readonly string[],
  worlds: readonly string[],
): readonly ScenarioHit[] {
  const terms = words.map(stemmer);
  const productTerms = productWords.map(stemmer);
  const results = index.search([...productTerms, ...terms].join(' '), {
    ...getTypoOptions(terms, (term) => index.search(term).length > 0),
    boostTerm: (term) => (productTerms.includes(term) ? PRODUCT_WORD_BOOST : 1),
    boostDocument: (id) => (worlds.includes(SCENARIO_HITS[id]!.world) ? WORLD_BOOST : 1),
  });
  return results
    .filter(({ queryTerms }) => terms.every((term) => queryTerms.includes(term)))
    .map(({ id }) => SCENARIO_HITS[id]!);
}
