import { useIsUnsaved } from '../../../state/storage.ts';
import styles from './parts.module.css';

/** Warns if the value under a storage key could not be saved. */
export function UnsavedWarning({ storageKey, children }: { readonly storageKey: string; readonly children: string }) {
  const isUnsaved = useIsUnsaved(storageKey);
  return (
    <p role="status" className={styles.unsavedWarning}>
      {isUnsaved &&
        `${children} could not be saved in this browser, because its storage is full or switched off. Copy it before you close or reload this page.`}
    </p>
  );
}
