import { useState } from 'react';
import {
  createRunKey,
  deleteSavedRun,
  isDraft,
  MAX_DRAFTS,
  readSavedRuns,
  type SavedRun,
  saveCopy,
  saveDraft,
} from '../../state/drafts.ts';
import { useStored } from '../../state/storage.ts';
import { Button, IconButton, StatusLine, TrashIcon } from '../../ui/index.ts';
import { useUndo } from '../../ui/useUndo.tsx';
import styles from './ShareDialog.module.css';

const NOT_SAVED =
  'The copy was not saved, because this browser’s storage is full or switched off. Download the file instead.';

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
  // Compared as JSON, because each read builds a new list.
  const runs: readonly SavedRun[] = JSON.parse(useStored(() => JSON.stringify(readSavedRuns())));
  const [status, setStatus] = useState('');
  const save = () => {
    const isSaved = saveCopy({ key: createRunKey(), title, link, savedAtMs: Date.now() });
    setStatus(isSaved ? 'A copy is saved in this browser.' : NOT_SAVED);
  };
  const { offerUndo, notice } = useUndo();
  const remove = (run: SavedRun) => {
    deleteSavedRun(run.key);
    offerUndo(`“${run.title}” is deleted.`, () => {
      const isSaved = isDraft(run) ? saveDraft(run) : saveCopy(run);
      setStatus(isSaved ? '' : NOT_SAVED);
    });
  };
  return (
    <section className={styles.part}>
      <div className={styles.row}>
        <h3 className={styles.label}>Saved in this browser</h3>
        <Button onClick={save}>Save a copy</Button>
        <StatusLine>{status}</StatusLine>
      </div>
      {notice}
      {runs.length > 0 && (
        <ul className={styles.drafts}>
          {runs.map((run) => (
            <li key={run.key}>
              <a href={run.link} onClick={onOpen}>
                {run.title}
              </a>
              <span className={styles.savedAt}>
                {isDraft(run) && 'Draft, '}
                {new Date(run.savedAtMs).toLocaleString()}
              </span>
              <IconButton size="small" label={`Delete ${run.title}`} icon={<TrashIcon />} onClick={() => remove(run)} />
            </li>
          ))}
        </ul>
      )}
      <p className={styles.about}>
        The last {MAX_DRAFTS} runs that you changed are saved automatically, as drafts. Copies don’t count towards that
        limit. Safari deletes both after seven days of browsing without a visit to this site, so keep a link or a file.
      </p>
    </section>
  );
}
