import type { ReactNode } from 'react';
import { keepUnitsAttached } from '#common/format/units.ts';
import { CheckIcon, CrossIcon } from '../../../ui/index.ts';
import { renderInlineCode } from '../../../ui/inlineCode.tsx';
import styles from './Report.module.css';
import { HEADINGS, type ProgramReport, type ReportItem, STATUS_TEXTS } from './report.ts';

type ReportViewProps = {
  readonly report: ProgramReport;
  /** The code. */
  readonly children: ReactNode;
};

const ICONS: { readonly [status in keyof typeof STATUS_TEXTS]?: ReactNode } = {
  passed: <CheckIcon size={12} />,
  failed: <CrossIcon size={12} />,
  grading: '…',
};

const renderSentence = (sentence: string) => renderInlineCode(keepUnitsAttached(sentence));

export function ReportView({ report, children }: ReportViewProps) {
  const { title, summary, code, levels, failures, offered, limitations } = report;
  const renderItem = (item: ReportItem) => (
    <li key={item.title}>
      <a href={item.address}>{item.title}</a>: {renderSentence(item.sentence)}
    </li>
  );
  return (
    <section className={styles.report} aria-label={title}>
      <header>
        <h3>{title}</h3>
        <p role="status">{renderSentence(summary)}</p>
        <div className={styles.levels}>
          {levels.map(({ title, address, status }, index) => (
            <a key={title} href={address} aria-label={`${title}: ${STATUS_TEXTS[status]}`}>
              <i data-status={status}>{ICONS[status] ?? index + 1}</i>
              {title}
            </a>
          ))}
        </div>
      </header>
      {code !== undefined && <div className={styles.code}>{children}</div>}
      <div className={styles.findings}>
        <List heading={HEADINGS.failures}>{failures.map(renderItem)}</List>
        <List heading={HEADINGS.offered}>{offered.map(renderItem)}</List>
        <List heading={HEADINGS.limitations}>
          {limitations.map((sentence) => (
            <li key={sentence} className={styles.muted}>
              {renderSentence(sentence)}
            </li>
          ))}
        </List>
      </div>
    </section>
  );
}

function List({ heading, children }: { readonly heading: string; readonly children: readonly ReactNode[] }) {
  if (children.length === 0) return null;
  return (
    <>
      <h4>{heading}</h4>
      <ul aria-label={heading}>{children}</ul>
    </>
  );
}
