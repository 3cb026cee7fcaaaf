import { type ReactNode, useEffect } from 'react';
import { formatCounted } from '#common/format/format.ts';
import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';
import { allScenarios } from '#worlds/registry/scenarios/allScenarios.prepared.ts';
import {
  type ScenarioBand,
  type ScenarioRow,
  scenarioBands,
} from '#worlds/registry/scenarios/scenarioBands.prepared.ts';
import { workshops } from '#worlds/registry/workshops/workshops.prepared.ts';
import { hasPlayed } from '../../state/playedScenarios.ts';
import { to } from '../../state/route.ts';
import { useStored } from '../../state/storage.ts';
import { CheckIcon, ChevronDownIcon, cx, useMediaQuery, VisuallyHidden } from '../../ui/index.ts';
import { MoreLink } from '../MoreLink.tsx';
import { Thumbnail } from '../thumbnails/Thumbnail.tsx';
import page from './page.module.css';
import styles from './ScenariosPage.module.css';
import { useReturnToOpenedLink } from './useReturnToOpenedLink.ts';

const QUESTIONS = new Map(
  allScenarios
    .flatMap(({ entries }) => entries.flatMap(({ scenarios }) => scenarios))
    .map(({ preset, question }) => [preset, question]),
);

const toElementId = (band: string) => `scenarios-${band}`;

/** All scenarios: a band for each world, grouped by topic. `topic=` scrolls to a band, and unfolds it. */
export function ScenariosPage({ query }: { readonly query: URLSearchParams }) {
  useEffect(() => {
    const band = document.getElementById(toElementId(query.get('topic') ?? ''));
    if (band instanceof HTMLDetailsElement) band.open = true;
    band?.scrollIntoView?.({ block: 'start' });
  }, [query]);
  const rememberLink = useReturnToOpenedLink();
  return (
    <article className={page.page} onClickCapture={rememberLink}>
      <header>
        <h1 className={page.title}>Scenarios</h1>
        <p className={page.lead}>
          Each answers a question. Start with the first of a topic. A tick means that you’ve played it, and “+2” means
          two variants.
        </p>
        <nav className={styles.index} aria-label="Systems">
          {scenarioBands.map(({ id, title }) => (
            <a key={id} className={page.link} href={`${to.scenarios}?topic=${id}`}>
              {title}
            </a>
          ))}
        </nav>
      </header>
      <div>
        {scenarioBands.map((band) => (
          <Band key={band.id} {...band} />
        ))}
      </div>
    </article>
  );
}

function Band({ id, title, topics }: ScenarioBand) {
  const workshop = workshops.find(({ world }) => world === id);
  return (
    <BandFrame id={toElementId(id)} title={title}>
      {workshop && (
        <div className={styles.about}>
          <MoreLink href={to.play(PLAYGROUNDS[workshop.world].preset)} label={`Playground: ${title}`} resumes="world">
            Playground
          </MoreLink>
          <MoreLink href={to.lesson(workshop.lesson)}>{`Workshop ${workshop.number}`}</MoreLink>
          <Thumbnail set="worlds" preset={workshop.picture} />
        </div>
      )}
      {id === 'cloud' && (
        <div className={styles.about}>
          <MoreLink href={to.cloud}>Find your service</MoreLink>
        </div>
      )}
      {id === 'outages' && <p className={cx(styles.about, page.muted)}>Modelled on public incident reports.</p>}
      <div className={styles.topics}>
        {topics.map((topic) => (
          <div key={topic.title}>
            <h3 className={page.label}>{topic.title}</h3>
            <ul className={styles.rows}>
              {topic.rows.map((row) => (
                <Row key={row.preset} {...row} />
              ))}
            </ul>
          </div>
        ))}
      </div>
    </BandFrame>
  );
}

/** On a phone, a band is folded. */
function BandFrame({
  id,
  title,
  children,
}: {
  readonly id: string;
  readonly title: string;
  readonly children: ReactNode;
}) {
  const heading = <h2 className={styles.title}>{title}</h2>;
  return useMediaQuery('(max-width: 40em)') ? (
    <details id={id} className={styles.fold}>
      <summary>
        {heading}
        <ChevronDownIcon />
      </summary>
      {children}
    </details>
  ) : (
    <section id={id} className={styles.band} aria-label={title}>
      {heading}
      {children}
    </section>
  );
}

function Row({ preset, title, variants }: ScenarioRow) {
  const isPlayed = useStored(() => hasPlayed(preset));
  return (
    <li>
      <a className={styles.row} href={to.play(preset)}>
        {isPlayed && <CheckIcon size={16} />}
        <b>
          {title}
          {variants.length > 0 && (
            <>
              <span className={styles.variants} aria-hidden="true">{`+${variants.length}`}</span>
              <VisuallyHidden>{` and ${formatCounted(variants.length, 'variant')}`}</VisuallyHidden>
            </>
          )}
          {isPlayed && <VisuallyHidden>, played</VisuallyHidden>}
        </b>{' '}
        <span className={styles.question}>{QUESTIONS.get(preset)}</span>
      </a>
    </li>
  );
}
