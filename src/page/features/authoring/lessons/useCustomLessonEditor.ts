import { useState } from 'react';
import { type CustomLesson, checkLesson, MAX_CARDS } from '#engine/simulation/scenarios/customLesson.ts';
import { toCurrentFormat, toOldestFormat } from '#engine/simulation/scenarios/migrations/lessonFormat.ts';
import { asSentence } from '#engine/simulation/scenarios/validation.ts';
import { getLessonState, setLessonState, useLessonPosition } from '../../../state/lessonPosition.ts';
import {
  createLessonKey,
  getLessonDraft,
  isFromLink,
  readLessons,
  type SavedLesson,
  saveLesson,
} from '../../../state/savedLessons.ts';
import { useStored } from '../../../state/storage.ts';
import { isTextUnsaved } from '../../../state/texts/savedText.ts';
import { useSessionStore } from '../../session/useSession.ts';
import { getAttribution } from '../authorName.ts';
import { openCard } from './customCards.ts';
import { useDeletedLessons } from './LessonVersions.tsx';

type Cards = CustomLesson['cards'];

/** State and actions for the custom lesson in the editor. */
export type CustomLessonEditor = {
  readonly lessons: readonly SavedLesson[];
  readonly current: SavedLesson | undefined;
  /** Its cards in the current format, which `change` and `changeCards` expect. */
  readonly cards: Cards;
  /** Index of the card whose step is open. */
  readonly card: number | undefined;
  /** Whether the user is the author. Imported lessons are read-only. */
  readonly isOwn: boolean;
  readonly status: string;
  readonly setStatus: (status: string) => void;
  /** Switches to another lesson, or to a new one if none has this key. */
  readonly select: (key: string) => void;
  readonly open: (card: number) => Promise<void>;
  /** For typing. */
  readonly change: (next: Partial<Omit<CustomLesson, 'format'>>, card: number | undefined) => void;
  /** Replaces the list of cards, with undo. Returns false if there would be too many. */
  readonly changeCards: (cards: Cards, card: number | undefined, statusMessage?: string) => boolean;
  readonly deleteLesson: () => void;
  /** Whether `undo` can take back the last change, which wasn't typing. */
  readonly canUndo: boolean;
  readonly undo: () => void;
  /** The lesson that was just deleted in this tab. */
  readonly deleted: SavedLesson | undefined;
  /** Opens a version or a deleted lesson as the current one. */
  readonly restore: (saved: SavedLesson) => void;
  /** Makes an editable copy of an imported lesson. */
  readonly copy: () => void;
};

export const DEFAULT_TITLE = 'My lesson';

const select = (key: string): void => setLessonState({ lesson: { key } });

export function useCustomLessonEditor(): CustomLessonEditor {
  const session = useSessionStore();
  const saved = useStored(readLessons);
  const [status, setStatus] = useState('');
  const position = useLessonPosition();
  // After a deletion, don't fall back to another lesson.
  const current =
    saved.find(({ key }) => key === position?.key) ??
    (position ? undefined : saved.find((lesson) => !isFromLink(lesson)));
  const lesson = current?.lesson;
  const editable = lesson && toCurrentFormat(lesson);
  // The lesson may have become shorter since this history entry was made.
  const card = position?.card !== undefined && lesson?.cards[position.card] ? position.card : undefined;

  const deletedLessons = useDeletedLessons();

  const save = (next: SavedLesson, cardIndex: number | undefined, kind?: 'edit') => {
    const checked = checkLesson(toOldestFormat(next.lesson));
    if (!checked.ok) return setStatus(asSentence(checked.problem.sentence));
    saveLesson({ key: next.key, lesson: checked.value }, kind);
    // Stay at the step within the selected card.
    const step = cardIndex !== undefined && cardIndex === card ? getLessonState().step : undefined;
    setLessonState({ lesson: { key: next.key, card: cardIndex }, step });
    setStatus('');
  };
  const withChanges = (changes: Partial<CustomLesson>): SavedLesson => ({
    key: current?.key ?? createLessonKey(),
    lesson: { ...(editable ?? { ...getAttribution(), title: DEFAULT_TITLE, cards: [] }), ...changes, format: 2 },
  });
  const deleteCurrent = () => {
    const draft = getLessonDraft(current!.key);
    draft.replace(undefined);
    // Don't switch to another lesson.
    select(current!.key);
    const scope = isTextUnsaved(draft.key) ? ' in this tab only, because the browser’s storage is full or blocked' : '';
    setStatus(`“${lesson!.title}” is deleted${scope}.`);
  };
  const changeCards: CustomLessonEditor['changeCards'] = (cards, cardIndex, statusMessage) => {
    if (cards.length > MAX_CARDS) {
      setStatus(`Nothing was added, because a lesson’s list has room for ${MAX_CARDS} entries.`);
      return false;
    }
    if (cards.length === 0) deleteCurrent();
    else {
      save(withChanges({ cards }), cardIndex);
      if (statusMessage) setStatus(statusMessage);
    }
    return true;
  };
  return {
    lessons: saved,
    current,
    cards: editable?.cards ?? [],
    card,
    isOwn: current === undefined || !isFromLink(current),
    status,
    setStatus,
    select,
    open: (cardIndex) =>
      openCard(lesson!, { key: current!.key, card: cardIndex }, session).then(
        (openError) => setStatus(openError ? `This step can’t be opened: ${asSentence(openError)}` : ''),
        (error: Error) => setStatus(error.message),
      ),
    change: (changes, cardIndex) => save(withChanges(changes), cardIndex, 'edit'),
    changeCards,
    deleteLesson: deleteCurrent,
    canUndo: current !== undefined && getLessonDraft(current.key).canUndo(),
    undo() {
      getLessonDraft(current!.key).undo();
      select(current!.key);
      setStatus('');
    },
    deleted: deletedLessons.find(({ key }) => getLessonDraft(key).canUndo()),
    restore: (restored) => save(restored, undefined),
    copy: () => save({ key: createLessonKey(), lesson: { ...lesson!, ...getAttribution() } }, card),
  };
}
