import type { ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { CopyButton } from '../../../ui/CopyButton.tsx';
import { Button, DownloadIcon } from '../../../ui/index.ts';
import { Fold } from '../../recipes/Fold.tsx';
import { RecipeCode, RecipeView } from '../../recipes/RecipeView.tsx';
import { StackSwitch } from '../../recipes/StackSwitch.tsx';
import { useTechStack } from '../../recipes/techStackStore.ts';
import { collectTakeaways, type FixSection, type Takeaways, type TakeawaysSource } from './collect.ts';
import { getFixesHeading, HEADINGS, toMarkdown } from './markdown.ts';
import styles from './Takeaways.module.css';

type TakeawaysPageProps = TakeawaysSource & {
  /** False on the wall, which must not show the trainer's own bets and notes. */
  readonly isPrivate: boolean;
};

/** The rest of a workshop's last page, below its checklist. */
export default function TakeawaysPage({ isPrivate, ...source }: TakeawaysPageProps) {
  const stack = useTechStack();
  const takeaways = collectTakeaways(source, isPrivate);
  const { title, checklist, sections } = takeaways;
  // The playground fills one screen and scrolls inside, so the printer gets a plain copy instead.
  const printout = (
    <article className={styles.printout}>
      <h1>{title}</h1>
      <Section heading={HEADINGS.checklist}>
        <ul>
          {checklist.map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ul>
      </Section>
      <Section heading={getFixesHeading(stack)}>
        {sections.map((section) => (
          <Fixes key={section.title + section.recipe} section={section}>
            {section.recipe && stack && <RecipeCode source={{ topic: section.recipe }} stack={stack} />}
          </Fixes>
        ))}
      </Section>
      <PersonalSections {...takeaways} />
    </article>
  );
  return (
    <div className={styles.page}>
      <div className={styles.tools}>
        <StackSwitch stack={stack} />
        <div className={styles.buttons}>
          <Button size="small" icon={<DownloadIcon />} onClick={() => window.print()}>
            Save or print
          </Button>
          <CopyButton size="small" text={toMarkdown(takeaways, stack)}>
            Copy as Markdown
          </CopyButton>
        </div>
        {stack === undefined && <p className={styles.muted}>Choose a stack first, or your copy has no code.</p>}
      </div>
      <Section heading={HEADINGS.fixes}>
        {sections.map((section) => (
          <Fixes key={section.title + section.recipe} section={section}>
            {section.recipe && (
              <Fold summary="The code for your stack">
                <RecipeView source={{ topic: section.recipe }} />
              </Fold>
            )}
          </Fixes>
        ))}
      </Section>
      <PersonalSections {...takeaways} />
      {createPortal(printout, document.body)}
    </div>
  );
}

function Section({ heading, children }: { readonly heading: string; readonly children: ReactNode }) {
  return (
    <section className={styles.section} aria-label={heading}>
      <h3>{heading}</h3>
      {children}
    </section>
  );
}

function Fixes({ section, children }: { readonly section: FixSection; readonly children: ReactNode }) {
  return (
    <div className={styles.item}>
      {section.fixes.map(({ say, price }) => (
        <p key={say}>
          <strong>{say}</strong> <span className={styles.muted}>{`The price: ${price}`}</span>
        </p>
      ))}
      {children}
    </div>
  );
}

function PersonalSections({ mistakes, notes }: Takeaways) {
  return (
    <>
      {mistakes.length > 0 && (
        <Section heading={HEADINGS.mistakes}>
          {mistakes.map(({ question, wrong, right }) => (
            <div key={question} className={styles.item}>
              <p>
                <strong>{question}</strong>
              </p>
              {wrong.map((text) => (
                <p key={text}>
                  <span className={styles.wrong}>You:</span> {text}
                </p>
              ))}
              <p>
                <span className={styles.right}>Answer:</span> {right}
              </p>
            </div>
          ))}
        </Section>
      )}
      {notes.length > 0 && (
        <Section heading={HEADINGS.notes}>
          {notes.map(({ question, text }) => (
            <div key={question} className={styles.item}>
              <p>
                <strong>{question}</strong>
              </p>
              <blockquote className={styles.note}>{text}</blockquote>
            </div>
          ))}
        </Section>
      )}
    </>
  );
}
