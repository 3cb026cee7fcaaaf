import { SERVICE_FACTS, type ServiceId } from '#engine/curriculum/reference/services.ts';
import { SERVICE_IDS } from '../../state/serviceLinks.ts';
import type { Phrases } from './phrases.ts';
import { getContentWords, tokenize } from './query.ts';

/** Words that people put around a service's name, as in "Google Cloud Spanner". */
const BRAND_WORDS = tokenize('Amazon AWS EC2 Microsoft Azure Google GCP GCE Firebase Cloud');

/** Beside other words, it is an ordinary noun, or part of a name such as Step Functions. */
const AMBIGUOUS_ALIAS = 'Functions';

/** The longest first, so that "ECS Service Discovery" is not taken for ECS. */
const ALIASES = SERVICE_IDS.flatMap((id) => SERVICE_FACTS[id].aliases.map((alias) => ({ id, alias }))).toSorted(
  (a, b) => b.alias.length - a.alias.length,
);

export type NamedService = {
  readonly id: ServiceId;
  readonly name: string;
  readonly preset: string;
  /** The query has only names of services, and no symptom. */
  readonly isWholeQuery: boolean;
};

/** The cloud service that a query names, if it has a scenario in its own words. */
export function findNamedService(query: Phrases): NamedService | undefined {
  const matches = ALIASES.flatMap(({ id, alias }) => {
    const spelling = query.find(alias);
    return spelling === undefined ? [] : { id, alias, words: tokenize(spelling) };
  });
  const [best] = matches;
  if (best === undefined) return undefined;
  const nameWords = [...BRAND_WORDS, ...matches.flatMap(({ words }) => words)];
  const isWholeQuery = getContentWords(query.text).every((word) => nameWords.includes(word));
  if (best.alias === AMBIGUOUS_ALIAS && !isWholeQuery) return undefined;
  const { aliases, preset } = SERVICE_FACTS[best.id];
  return { id: best.id, name: aliases[0], preset, isWholeQuery };
}
