import { useEffect } from 'react';
import { glossary } from '#engine/curriculum/glossary.ts';
import type { ConceptEntry } from '#engine/curriculum/reference/conceptEntry.ts';
import { concepts } from '#engine/curriculum/reference/concepts.ts';
import { cx, PlayIcon, UpdateGate } from '../../ui/index.ts';
import { markIdentifiers } from '../../ui/inlineCode.tsx';
import { usePageTitle } from '../../ui/usePageTitle.ts';
import styles from './ConceptsPage.module.css';
import page from './page.module.css';

const GROUPS: readonly {
  readonly kind: ConceptEntry['kind'];
  readonly title: string;
  readonly when: string;
  readonly whenNot: string;
}[] = [
  {
    kind: 'challenge',
    title: 'Problems: what can go wrong',
    when: 'Where you meet it',
    whenNot: 'Where you don’t',
  },
  { kind: 'pattern', title: 'Patterns: what you can do', when: 'When to use it', whenNot: 'When not to' },
];

const names = new Map(concepts.map((entry) => [entry.id, entry.name]));

/** The concepts that the workshops use, and the glossary. A link to a concept scrolls to it and highlights it. */
export default function ConceptsPage({ concept }: { readonly concept?: string }) {
  const known = concept === undefined || names.has(concept);
  usePageTitle(concept && known ? `${names.get(concept)} · Concepts and patterns` : undefined);
  useEffect(() => {
    if (concept === undefined) return;
    const entry = document.getElementById(toElementId(concept));
    entry?.scrollIntoView?.({ block: 'start' });
    entry?.focus({ preventScroll: true });
  }, [concept]);
  return (
    <article className={page.page}>
      <header>
        <h1 className={page.title}>Concepts and patterns</h1>
        <p className={page.lead}>What each concept means, when it helps, and what it costs.</p>
        {!known && (
          <UpdateGate>
            <p
              className={styles.unknown}
              role="alert"
            >{`There is no concept “${concept}” here. This is the full list.`}</p>
          </UpdateGate>
        )}
      </header>
      {GROUPS.map((group) => {
        const entries = concepts.filter((entry) => entry.kind === group.kind);
        return (
          <section key={group.kind} aria-labelledby={group.kind}>
            <h2 id={group.kind} className={page.heading}>
              {group.title}
            </h2>
            <ul className={styles.index}>
              {entries.map((entry) => (
                <li key={entry.id}>
                  <a href={toConceptHref(entry.id)}>{entry.name}</a>
                </li>
              ))}
            </ul>
            {entries.map((entry) => (
              <section
                key={entry.id}
                id={toElementId(entry.id)}
                className={cx(styles.entry, entry.id === concept && styles.highlighted)}
                aria-labelledby={`${toElementId(entry.id)}-name`}
                tabIndex={-1}
              >
                <div className={styles.head}>
                  <h3 id={`${toElementId(entry.id)}-name`} className={styles.name}>
                    {entry.name}
                  </h3>
                  {entry.scenario ? (
                    <a
                      className={styles.run}
                      href={`#/play?s=${entry.scenario}`}
                      aria-label={`See it run: ${entry.name}`}
                    >
                      <PlayIcon size={14} /> See it run
                    </a>
                  ) : (
                    <span className={page.muted}>No scenario yet</span>
                  )}
                </div>
                <div className={styles.body}>
                  <p className={styles.definition}>{markIdentifiers(entry.what)}</p>
                  <dl className={styles.facts}>
                    <Fact name={group.when} text={entry.when} />
                    <Fact name={group.whenNot} text={entry.whenNot} />
                    <Fact name="What it costs" text={entry.costs} />
                  </dl>
                  {entry.related && entry.related.length > 0 && (
                    <p className={page.muted}>
                      See also{' '}
                      {entry.related.map((id, i) => (
                        <span key={id}>
                          {i > 0 && ', '}
                          <a href={toConceptHref(id)}>{names.get(id)?.toLowerCase() ?? id}</a>
                        </span>
                      ))}
                    </p>
                  )}
                </div>
              </section>
            ))}
          </section>
        );
      })}
      <section aria-labelledby="glossary">
        <h2 id="glossary" className={page.heading}>
          Glossary
        </h2>
        <dl className={styles.glossary}>
          {glossary.map(({ term, means }) => (
            <div key={term}>
              <dt>{term}</dt>
              <dd>{means}</dd>
            </div>
          ))}
        </dl>
      </section>
    </article>
  );
}

const toElementId = (concept: string) => `concept-${concept}`;
const toConceptHref = (concept: string) => `#/concepts/${concept}`;

function Fact({ name, text }: { readonly name: string; readonly text: string }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{text}</dd>
    </div>
  );
}
