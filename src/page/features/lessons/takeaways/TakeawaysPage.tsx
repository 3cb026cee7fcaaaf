import { Children, type ReactNode, useContext } from 'react';
import { Button, DownloadIcon } from '../../../ui/index.ts';
import { Label } from '../../../ui/Label.tsx';
import { Fold } from '../../recipes/Fold.tsx';
import { RecipeView } from '../../recipes/RecipeView.tsx';
import { useIsPlainProjector } from '../projectorContext.ts';
import { collectTakeaways, type FixSection, type Mistake, type Takeaways, type TakeawaysSource } from './collect.ts';
import { CustomLessonContext } from './customLessonContext.ts';
import type { Link } from './document.ts';
import styles from './Takeaways.module.css';
import { type ProgramSections, TakeHomeCard } from './TakeHomeCard.tsx';
import { HEADINGS, LAB_LABEL, LINK_LABEL } from './takeHome.ts';

export type TakeawaysPageProps = TakeawaysSource & {
  /** The learner's program is passed in, so that a workshop without one loads none. */
  readonly programView?: ReactNode;
  readonly programSections?: ProgramSections;
  /** False on the projector, which must not show the trainer's own bets and notes. */
  readonly isPrivate: boolean;
  /** Only offers the take-home. */
  readonly isCardOnly?: boolean;
  /** Saves the room's record. Only a projector has one. */
  readonly onKeep?: (() => void) | undefined;
};

/** The rest of a workshop's last page, below its checklist. */
export default function TakeawaysPage(props: TakeawaysPageProps) {
  const { isPrivate, isCardOnly, onKeep, programView, programSections, ...given } = props;
  const source = { ...given, custom: useContext(CustomLessonContext) };
  const isPlainProjector = useIsPlainProjector();
  const takeaways = collectTakeaways(source, isPrivate);
  const { lab, sections } = takeaways;
  const card = <TakeHomeCard source={source} takeaways={takeaways} programSections={programSections} />;
  if (isCardOnly) return card;
  const labLink = lab && <LinkLine label={LAB_LABEL} link={lab} />;
  const keepButton = onKeep && (
    <div>
      <Button icon={<DownloadIcon />} onClick={onKeep}>
        Keep this workshop
      </Button>
    </div>
  );
  // The fixes and their costs would not fit the projector.
  if (isPlainProjector)
    return (
      <>
        <div className={styles.pointers}>
          {sections.length > 0 && (
            <p>That file says where to look for each check, and has the fixes with their costs.</p>
          )}
          {programView}
          {labLink}
        </div>
        {keepButton}
      </>
    );
  return (
    <div className={styles.page}>
      {isPrivate && card}
      {keepButton}
      {labLink}
      {programView}
      <Section heading={HEADINGS.fixes}>
        {sections.map((section) => (
          <Fixes key={section.title} {...section} />
        ))}
      </Section>
      <CloudLinks {...takeaways} />
      <PersonalSections {...takeaways} />
    </div>
  );
}

/** A plan may leave a section without content. */
function Section({ heading, children }: { readonly heading: string; readonly children: ReactNode }) {
  if (Children.toArray(children).length === 0) return null;
  return (
    <section className={styles.section} aria-label={heading}>
      <h3>{heading}</h3>
      {children}
    </section>
  );
}

function Fixes({ title, fixes, code, link }: FixSection) {
  return (
    <div className={styles.item}>
      {link && <h4>{title}</h4>}
      {fixes.map(({ say, price }) => (
        <p key={say}>
          <strong>{say}</strong>{' '}
          <span className={styles.muted}>
            <Label>The cost</Label> {price}
          </span>
        </p>
      ))}
      {code && (
        <Fold summary="The code for your stack">
          <RecipeView source={code} checks="brief" />
        </Fold>
      )}
      {link && <LinkLine label={LINK_LABEL} link={link} />}
    </div>
  );
}

function LinkLine({ label, link }: { readonly label: string; readonly link: Link }) {
  return (
    <p>
      {label} <a href={link.address}>{link.title}</a>.
    </p>
  );
}

function CloudLinks({ cloud }: Takeaways) {
  return (
    <Section heading={HEADINGS.cloud}>
      {cloud.map(({ provider, links }) => (
        <p key={provider} className={styles.links}>
          <strong>{provider}</strong>
          {links.map(({ title, address }) => (
            <a key={title} href={address}>
              {title}
            </a>
          ))}
        </p>
      ))}
    </Section>
  );
}

function Reason({ because }: Mistake['right']) {
  return because && <span className={styles.reason}>{` ${because}`}</span>;
}

function PersonalSections({ rules, mistakes, notes }: Takeaways) {
  return (
    <>
      {rules.length > 0 && (
        <Section heading={HEADINGS.rules}>
          {rules.map(({ title, code }) => (
            <div key={title} className={styles.item}>
              <h4>{title}</h4>
              <pre className={styles.note} translate="no">
                {code}
              </pre>
            </div>
          ))}
        </Section>
      )}
      {mistakes.length > 0 && (
        <Section heading={HEADINGS.mistakes}>
          {mistakes.map(({ question, wrong, right, author }) => (
            <div key={question} className={styles.item}>
              <p dir="auto" lang={author?.lang}>
                <strong>{question}</strong>
              </p>
              {wrong.map((answer) => (
                <p key={answer.text}>
                  <Label className={styles.wrong}>You</Label>{' '}
                  <span dir="auto" lang={author?.lang}>
                    {answer.text}
                    <Reason {...answer} />
                  </span>
                </p>
              ))}
              <p>
                <Label className={styles.right}>Answer</Label>{' '}
                <span dir="auto" lang={author?.lang}>
                  {right.text}
                  <Reason {...right} />
                </span>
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
