import { useState } from 'react';
import { type CustomLesson, checkLesson } from '../../../simulation/scenarios/customLesson.ts';
import { asSentence } from '../../../simulation/scenarios/validation.ts';
import { setLessonPosition, useLessonPosition } from '../../../state/lessonPosition.ts';
import {
  createLessonKey,
  deleteLesson,
  isFromLink,
  readLessons,
  type SavedLesson,
  saveLesson,
} from '../../../state/savedLessons.ts';
import { useStored } from '../../../state/storage.ts';
import { getAttribution } from '../authorName.ts';
import { openCard } from './customCards.ts';

type Cards = CustomLesson['cards'];

/** State and actions for the custom lesson being read or edited. */
export type CustomLessonEditor = {
  readonly lessons: readonly SavedLesson[];
  readonly current: SavedLesson | undefined;
  /** Index of the card whose run is on the stage. */
  readonly card: number | undefined;
  /** Whether the user is the author. Imported lessons are read-only. */
  readonly isOwn: boolean;
  readonly status: string;
  readonly setStatus: (said: string) => void;
  readonly open: (card: number) => Promise<void>;
  readonly change: (next: Partial<Omit<CustomLesson, 'format'>>, card: number | undefined) => void;
  /** Replaces the list of cards, with undo. `done` is the status message. */
  readonly changeCards: (cards: Cards, card: number | undefined, done?: string) => void;
  readonly deleteLesson: () => void;
  /** The lesson before the last `changeCards`, which `undo` restores. Undefined if there is nothing to undo. */
  readonly before: SavedLesson | undefined;
  readonly undo: () => void;
  /** The most recently deleted lesson. */
  readonly deleted: SavedLesson | undefined;
  readonly restoreDeleted: () => void;
  /** Makes an editable copy of an imported lesson. */
  readonly copy: () => void;
};

/* Undo state is module-level so that it survives the sidebar unmounting. */

let before: SavedLesson | undefined;
let deleted: SavedLesson | undefined;

export function useCustomLessonEditor(): CustomLessonEditor {
  const kept = useStored(readLessons);
  const [said, say] = useState('');
  const position = useLessonPosition();
  // After a deletion, don't fall back to another lesson.
  const here = kept.find(({ key }) => key === position?.key) ?? (position ? undefined : kept[0]);
  const lesson = here?.lesson;
  const card = here?.key === position?.key ? position?.card : undefined;

  const save = (next: SavedLesson, at: number | undefined) => {
    const checked = checkLesson(next.lesson);
    if (!checked.ok) return say(asSentence(checked.problem.sentence));
    const isSaved = saveLesson({ key: next.key, lesson: checked.value });
    setLessonPosition({ key: next.key, card: at });
    say(isSaved ? '' : 'This browser can’t save the lesson. Copy its link.');
  };
  const change: CustomLessonEditor['change'] = (next, at) => {
    // Undoing now would discard this edit.
    before = undefined;
    save(
      {
        key: here?.key ?? createLessonKey(),
        lesson: { ...getAttribution(), ...(lesson ?? { title: 'My lesson', cards: [] }), ...next, format: 1 },
      },
      at,
    );
  };
  const forget = () => {
    deleteLesson(here!.key);
    // Keep the sidebar open, so that the deletion can be undone.
    setLessonPosition({ key: here!.key });
    deleted = here;
    say(`“${lesson!.title}” is deleted.`);
  };
  const changeCards: CustomLessonEditor['changeCards'] = (cards, at, done) => {
    if (cards.length === 0) return forget();
    change({ cards }, at);
    before = here;
    if (done) say(done);
  };
  return {
    lessons: kept,
    current: here,
    card,
    isOwn: here === undefined || !isFromLink(here),
    status: said,
    setStatus: say,
    open: (at) =>
      openCard(lesson!, { key: here!.key, card: at }, card).then(
        (openError) => say(openError ? `This card can’t be opened: ${asSentence(openError)}` : ''),
        (error: Error) => say(error.message),
      ),
    change,
    changeCards,
    deleteLesson: forget,
    before: before?.key === position?.key ? before : undefined,
    undo: () => undo(save),
    deleted,
    restoreDeleted() {
      const restored = deleted!;
      deleted = undefined;
      save(restored, undefined);
    },
    copy: () => save({ key: createLessonKey(), lesson: { ...lesson!, ...getAttribution() } }, card),
  };
}

function undo(save: (kept: SavedLesson, card: undefined) => void): void {
  const restored = before!;
  before = undefined;
  save(restored, undefined);
}
