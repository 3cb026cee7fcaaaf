import { getPageAddress } from '#engine/failures/pageId.ts';
import type { WhyQuery } from '../../state/sidePanel/whyQuery.ts';
import { useTroubleshootPage } from '../session/analysis/useTroubleshootPage.ts';
import styles from './TroubleshootLink.module.css';

type TroubleshootLinkProps = {
  readonly query: WhyQuery;
  /** The standard fixes that the first offered switch stands for. */
  readonly fixIds: readonly string[];
  readonly opensNewTab: boolean;
};

/** The last line of *Why?* in a playground. It is absent unless exactly one named failure fits. */
export function TroubleshootLink({ query, fixIds, opensNewTab }: TroubleshootLinkProps) {
  const page = useTroubleshootPage(query.scenario, query.about, query.knownMicros, fixIds);
  if (page === undefined) return null;
  return (
    <p className={styles.line}>
      Troubleshoot it in your own system:{' '}
      <a href={getPageAddress(page.pageId)} {...(opensNewTab && { target: '_blank', rel: 'noopener' })}>
        {page.name}
      </a>
    </p>
  );
}
