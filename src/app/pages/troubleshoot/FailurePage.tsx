import { useEffect } from 'react';
import { Fold } from '../../../features/recipes/Fold.tsx';
import { RecipeView } from '../../../features/recipes/RecipeView.tsx';
import { getRecipeTitle } from '../../../recipes/index.ts';
import { CopyButton } from '../../../ui/CopyButton.tsx';
import { ChevronRightIcon, cx, LinkButton, PlayIcon } from '../../../ui/index.ts';
import { capitalize } from '../../../utils/text.ts';
import { worldIndex } from '../../../worlds/worldIndex.ts';
import { failureDetails } from '../../failureDetails.prepared.ts';
import type { FailureIndexEntry } from '../../failureIndex.prepared.ts';
import { to } from '../../route.ts';
import { Thumbnail } from '../../thumbnails/Thumbnail.tsx';
import page from '../page.module.css';
import styles from './FailurePage.module.css';

const getWorldTitle = (id: string) => worldIndex.find(({ world }) => world === id)?.title;

/** One failure: how to recognise it, its fixes, and a run that shows it. */
export function FailurePage({ world, id, name, symptoms, errorTexts, preset, link }: FailureIndexEntry) {
  const { failures, fixes: fixTexts } = failureDetails[world]!;
  const { fixes, recipes, sources, concepts, question } = failures[id]!;
  useEffect(() => {
    document.title = `${name} · Lockstep`;
  }, [name]);
  return (
    <article className={cx(page.page, page.split)}>
      <div className={styles.sections}>
        <header>
          <p className={styles.path}>
            <a className={page.plainLink} href={to.failures()}>
              Troubleshoot
            </a>
            <ChevronRightIcon size={14} />
            <a className={page.plainLink} href={to.failures(world)}>
              {getWorldTitle(world)}
            </a>
          </p>
          <h1 className={page.title}>{name}</h1>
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
      </div>
      <div className={styles.side}>
        <section className={styles.example} aria-label="See it happen">
          {preset && <Thumbnail set="failures" preset={preset} />}
          <div className={styles.stack}>
            <p className={page.muted}>
              {question ?? 'Watch a small case of this failure, and ask what would have saved it.'}
            </p>
            <LinkButton kind="primary" size="large" icon={<PlayIcon />} href={link}>
              See it happen
            </LinkButton>
          </div>
        </section>
        {concepts.length > 0 && (
          <p className={page.row}>
            <span className={page.label}>The ideas behind it</span>
            {concepts.map((concept) => (
              <a key={concept.id} className={page.link} href={to.concept(concept.id)}>
                {concept.name}
              </a>
            ))}
          </p>
        )}
        <CopyButton text={new URL(to.failures(world, id), location.href).href}>Copy the link</CopyButton>
      </div>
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
