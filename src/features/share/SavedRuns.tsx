import { useState } from 'react';
import { createDraftKey, deleteDraft, readDrafts, saveDraft } from '../../state/drafts.ts';
import { Button, IconButton, StatusLine, TrashIcon } from '../../ui/index.ts';
import styles from './ShareDialog.module.css';

/** Lists the runs saved in this browser: automatic drafts and explicit copies. */
export function SavedRuns({
  title,
  link,
  onOpen,
}: {
  readonly title: string;
  readonly link: string;
  readonly onOpen: () => void;
}) {
  const [drafts, setDrafts] = useState(readDrafts);
  const [status, setStatus] = useState('');
  const saveCopy = () => {
    const isSaved = saveDraft({ key: createDraftKey(), title, link, savedAtMs: Date.now() });
    setDrafts(readDrafts());
    setStatus(
      isSaved
        ? 'A copy is saved in this browser.'
        : 'This browser can’t save anything. Is this a private window? Download the file instead.',
    );
  };
  const remove = (key: string) => {
    deleteDraft(key);
    setDrafts(readDrafts());
  };
  return (
    <section className={styles.part}>
      <div className={styles.row}>
        <h3 className={styles.label}>Saved in this browser</h3>
        <Button onClick={saveCopy}>Save a copy</Button>
        <StatusLine>{status}</StatusLine>
      </div>
      {drafts.length > 0 && (
        <ul className={styles.drafts}>
          {drafts.map((draft) => (
            <li key={draft.key}>
              <a href={draft.link} onClick={onOpen}>
                {draft.title}
              </a>
              <span className={styles.savedAt}>{new Date(draft.savedAtMs).toLocaleString()}</span>
              <IconButton
                size="small"
                label={`Delete ${draft.title}`}
                icon={<TrashIcon />}
                onClick={() => remove(draft.key)}
              />
            </li>
          ))}
        </ul>
      )}
      <p className={styles.about}>
        The last 20 runs that you changed are saved here automatically. Your browser may delete them if you don’t visit
        for some days. To be safe, keep a link or a file.
      </p>
    </section>
  );
}
