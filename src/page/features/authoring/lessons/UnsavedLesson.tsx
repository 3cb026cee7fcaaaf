import type { CustomLesson } from '#engine/simulation/scenarios/customLesson.ts';
import {
  getLessonDraft,
  isFromLink,
  type SavedLesson,
  useAreOpenedLessonsUnsaved,
} from '../../../state/savedLessons.ts';
import { saveFile } from '../../../state/saveFile.ts';
import { UnsavedText } from '../../versions/UnsavedText.tsx';

export const downloadLesson = (lesson: CustomLesson): void =>
  saveFile('lesson.json', `${JSON.stringify(lesson, null, 2)}\n`, 'application/json');

/** Shows only while the browser refuses to store the lesson. */
export function UnsavedLesson({ saved }: { readonly saved: SavedLesson }) {
  const areOpenedUnsaved = useAreOpenedLessonsUnsaved();
  if (!isFromLink(saved))
    return (
      <UnsavedText textKey={getLessonDraft(saved.key).key} onDownload={() => downloadLesson(saved.lesson)}>
        this lesson
      </UnsavedText>
    );
  if (!areOpenedUnsaved) return null;
  return (
    <p role="alert">
      This browser’s storage is full or blocked, so it can’t save this lesson. After a reload, open the lesson’s link
      again.
    </p>
  );
}
