import { useState } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../ui/index.ts';
import { browserStorage } from './browserStorage.ts';
import type { PresenterClient } from './presenterClient.ts';
import { getPositionKey } from './presenterPosition.ts';
import { getLessonTitle, savePresenterSummary } from './presenterSummary.ts';
import styles from './Record.module.css';
import { getSecretKey, hasOwnUrl } from './savedKeys.ts';
import { getRecordKey, listRecords } from './workshopRecord.ts';

const formatTime = (atMs: number): string =>
  new Intl.DateTimeFormat('en', { dateStyle: 'medium', timeStyle: 'short' }).format(atMs);

/** For the join dialog: the record and its state, a fresh start, and the records of earlier sessions. */
export function RecordControls({ client }: { readonly client: PresenterClient }) {
  const isRecordSaved = useStore(client.store, (state) => state.isRecordSaved);
  const [step, setStep] = useState<'idle' | 'asking' | 'failed'>('idle');
  const startFresh = async () => {
    if (!(await client.startFresh())) setStep('failed');
  };
  return (
    <div className={styles.record}>
      {!isRecordSaved && (
        <p role="alert">
          This browser’s storage is full or switched off. Press “Keep this workshop” before you close this tab.
        </p>
      )}
      <div className={styles.row}>
        <Button
          size="small"
          title="Saves a page with all runs, bets, votes, sentences and programs, without names."
          onClick={() => client.notes.execute({ do: 'keep' })}
        >
          Keep this workshop
        </Button>
        {step === 'idle' && (
          <Button kind="plain" size="small" onClick={() => setStep('asking')}>
            Start a new workshop …
          </Button>
        )}
      </div>
      {step !== 'idle' && (
        <>
          <p role="status">
            {step === 'failed'
              ? 'The server doesn’t answer. Start the command again, then try once more.'
              : `A new workshop starts without runs, bets, sentences or the screen’s code. ${isRecordSaved ? 'You can still keep this one afterwards.' : 'Keep this one first.'}`}
          </p>
          <div className={styles.row}>
            <Button size="small" onClick={startFresh}>
              Start a new workshop
            </Button>
            <Button kind="plain" size="small" onClick={() => setStep('idle')}>
              Go on with this one
            </Button>
          </div>
        </>
      )}
      <EarlierWorkshops current={client.name} />
    </div>
  );
}

/** The other records in this browser, to save or delete. */
export function EarlierWorkshops({ current, isOpen }: { readonly current: string; readonly isOpen?: boolean }) {
  const list = () => listRecords().filter(({ workshop }) => workshop !== current);
  const [records, setRecords] = useState(list);
  const [toDelete, setToDelete] = useState<string>();
  const remove = (workshop: string) => {
    for (const getKey of [getRecordKey, getPositionKey, getSecretKey])
      browserStorage.write(getKey(workshop), undefined);
    setRecords(list());
  };
  if (records.length === 0) return null;
  return (
    <details className={styles.earlier} open={isOpen}>
      <summary>Earlier workshops</summary>
      <ul>
        {records.map(({ workshop, record }) => (
          <li key={workshop} className={styles.row}>
            <span>{`${getLessonTitle(record.lesson)}, ${formatTime(record.updatedAtMs)}`}</span>
            {hasOwnUrl(current) && <a href={`./${workshop}`}>Go on with it</a>}
            <Button size="small" onClick={() => savePresenterSummary(record, undefined)}>
              Keep it
            </Button>
            <Button
              kind="plain"
              size="small"
              onClick={() => (toDelete === workshop ? remove(workshop) : setToDelete(workshop))}
            >
              {toDelete === workshop ? 'Delete for good' : 'Delete'}
            </Button>
          </li>
        ))}
      </ul>
    </details>
  );
}
