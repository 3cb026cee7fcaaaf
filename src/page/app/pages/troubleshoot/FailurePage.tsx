import type { ReactNode } from 'react';
import type { ErrorText, PageId } from '#engine/failures/failureTexts.ts';
import { GROUP_TITLES } from '#engine/failures/groups.ts';
import { getPageAddress } from '#engine/failures/pageId.ts';
import { to } from '../../../state/route.ts';
import { ChevronRightIcon, cx } from '../../../ui/index.ts';
import { renderInlineCode } from '../../../ui/inlineCode.tsx';
import { usePageTitle } from '../../../ui/usePageTitle.ts';
import { failurePages, type Page } from '../../failurePages.prepared.ts';
import page from '../page.module.css';
import styles from './FailurePage.module.css';
import { FailureSide } from './FailureSide.tsx';
import { FixList } from './FixList.tsx';
import { ProductNotes } from './ProductNotes.tsx';
import { SourceLinks } from './SourceLinks.tsx';

const SHOWN_SYMPTOMS = 3;

/** One failure: what happens, how to confirm it, what else it may be, and its fixes. */
export function FailurePage({ failure }: { readonly failure: Page }) {
  const { title, group, cause, symptoms, confirm, confusedWith, fixes, productNotes, errorTexts } = failure;
  usePageTitle(title);
  return (
    <article className={cx(page.page, page.split, styles.article)}>
      <div className={styles.sections}>
        <header>
          <p className={styles.path}>
            <a className={page.plainLink} href={to.failures()}>
              Troubleshoot
            </a>
            <ChevronRightIcon size={14} />
            <a className={page.plainLink} href={to.failureGroup(group)}>
              {GROUP_TITLES[group]}
            </a>
          </p>
          <h1 className={page.title}>{title}</h1>
          <section className={styles.cause} aria-label="What happens">
            <p>{renderInlineCode(cause)}</p>
          </section>
          <section className={styles.symptoms} aria-label="Symptoms">
            <h2 className={page.label}>Symptoms</h2>
            <ul>
              {symptoms.slice(0, SHOWN_SYMPTOMS).map((symptom) => (
                <li key={symptom}>{symptom}</li>
              ))}
            </ul>
          </section>
        </header>
        <Section title="How to confirm it">
          <ol className={styles.checks}>
            {confirm.map((check) => (
              <li key={check}>
                <p>{renderInlineCode(check)}</p>
              </li>
            ))}
          </ol>
          {failure.confirmSources.length > 0 && <SourceLinks urls={failure.confirmSources} />}
        </Section>
        <Section title="It may be something else">
          <Neighbours ids={confusedWith} />
        </Section>
        <Section title="Fixes">
          <FixList fixes={fixes} />
        </Section>
        {productNotes.length > 0 && (
          <Section title="For your product">
            <ProductNotes notes={productNotes} />
          </Section>
        )}
        {errorTexts.length > 0 && (
          <Section title="Error texts">
            <ul className={styles.errors}>
              {errorTexts.map((error) => (
                <ErrorRow key={error.text} {...error} />
              ))}
            </ul>
          </Section>
        )}
      </div>
      <FailureSide failure={failure} />
    </article>
  );
}

function Section({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <section aria-label={title}>
      <h2 className={page.heading}>{title}</h2>
      {children}
    </section>
  );
}

/** The pages that look alike, each with the sign that tells it apart. */
function Neighbours({ ids }: { readonly ids: readonly PageId[] }) {
  const neighbours = ids.map((id) => failurePages.find((other) => other.id === id)!);
  return (
    <table className={cx(page.table, styles.neighbours)}>
      <thead>
        <tr>
          <th scope="col">If you see this</th>
          <th scope="col">Read this instead</th>
        </tr>
      </thead>
      <tbody>
        {neighbours.map(({ id, title, confirm: [sign] }) => (
          <tr key={id}>
            <td>{renderInlineCode(sign)}</td>
            <td>
              <a className={page.link} href={getPageAddress(id)}>
                {title}
              </a>
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function ErrorRow({ text, product, source, certainBecause }: ErrorText) {
  const isLink = source.startsWith('https:');
  return (
    <li>
      <div>
        <code translate="no">{text}</code>
        <p className={page.muted}>
          {product} · {certainBecause ?? 'Other causes give this text too.'}
        </p>
        {!isLink && <p className={page.muted}>Source: {renderInlineCode(source)}</p>}
      </div>
      {isLink && (
        <a className={cx(page.link, styles.source)} href={source} rel="noreferrer" aria-label={`Source of “${text}”`}>
          Source
        </a>
      )}
    </li>
  );
}
