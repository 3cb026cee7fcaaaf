import { useState } from 'react';
import { linkToLesson, MAX_LESSON_TEXT_LENGTHS, toReadersLesson } from '#engine/simulation/scenarios/customLesson.ts';
import { getPermanentUrl } from '../../../state/absoluteUrl.ts';
import { useLiveSession } from '../../../state/liveSession.ts';
import { copyText } from '../../../ui/clipboard.ts';
import { Button, LinkIcon, QrIcon } from '../../../ui/index.ts';
import { LimitedInput } from '../../../ui/LimitedField.tsx';
import { LessonQrDialog } from '../../share/LessonQrDialog.tsx';
import { saveAuthorName } from '../authorName.ts';
import { replaceControlCharacters, sanitizeText } from '../sanitizeText.ts';
import { adaptCustomLesson } from './adaptCustomLesson.ts';
import styles from './CustomLesson.module.css';
import { downloadLesson } from './UnsavedLesson.tsx';
import { type CustomLessonEditor, DEFAULT_TITLE } from './useCustomLessonEditor.ts';
import { useRequiredText } from './useRequiredText.ts';

/** Controls for the whole lesson: title, author, sharing and deletion. */
export function AuthorTools({ editor }: { readonly editor: CustomLessonEditor }) {
  const live = useLiveSession();
  const [isCodeShown, setCodeShown] = useState(false);
  const { current, card, change, setStatus } = editor;
  const { lesson } = current!;
  const link = linkToLesson(toReadersLesson(lesson));
  const titleField = useRequiredText(lesson.title, DEFAULT_TITLE, (title) => change({ title }, card));
  const copy = async () =>
    setStatus(
      (await copyText(getPermanentUrl(link!, live)))
        ? 'Link copied.'
        : 'This browser can’t copy. Save the lesson as a file.',
    );
  return (
    <>
      <label className={styles.field}>
        The lesson’s title
        <LimitedInput maxLength={MAX_LESSON_TEXT_LENGTHS.title} dir="auto" lang={lesson.lang} {...titleField} />
      </label>
      <label className={styles.field}>
        Your name, as readers see it
        <LimitedInput
          maxLength={MAX_LESSON_TEXT_LENGTHS.by}
          dir="auto"
          value={lesson.by ?? ''}
          onChange={({ target: { value } }) => {
            saveAuthorName(replaceControlCharacters(value));
            change({ by: value === '' ? undefined : replaceControlCharacters(value) }, card);
          }}
        />
      </label>
      <label className={styles.field}>
        The lesson’s language, such as de or pt-BR
        <LimitedInput
          maxLength={MAX_LESSON_TEXT_LENGTHS.lang}
          value={lesson.lang ?? ''}
          onChange={({ target: { value } }) =>
            change({ lang: sanitizeText(value).replace(/^[a-z]+/i, (code) => code.toLowerCase()) || undefined }, card)
          }
        />
      </label>
      <div className={styles.buttons}>
        <Button size="small" icon={<LinkIcon />} disabled={link === undefined} onClick={copy}>
          Copy the lesson’s link
        </Button>
        <Button size="small" icon={<QrIcon />} disabled={link === undefined} onClick={() => setCodeShown(true)}>
          QR code
        </Button>
        <Button size="small" onClick={() => downloadLesson(lesson)}>
          Save as a file
        </Button>
        <Button size="small" onClick={editor.deleteLesson}>
          Delete this lesson
        </Button>
      </div>
      {isCodeShown && <LessonQrDialog lesson={adaptCustomLesson(current!)} onClose={() => setCodeShown(false)} />}
    </>
  );
}
