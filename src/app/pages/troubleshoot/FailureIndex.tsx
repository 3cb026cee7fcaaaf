import { useEffect, useRef, useState } from 'react';
import { describeValue } from '../../../simulation/scenarios/validation.ts';
import { ChevronDownIcon, Lazy, lazyModule } from '../../../ui/index.ts';
import { worldIndex } from '../../../worlds/worldIndex.ts';
import { type FailureIndexEntry, failureIndex } from '../../failureIndex.prepared.ts';
import { MoreLink } from '../../MoreLink.tsx';
import { to } from '../../route.ts';
import { MAX_QUERY_LENGTH, SearchField } from '../../SearchField.tsx';
import { CHECK_LINK, IMPORT_LINK } from '../../toolLinks.ts';
import page from '../page.module.css';
import { replaceHistoryEntry, useReturnToOpenedLink } from '../useReturnToOpenedLink.ts';
import styles from './FailureIndex.module.css';
import { SideLinks } from './SideLinks.tsx';

const searchModule = lazyModule(() => import('./SearchResults.tsx'));

/** A group shows this many failures until it is unfolded. */
const PREVIEW_COUNT = 3;

type FailureIndexProps = {
  /** Lists only this world's failures. */
  readonly world: string | undefined;
  /** The path of a failure that doesn't exist. */
  readonly unknown: string | undefined;
  readonly query: URLSearchParams;
};

/** The search, with the list of failures while it is empty. The URL holds the query, so that Back and links restore it. */
export function FailureIndex({ world, unknown, query }: FailureIndexProps) {
  // Typing replaces the URL without a navigation, so the typed text holds until the next one.
  const [typed, setTyped] = useState<{ readonly query: URLSearchParams; readonly text: string }>();
  const text = typed?.query === query ? typed.text : (query.get('q') ?? '').slice(0, MAX_QUERY_LENGTH);
  const isSearching = text.trim() !== '';
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    // A phone's keyboard would cover the results.
    const hidesResults = query.get('q') && window.matchMedia?.('(pointer: coarse)').matches;
    if (query.has('q') && !hidesResults) field.current!.focus();
  }, [query]);
  const rememberLink = useReturnToOpenedLink();

  const search = (next: string) => {
    setTyped({ query, text: next });
    const address = next.trim() === '' ? to.failures(...(world ? [world] : [])) : to.search(next.trim());
    replaceHistoryEntry({ openedLink: undefined }, address);
  };
  const openFirstResult = () =>
    searchModule.load().then(
      ({ findFirstResult }) => {
        const href = findFirstResult(text);
        if (href !== undefined && field.current !== null) location.assign(href);
      },
      // The list of results shows the error.
      () => {},
    );

  return (
    <article className={page.page} onClickCapture={rememberLink}>
      <header className={page.prose}>
        <h1 className={page.title}>Troubleshoot</h1>
        <p className={page.lead}>Paste an error, or describe what you see. Nothing leaves your browser.</p>
        {unknown && (
          <p className={styles.unknown} role="alert">
            {`There is no failure ${describeValue(unknown)} here. This is the full list.`}
          </p>
        )}
        <div className={styles.field}>
          <SearchField ref={field} size="large" value={text} onChange={search} onSubmit={openFirstResult} />
        </div>
        <p className={styles.status} role="status">
          {isSearching && (
            <Lazy name="the search" module={searchModule} silent>
              {({ SearchStatus }) => <SearchStatus query={text} />}
            </Lazy>
          )}
        </p>
      </header>
      <div className={page.split}>
        <div>
          {isSearching ? (
            <Lazy name="the search" module={searchModule}>
              {({ SearchResults }) => <SearchResults query={text} />}
            </Lazy>
          ) : (
            <Groups world={world} />
          )}
        </div>
        <SideLinks title="Start from your own system" links={[CHECK_LINK, IMPORT_LINK]} />
      </div>
    </article>
  );
}

function Groups({ world: only }: { readonly world: string | undefined }) {
  const groups = worldIndex.filter(({ world }) => only === undefined || world === only);
  return (
    <div className={only ? styles.oneGroup : styles.groups}>
      {groups.map(({ world, title }) => {
        const failures = failureIndex.filter((failure) => failure.world === world);
        const shownCount = only ? failures.length : PREVIEW_COUNT;
        return (
          <section key={world} className={styles.group} aria-label={title}>
            <h2>{title}</h2>
            <FailureLinks failures={failures.slice(0, shownCount)} />
            {failures.length > shownCount && (
              <details>
                <summary className={page.link}>
                  Show all
                  <ChevronDownIcon size={16} />
                </summary>
                <FailureLinks failures={failures.slice(shownCount)} />
              </details>
            )}
          </section>
        );
      })}
      {only && <MoreLink href={to.failures()}>All failures</MoreLink>}
    </div>
  );
}

function FailureLinks({ failures }: { readonly failures: readonly FailureIndexEntry[] }) {
  return (
    <ul>
      {failures.map(({ world, id, name }) => (
        <li key={id}>
          <a className={page.plainLink} href={to.failures(world, id)}>
            {name}
          </a>
        </li>
      ))}
    </ul>
  );
}
