import { useState } from 'react';
import {
  linkToLesson,
  MAX_LESSON_TEXT_LENGTHS,
  withoutPresenterNotes,
} from '../../../simulation/scenarios/customLesson.ts';
import { useLiveSession } from '../../../state/liveSession.ts';
import { saveFile } from '../../../state/saveFile.ts';
import { addressToKeep } from '../../../state/wholeAddress.ts';
import { Button, LinkIcon, QrIcon } from '../../../ui/index.ts';
import { RoomCode } from '../../share/RoomCode.tsx';
import { keepOwnName } from '../own.ts';
import { visible } from '../plain.ts';
import { asLesson } from './asLesson.ts';
import styles from './Own.module.css';
import type { OwnWork } from './useOwnLesson.ts';

/** Controls for the whole lesson: title, author, sharing and deletion. */
export function AuthorTools({ work }: { readonly work: OwnWork }) {
  const live = useLiveSession();
  const [isCodeShown, setCodeShown] = useState(false);
  const { here, card, change, say } = work;
  const { lesson } = here!;
  const link = linkToLesson(withoutPresenterNotes(lesson));
  const copy = () =>
    navigator.clipboard.writeText(addressToKeep(link!, live)).then(
      () => say('Link copied.'),
      () => say('This browser can’t copy. Save the lesson as a file.'),
    );
  return (
    <>
      <label className={styles.field}>
        The lesson’s title
        <input
          maxLength={MAX_LESSON_TEXT_LENGTHS.title}
          value={lesson.title}
          onChange={({ target: { value } }) => value !== '' && change({ title: visible(value) }, card)}
        />
      </label>
      <label className={styles.field}>
        Your name, as readers see it
        <input
          maxLength={MAX_LESSON_TEXT_LENGTHS.by}
          value={lesson.by ?? ''}
          onChange={({ target: { value } }) => {
            keepOwnName(visible(value));
            change({ by: value === '' ? undefined : visible(value) }, card);
          }}
        />
      </label>
      <div className={styles.buttons}>
        <Button size="small" kind="primary" icon={<LinkIcon />} disabled={link === undefined} onClick={copy}>
          Copy the lesson’s link
        </Button>
        <Button size="small" icon={<QrIcon />} disabled={link === undefined} onClick={() => setCodeShown(true)}>
          QR code
        </Button>
        <Button
          size="small"
          onClick={() => saveFile('lesson.json', `${JSON.stringify(lesson, null, 2)}\n`, 'application/json')}
        >
          Save as a file
        </Button>
        <Button size="small" kind="danger" onClick={work.forget}>
          Delete this lesson
        </Button>
      </div>
      {isCodeShown && <RoomCode lesson={asLesson(here!)} onClose={() => setCodeShown(false)} />}
    </>
  );
}
