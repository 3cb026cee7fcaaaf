import { useIsUnsaved } from '../../../state/storage.ts';
import styles from './parts.module.css';

/** Says so where the browser could not keep what somebody wrote. */
export function NotKept({ storedAs, children }: { readonly storedAs: string; readonly children: string }) {
  const isUnkept = useIsUnsaved(storedAs);
  return (
    <p role="status" className={styles.unkept}>
      {isUnkept &&
        `${children} could not be saved in this browser, because its storage is full or switched off. Copy it before you close or reload this page.`}
    </p>
  );
}
