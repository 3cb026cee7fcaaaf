import { useEffect } from 'react';
import { useStored } from '../../state/storage.ts';
import { isTextUnsaved, retrySavingText } from '../../state/texts/savedText.ts';
import { Button } from '../../ui/index.ts';
import styles from './Versions.module.css';

type Props = {
  readonly textKey: string;
  /** What the text is, as in “your code”. */
  readonly children: string;
  readonly onDownload: () => void;
};

/** Shows only while the browser refuses to store the text. */
export function UnsavedText({ textKey, ...notice }: Props) {
  const isUnsaved = useStored(() => isTextUnsaved(textKey));
  useEffect(() => retrySavingText(textKey), [textKey]);
  return isUnsaved && <UnsavedNotice {...notice} />;
}

export function UnsavedNotice({ children, onDownload }: Omit<Props, 'textKey'>) {
  return (
    <p role="alert" className={styles.unsaved}>
      {`This browser’s storage is full or blocked, so only this tab has ${children}.`}
      <Button size="small" onClick={onDownload}>
        Download
      </Button>
    </p>
  );
}
