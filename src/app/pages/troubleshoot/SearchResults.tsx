import { useMemo } from 'react';
import { cx } from '../../../ui/index.ts';
import { to } from '../../route.ts';
import { findResults, type Result } from '../../search/results.ts';
import page from '../page.module.css';
import styles from './SearchResults.module.css';

const SUGGESTED_QUERIES = ['retry', 'duplicates', 'load balancer', 'split brain', 'Raft', 'outbox'];

const useResults = (query: string) => useMemo(() => findResults(query), [query]);

/** The address that Enter opens. */
export const findFirstResult = (query: string): string | undefined => findResults(query).lists[0]?.results[0]?.href;

export function SearchStatus({ query }: { readonly query: string }) {
  const { status, isBeyondModel } = useResults(query);
  return (
    <>
      {status} {isBeyondModel && <a href={to.limits}>What this does not model</a>}
    </>
  );
}

export function SearchResults({ query }: { readonly query: string }) {
  const { lists } = useResults(query);
  if (lists.length === 0) return <Suggestions />;
  return lists.map(({ title, results }) => (
    <section key={title} className={styles.list} aria-label={title}>
      <h2 className={page.label}>{title}</h2>
      <ul>
        {results.map((result) => (
          <Row key={result.href} {...result} isFirst={result === lists[0]!.results[0]} />
        ))}
      </ul>
    </section>
  ));
}

function Row({ href, title, kind, about, errorText, isFirst }: Result & { readonly isFirst: boolean }) {
  return (
    <li className={cx(styles.row, isFirst && styles.first)}>
      <div className={styles.head}>
        <a className={page.plainLink} href={href}>
          {title}
        </a>
        {kind && <span>{kind}</span>}
      </div>
      <p>{about}</p>
      {errorText && <code translate="no">{errorText}</code>}
    </li>
  );
}

function Suggestions() {
  return (
    <nav className={page.row} aria-label="Suggested searches">
      Search for
      {SUGGESTED_QUERIES.map((query) => (
        <a key={query} className={page.link} href={to.search(query)}>
          {query}
        </a>
      ))}
    </nav>
  );
}
