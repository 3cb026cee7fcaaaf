import { useState } from 'react';
import { allScenarios, type ScenarioIndexEntry } from './allScenarios.prepared.ts';
import styles from './FrontPage.module.css';
import { to } from './route.ts';
import { type SearchResults, searchScenarios } from './search.ts';

/** Lists all scenarios grouped by world, with a keyword search. */
export default function AllScenarios() {
  const [query, setQuery] = useState('');
  const results = query.trim() === '' ? undefined : searchScenarios(query);
  return (
    <>
      <input
        type="search"
        className={styles.search}
        aria-label="Search all scenarios"
        placeholder="DLQ, ZooKeeper, split brain …"
        value={query}
        onChange={(event) => setQuery(event.target.value)}
      />
      {results ? (
        <>
          <p className={styles.resultCount}>
            <span role="status">{describeResults(results)}</span>{' '}
            {(results.missing !== undefined || results.entries.length === 0) && (
              <a href={to.limits}>What this does not model</a>
            )}
          </p>
          <Entries entries={results.entries} />
        </>
      ) : (
        allScenarios.map(({ title, entries }) => (
          <details key={title} className={styles.more}>
            <summary className={styles.moreHead}>{`${title}: ${entries.length}`}</summary>
            <Entries entries={entries} />
          </details>
        ))
      )}
    </>
  );
}

function describeResults({ entries, missing, isNearest }: SearchResults): string {
  if (entries.length === 0) return 'Nothing found. Try the name of a product, or what went wrong.';
  if (missing !== undefined) return `${missing} The scenarios below come nearest.`;
  return isNearest ? 'Nothing has all of these words. These come nearest:' : `${entries.length} found.`;
}

function Entries({ entries }: { readonly entries: readonly ScenarioIndexEntry[] }) {
  return (
    <ul className={styles.entries}>
      {entries.map(({ question, scenarios }) => (
        <li key={scenarios[0]!.preset}>
          {question}
          <ul className={styles.variants}>
            {scenarios.map(({ preset, title }) => (
              <li key={preset}>
                <a href={to.play(preset)}>{title}</a>
              </li>
            ))}
          </ul>
        </li>
      ))}
    </ul>
  );
}
