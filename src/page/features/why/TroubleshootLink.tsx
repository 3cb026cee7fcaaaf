import { getPageAddress } from '#engine/failures/pageId.ts';
import type { NamedFailure } from '#engine/narration/fix.ts';
import styles from './TroubleshootLink.module.css';

type TroubleshootLinkProps = { readonly failure: NamedFailure | undefined; readonly opensNewTab: boolean };

/** The last line of *Why?* in a playground. It is absent unless the story names a failure that has a page. */
export function TroubleshootLink({ failure, opensNewTab }: TroubleshootLinkProps) {
  if (failure?.pageId === undefined) return null;
  return (
    <p className={styles.line}>
      Troubleshoot it in your own system:{' '}
      <a href={getPageAddress(failure.pageId)} {...(opensNewTab && { target: '_blank', rel: 'noopener' })}>
        {failure.name}
      </a>
    </p>
  );
}
