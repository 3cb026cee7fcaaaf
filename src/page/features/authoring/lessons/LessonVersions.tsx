import { useState } from 'react';
import type { CustomLesson } from '#engine/simulation/scenarios/customLesson.ts';
import { unescapeMarkup } from '#engine/simulation/scenarios/lessonText.ts';
import { toCurrentFormat } from '#engine/simulation/scenarios/migrations/lessonFormat.ts';
import {
  type DeletedLesson,
  getLessonDraft,
  parseLesson,
  readDeletedLessons,
  type SavedLesson,
  saveLesson,
} from '../../../state/savedLessons.ts';
import { useStored } from '../../../state/storage.ts';
import { deleteVersions } from '../../../state/texts/draft.ts';
import { Button, Dialog } from '../../../ui/index.ts';
import { useUndo } from '../../../ui/useUndo.tsx';
import { VersionItem, VersionList, Versions, withTime } from '../../versions/Versions.tsx';

function describeCard(card: CustomLesson['cards'][number], index: number): string {
  const number = `${index + 1}.`;
  if (typeof card === 'string') return `${number} From a workshop: ${card}`;
  const texts = [card.run && '(a run)', card.say, card.after, card.notes && `Notes: ${card.notes}`];
  return `${number} ${texts.filter(Boolean).join('\n')}`;
}

/** All of the author's words. */
const toPreview = (lesson: CustomLesson): string =>
  [lesson.title, ...toCurrentFormat(lesson).cards.map(describeCard).map(unescapeMarkup)].join('\n\n');

type RestoreProps = { readonly onRestore?: (saved: SavedLesson) => void };

export function LessonVersions({ lessonKey, onRestore }: Required<RestoreProps> & { readonly lessonKey: string }) {
  function restore(code: string): void {
    const lesson = parseLesson(code);
    if (lesson) onRestore({ key: lessonKey, lesson });
  }
  function preview(code: string): string {
    const lesson = parseLesson(code);
    return lesson ? toPreview(lesson) : code;
  }
  return (
    <Versions draft={getLessonDraft(lessonKey)} size="small" toPreview={preview} onRestore={restore}>
      When you restore a version, your current lesson is saved here too.
    </Versions>
  );
}

/** Compared as JSON, because each read builds a new list. */
export const useDeletedLessons = (): readonly DeletedLesson[] =>
  JSON.parse(useStored(() => JSON.stringify(readDeletedLessons())));

/** A button that brings back a deleted lesson. It shows only if there is one. */
export function DeletedLessons({ onRestore = saveLesson }: RestoreProps) {
  const deleted = useDeletedLessons();
  const [isOpen, setOpen] = useState(false);
  const { offerUndo, notice } = useUndo();
  if (deleted.length === 0 && !isOpen) return null;
  function restore({ key, lesson }: DeletedLesson): void {
    setOpen(false);
    onRestore({ key, lesson });
  }
  function deleteForGood({ key, lesson }: DeletedLesson): void {
    offerUndo(
      `“${lesson.title}” and its versions are deleted for good.`,
      deleteVersions(getLessonDraft(key).key, () => true),
    );
  }
  return (
    <>
      <Button kind="plain" size="small" aria-haspopup="dialog" onClick={() => setOpen(true)}>
        Deleted lessons
      </Button>
      {isOpen && (
        <Dialog title="Deleted lessons" onClose={() => setOpen(false)}>
          <p>A deleted lesson stays here with its versions, until you delete it from this list too.</p>
          {notice}
          <VersionList>
            {deleted.map((saved) => (
              <VersionItem
                key={saved.key}
                label={withTime('Deleted', saved.deletedAtMs)}
                preview={toPreview(saved.lesson)}
                onRestore={() => restore(saved)}
                onDelete={() => deleteForGood(saved)}
              />
            ))}
          </VersionList>
        </Dialog>
      )}
    </>
  );
}
