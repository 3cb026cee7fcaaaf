import { Children, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { getPermanentUrl } from '../../../state/absoluteUrl.ts';
import { useLiveSession } from '../../../state/liveSession.ts';
import { CopyButton } from '../../../ui/CopyButton.tsx';
import { Button, DownloadIcon } from '../../../ui/index.ts';
import { Label } from '../../../ui/Label.tsx';
import { Fold } from '../../recipes/Fold.tsx';
import { RecipeCode, RecipeView } from '../../recipes/RecipeView.tsx';
import { StackSwitch } from '../../recipes/StackSwitch.tsx';
import { useTechStack } from '../../recipes/techStackStore.ts';
import { useIsPlainWall } from '../wallContext.ts';
import { collectTakeaways, type FixSection, type Mistake, type Takeaways, type TakeawaysSource } from './collect.ts';
import { getFixesHeading, HEADINGS, LAB_LABEL, LINK_LABEL, toMarkdown } from './markdown.ts';
import styles from './Takeaways.module.css';

/** The learner's program. It is passed in, so that a workshop without one loads none. */
type ProgramPart = {
  readonly view: ReactNode;
  readonly printout?: ReactNode;
  readonly markdown?: string;
  readonly isGrading?: boolean;
};

export type TakeawaysPageProps = TakeawaysSource & {
  readonly programPart?: ProgramPart;
  /** False on the wall, which must not show the trainer's own bets and notes. */
  readonly isPrivate: boolean;
  /** Saves the room's record. Only a wall has one. */
  readonly onKeep?: (() => void) | undefined;
};

/** The rest of a workshop's last page, below its checklist. */
export default function TakeawaysPage({ isPrivate, onKeep, programPart, ...source }: TakeawaysPageProps) {
  const stack = useTechStack();
  const siteUrl = getPermanentUrl('', useLiveSession());
  const isPlainWall = useIsPlainWall();
  const takeaways = collectTakeaways(source, isPrivate);
  const { title, checklist, lab, sections } = takeaways;
  const hasCode = sections.some(({ code }) => code !== undefined);
  const labLink = lab && <LinkLine label={LAB_LABEL} link={lab} />;
  const keepButton = onKeep && (
    <Button size={isPlainWall ? undefined : 'small'} icon={<DownloadIcon />} onClick={onKeep}>
      Keep this workshop
    </Button>
  );
  // The player fills one screen and scrolls inside, so the printer gets a plain copy instead.
  const printout = (
    <article className={styles.printout}>
      <h1>{title}</h1>
      <Section heading={HEADINGS.checklist}>
        {checklist.length > 0 && (
          <ul>
            {checklist.map((line) => (
              <li key={line}>{line}</li>
            ))}
          </ul>
        )}
      </Section>
      {lab && <LinkLine label={LAB_LABEL} link={lab} siteUrl={siteUrl} />}
      {programPart?.printout}
      <Section heading={getFixesHeading(stack)}>
        {sections.map((section) => (
          <Fixes key={section.title} section={section} siteUrl={siteUrl}>
            {section.code && stack && <RecipeCode source={section.code} stack={stack} checks="brief" />}
          </Fixes>
        ))}
      </Section>
      <PersonalSections {...takeaways} />
    </article>
  );
  // The checklist names the fixes already, and their costs would not fit the wall.
  if (isPlainWall)
    return (
      <>
        <div className={styles.pointers}>
          {sections.length > 0 && <p>You’ll find the fixes there too, with what each one costs.</p>}
          {programPart?.view}
          {labLink}
        </div>
        <div>{keepButton}</div>
        {createPortal(printout, document.body)}
      </>
    );
  return (
    <div className={styles.page}>
      {labLink}
      {programPart?.view}
      <div className={styles.tools}>
        {hasCode && <StackSwitch stack={stack} />}
        <div className={styles.buttons}>
          <Button size="small" icon={<DownloadIcon />} onClick={() => window.print()}>
            Save or print
          </Button>
          <CopyButton size="small" text={toMarkdown(takeaways, { stack, siteUrl, program: programPart?.markdown })}>
            Copy as Markdown
          </CopyButton>
          {keepButton}
        </div>
        {hasCode && stack === undefined && (
          <p className={styles.muted}>Choose a stack first, or your copy won’t include code for the fixes.</p>
        )}
        {programPart?.isGrading && (
          <p className={styles.muted}>
            Grading is still running, so a copy made now will only have the results so far.
          </p>
        )}
      </div>
      <Section heading={HEADINGS.fixes}>
        {sections.map((section) => (
          <Fixes key={section.title} section={section}>
            {section.code && (
              <Fold summary="The code for your stack">
                <RecipeView source={section.code} checks="brief" />
              </Fold>
            )}
          </Fixes>
        ))}
      </Section>
      <CloudLinks {...takeaways} />
      <PersonalSections {...takeaways} />
      {createPortal(printout, document.body)}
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

type FixesProps = {
  readonly section: FixSection;
  /** Set on paper, where a link needs its whole URL. */
  readonly siteUrl?: string;
  readonly children: ReactNode;
};

function Fixes({ section: { title, fixes, link }, siteUrl = '', children }: FixesProps) {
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
      {children}
      {link && <LinkLine label={LINK_LABEL} link={link} siteUrl={siteUrl} />}
    </div>
  );
}

type LinkLineProps = Pick<FixesProps, 'siteUrl'> & {
  readonly label: string;
  readonly link: NonNullable<FixSection['link']>;
};

function LinkLine({ label, link, siteUrl = '' }: LinkLineProps) {
  return (
    <p>
      {label} <a href={siteUrl + link.address}>{link.title}</a>
      {siteUrl ? `: ${siteUrl}${link.address}` : '.'}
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
          {mistakes.map(({ question, wrong, right }) => (
            <div key={question} className={styles.item}>
              <p>
                <strong>{question}</strong>
              </p>
              {wrong.map((answer) => (
                <p key={answer.text}>
                  <Label className={styles.wrong}>You</Label> {answer.text}
                  <Reason {...answer} />
                </p>
              ))}
              <p>
                <Label className={styles.right}>Answer</Label> {right.text}
                <Reason {...right} />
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
