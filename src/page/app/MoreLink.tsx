import type { ResumeScope } from '../state/navigation.ts';
import { ChevronRightIcon } from '../ui/index.ts';
import page from './pages/page.module.css';

type MoreLinkProps = {
  readonly href: string;
  readonly children: string;
  /** A longer name for screen readers, where a page repeats the text. */
  readonly label?: string;
  readonly resumes?: ResumeScope;
};

/** A link that stands alone, with a chevron. */
export function MoreLink({ href, children, label, resumes }: MoreLinkProps) {
  return (
    <a className={page.link} href={href} aria-label={label} data-resumes={resumes}>
      {children}
      <ChevronRightIcon size={16} />
    </a>
  );
}
