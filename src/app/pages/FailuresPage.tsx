import { useEffect } from 'react';
import { Fold } from '../../features/recipes/Fold.tsx';
import { RecipeView } from '../../features/recipes/RecipeView.tsx';
import { getRecipeTitle } from '../../recipes/index.ts';
import { describeValue } from '../../simulation/scenarios/validation.ts';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { LinkButton, PlayIcon, useUpdateForLink } from '../../ui/index.ts';
import { capitalize } from '../../utils/text.ts';
import { worldIndex } from '../../worlds/worldIndex.ts';
import { failureDetails } from '../failureDetails.prepared.ts';
import { type FailureIndexEntry, failureIndex } from '../failureIndex.prepared.ts';
import { to } from '../route.ts';
import styles from './FailuresPage.module.css';
import page from './page.module.css';

type FailuresPageProps = { readonly world: string | undefined; readonly id: string | undefined };

const getWorldTitle = (id: string | undefined) => worldIndex.find(({ world }) => world === id)?.title;

/** The catalogue of failures: one of them, or else the list of all. */
export default function FailuresPage({ world, id }: FailuresPageProps) {
  const failure = failureIndex.find((entry) => entry.world === world && entry.id === id);
  const isKnown = id === undefined ? world === undefined || getWorldTitle(world) !== undefined : failure !== undefined;
  const unknown = isKnown ? undefined : [world, id].filter(Boolean).join('/');
  useUpdateForLink(unknown);
  return failure ? <FailureEntry {...failure} /> : <FailureList world={world} unknown={unknown} />;
}

const toElementId = (world: string) => `failures-${world}`;

function FailureList({ world: target, unknown }: { readonly world?: string; readonly unknown?: string }) {
  useEffect(() => {
    // Later than the scroll to the top that follows a navigation.
    const frame = requestAnimationFrame(() => {
      if (target && !unknown) document.getElementById(toElementId(target))?.scrollIntoView?.();
    });
    return () => cancelAnimationFrame(frame);
  }, [target, unknown]);
  return (
    <article className={page.page}>
      <header>
        <h1 className={page.title}>Failures</h1>
        <p className={page.lead}>
          What goes wrong, how you recognise it, and the code that fixes it. If you have an error text or a symptom,{' '}
          <a href={to.scenarios()}>search for it</a>.
        </p>
        {unknown && (
          <p className={styles.unknown} role="alert">
            {`There is no failure ${describeValue(unknown)} here. This is the full list.`}
          </p>
        )}
      </header>
      <nav className={styles.row} aria-label="Topics">
        {worldIndex.map(({ world, title }) => (
          <a key={world} href={to.failures(world)}>
            {title}
          </a>
        ))}
      </nav>
      {worldIndex.map(({ world, title }) => (
        <section key={world} aria-labelledby={toElementId(world)}>
          <h2 id={toElementId(world)} className={page.heading}>
            {title}
          </h2>
          <ul className={styles.list}>
            {failureIndex
              .filter((failure) => failure.world === world)
              .map(({ id, name, symptoms }) => (
                <li key={id}>
                  <a href={to.failures(world, id)}>{name}</a>
                  <p className={page.muted}>{capitalize(symptoms[0]!)}</p>
                </li>
              ))}
          </ul>
        </section>
      ))}
    </article>
  );
}

function FailureEntry({ world, id, name, symptoms, errorTexts, link }: FailureIndexEntry) {
  const { failures, fixes: fixTexts } = failureDetails[world]!;
  const { fixes, recipes, sources, concepts } = failures[id]!;
  useEffect(() => {
    // Later than the title of the route.
    const timer = setTimeout(() => {
      document.title = `${name} · Lockstep`;
    });
    return () => clearTimeout(timer);
  }, [name]);
  return (
    <article className={`${page.page} ${styles.entry}`}>
      <header className={styles.stack}>
        <p className={page.muted}>
          <a href={to.failures()}>Failures</a> · <a href={to.failures(world)}>{getWorldTitle(world)}</a>
        </p>
        <h1 className={page.title}>{name}</h1>
        <div className={styles.row}>
          <LinkButton kind="primary" icon={<PlayIcon />} href={link}>
            Watch it happen
          </LinkButton>
          <CopyButton text={new URL(to.failures(world, id), location.href).href}>Copy the link</CopyButton>
        </div>
        {concepts.length > 0 && (
          <p className={styles.row}>
            The ideas behind it:
            {concepts.map((concept) => (
              <a key={concept.id} href={to.concept(concept.id)}>
                {concept.name}
              </a>
            ))}
          </p>
        )}
      </header>
      <section>
        <h2 className={page.heading}>Symptoms</h2>
        <ul className={styles.bullets}>
          {symptoms.map((symptom) => (
            <li key={symptom}>{capitalize(symptom)}</li>
          ))}
        </ul>
      </section>
      {errorTexts.length > 0 && (
        <section>
          <h2 className={page.heading}>Error texts</h2>
          <ul className={styles.bullets}>
            {errorTexts.map((text, index) => (
              <li key={text}>
                <code translate="no">{text}</code> <Source source={sources[index]!} />
              </li>
            ))}
          </ul>
        </section>
      )}
      <section className={styles.stack}>
        <h2 className={page.heading}>Fixes</h2>
        <p>
          {fixes.length === 0
            ? 'No setting of the simulation fixes it. Watch it happen, and ask “Why?” to learn what you can do.'
            : 'Which of them helps depends on your numbers. Watch it happen, and ask what would have saved it.'}
        </p>
        {fixes.map((fixId, index) => {
          const { name: title, price, recipe: generalRecipe } = fixTexts[fixId]!;
          const recipe = recipes[fixId] ?? generalRecipe;
          return (
            <div key={fixId} className={styles.fix}>
              <h3>{title}</h3>
              <p>
                <span className={styles.label}>The price:</span> {price}
              </p>
              {recipe && (
                <Fold summary={`The code: ${getRecipeTitle(recipe)}`} startsOpen={index === 0}>
                  <RecipeView reference={recipe} />
                </Fold>
              )}
            </div>
          );
        })}
      </section>
    </article>
  );
}

function Source({ source }: { readonly source: string }) {
  if (!/^https:\S+$/.test(source)) return <span className={page.muted}>{`(${source})`}</span>;
  return (
    <a className={page.muted} href={source} rel="noreferrer">
      {new URL(source).hostname}
    </a>
  );
}
