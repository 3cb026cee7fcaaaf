import { getPageAddress } from '#engine/failures/pageId.ts';
import { type Diagnosis, formatFailureName } from '#engine/narration/fix.ts';
import styles from './Diagnosis.module.css';

export type FailureNameProps = {
  readonly diagnosis: Diagnosis;
  readonly hidesLink?: boolean;
  readonly opensNewTab?: boolean;
};

/** A failure's name, which links to its page if it has one. */
export function FailureName({ diagnosis, hidesLink = false, opensNewTab = false }: FailureNameProps) {
  const { failure } = diagnosis;
  if (failure === undefined) return null;
  const name = formatFailureName(diagnosis);
  if (hidesLink || failure.pageId === undefined) return <h3 className={styles.name}>{name}</h3>;
  return (
    <h3 className={styles.name}>
      <a
        href={getPageAddress(failure.pageId)}
        title="How to confirm it and fix it in your own system"
        {...(opensNewTab && { target: '_blank', rel: 'noopener' })}
      >
        {name}
      </a>
    </h3>
  );
}
