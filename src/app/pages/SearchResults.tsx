import { useMemo } from 'react';
import { capitalize } from '../../utils/text.ts';
import { inWorldOrder } from '../../worlds/order.ts';
import { SANDBOXES } from '../../worlds/sandboxes.ts';
import { allScenarios } from '../allScenarios.prepared.ts';
import { Card } from '../Card.tsx';
import type { FailureIndexEntry } from '../failureIndex.prepared.ts';
import { to } from '../route.ts';
import { scenarioGroups } from '../scenarioGroups.ts';
import { isAboutConfiguration, isAboutPlaygrounds, type SearchAnswer, searchScenarios } from '../search/search.ts';
import { type DescribedLink, LinkList } from './LinkList.tsx';
import { CHECK_PAGE_LINK } from './ReferencePage.tsx';
import { CardLink, CardSection, Group, ScenarioCard } from './ScenarioCards.tsx';
import styles from './ScenariosPage.module.css';

const SUGGESTED_QUERIES = ['retry', 'duplicates', 'load balancer', 'split brain', 'Raft', 'outbox'];

const PLAYGROUND_LINKS: readonly DescribedLink[] = inWorldOrder(SANDBOXES).map(({ preset, name }) => ({
  href: to.play(preset),
  title: `Playground: ${name}`,
  about: 'A running system to break and fix.',
}));

const useSearch = (query: string): SearchAnswer => useMemo(() => searchScenarios(query), [query]);

export function SearchStatus({ query }: { readonly query: string }) {
  const answer = useSearch(query);
  if (isAboutPlaygrounds(query)) return `${PLAYGROUND_LINKS.length + answer.hits.length} found.`;
  return (
    <>
      {describeAnswer(answer)}{' '}
      {(answer.missing !== undefined || answer.hits.length === 0) && <a href={to.limits}>What this does not model</a>}
    </>
  );
}

function describeAnswer({ hits, missing, nearestBy }: SearchAnswer): string {
  if (hits.length === 0) return 'Nothing found. Try an error text, what went wrong, or the name of a product.';
  if (missing !== undefined) return `${missing} The scenarios below come nearest.`;
  if (nearestBy === 'product') return 'Only the name of a product matched. These come nearest:';
  return nearestBy === 'someWords' ? 'Only some of these words matched. These come nearest:' : `${hits.length} found.`;
}

export function SearchResults({ query }: { readonly query: string }) {
  const { hits } = useSearch(query);
  return (
    <>
      {isAboutConfiguration(query) && <LinkList links={[CHECK_PAGE_LINK]} />}
      {isAboutPlaygrounds(query) && <LinkList links={PLAYGROUND_LINKS} />}
      {hits.length === 0 ? (
        <Suggestions />
      ) : (
        <CardSection title="Results">
          {hits.map(({ entry, failure }) =>
            entry ? (
              <ScenarioCard key={entry.scenarios[0]!.preset} entry={entry} failure={failure} />
            ) : (
              <FailureCard key={failure!.link} failure={failure!} />
            ),
          )}
        </CardSection>
      )}
    </>
  );
}

/** A failure that has no scenario in the gallery, and so no picture. */
function FailureCard({ failure: { world, id, name, symptoms, link } }: { readonly failure: FailureIndexEntry }) {
  return (
    <Card
      picture={<p className={styles.symptom}>“{capitalize(symptoms[0]!)}”</p>}
      kicker={allScenarios.find((index) => index.world === world)!.title}
      title={<CardLink id={`${world}-${id}`} href={link} label={name} />}
      text="Watch a small case of this failure, and ask what would have saved it."
    />
  );
}

function Suggestions() {
  return (
    <>
      <nav className={styles.chips} aria-label="Suggested searches">
        Search for
        {SUGGESTED_QUERIES.map((query) => (
          <a key={query} href={to.scenarios({ query })}>
            {query}
          </a>
        ))}
      </nav>
      <Group title="Or start here" entries={scenarioGroups[0]!.entries} />
    </>
  );
}
