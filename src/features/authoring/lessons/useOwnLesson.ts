import { useState } from 'react';
import { type CustomLesson, checkLesson } from '../../../simulation/scenarios/customLesson.ts';
import { asSentence } from '../../../simulation/scenarios/validation.ts';
import { forgetLesson, isFromLink, type KeptLesson, keepLesson, newKey, readLessons } from '../../../state/kept.ts';
import { setLessonPosition, useLessonPosition } from '../../../state/lessonPosition.ts';
import { useStored } from '../../../state/storage.ts';
import { signed } from '../own.ts';
import { openCard } from './cards.ts';

type Cards = CustomLesson['cards'];

/** The lesson that is read or written here, and what one can do with it. */
export type OwnWork = {
  readonly kept: readonly KeptLesson[];
  readonly here: KeptLesson | undefined;
  /** The card whose run stands on the stage. */
  readonly card: number | undefined;
  /** Whether it is the person's own. Somebody else's lesson stays as it came. */
  readonly isOwn: boolean;
  readonly said: string;
  readonly say: (said: string) => void;
  readonly open: (card: number) => Promise<void>;
  readonly change: (next: Partial<Omit<CustomLesson, 'format'>>, card: number | undefined) => void;
  /** Other cards in other places, which can be undone. `done` says what was done. */
  readonly changeCards: (cards: Cards, card: number | undefined, done?: string) => void;
  readonly forget: () => void;
  /** How it was before its cards were last changed: `undo` brings that back. Undefined where nothing was changed. */
  readonly before: KeptLesson | undefined;
  readonly undo: () => void;
  /** The lesson that was deleted last. */
  readonly deleted: KeptLesson | undefined;
  readonly bringBack: () => void;
  /** A copy of somebody else's lesson, to change. */
  readonly copy: () => void;
};

/* These outlive the column, which closes when somebody looks elsewhere. */

/** The lesson before its cards were last changed. */
let before: KeptLesson | undefined;
let deleted: KeptLesson | undefined;

export function useOwnLesson(): OwnWork {
  const kept = useStored(readLessons);
  const [said, say] = useState('');
  const place = useLessonPosition();
  // Where one was deleted, no other takes its place.
  const here = kept.find(({ key }) => key === place?.key) ?? (place ? undefined : kept[0]);
  const lesson = here?.lesson;
  const card = here?.key === place?.key ? place?.card : undefined;

  const keep = (next: KeptLesson, at: number | undefined) => {
    const checked = checkLesson(next.lesson);
    if (!checked.ok) return say(asSentence(checked.problem.sentence));
    const isKept = keepLesson({ key: next.key, lesson: checked.value });
    setLessonPosition({ key: next.key, card: at });
    say(isKept ? '' : 'This browser can’t save the lesson. Copy its link.');
  };
  const change: OwnWork['change'] = (next, at) => {
    // What was written since would be lost.
    before = undefined;
    keep(
      {
        key: here?.key ?? newKey(),
        lesson: { ...signed(), ...(lesson ?? { title: 'My lesson', cards: [] }), ...next, format: 1 },
      },
      at,
    );
  };
  const forget = () => {
    forgetLesson(here!.key);
    // The column stays, with the way back.
    setLessonPosition({ key: here!.key });
    deleted = here;
    say(`“${lesson!.title}” is deleted.`);
  };
  const changeCards: OwnWork['changeCards'] = (cards, at, done) => {
    if (cards.length === 0) return forget();
    change({ cards }, at);
    before = here;
    if (done) say(done);
  };
  return {
    kept,
    here,
    card,
    isOwn: here === undefined || !isFromLink(here),
    said,
    say,
    open: (at) =>
      openCard(lesson!, { key: here!.key, card: at }, card).then(
        (trouble) => say(trouble ? `This card can’t be opened: ${asSentence(trouble)}` : ''),
        (error: Error) => say(error.message),
      ),
    change,
    changeCards,
    forget,
    before: before?.key === place?.key ? before : undefined,
    undo: () => undo(keep),
    deleted,
    bringBack() {
      const back = deleted!;
      deleted = undefined;
      keep(back, undefined);
    },
    copy: () => keep({ key: newKey(), lesson: { ...lesson!, ...signed() } }, card),
  };
}

function undo(keep: (kept: KeptLesson, card: undefined) => void): void {
  const back = before!;
  before = undefined;
  keep(back, undefined);
}
