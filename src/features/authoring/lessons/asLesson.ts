import type { Card, Lesson, LessonContent, StageContent } from '../../../curriculum/lesson.ts';
import {
  type CustomCard,
  type CustomLesson,
  linkToLesson,
  withoutPresenterNotes,
} from '../../../simulation/scenarios/customLesson.ts';
import type { KeptLesson } from '../../../state/kept.ts';
import { toOwnLessonId } from '../../../state/lessonPosition.ts';
import { headOf, ownRun } from './cards.ts';
import { pieceOf } from './pieces.ts';

/** A card of one's own, as the workshops have theirs. */
export function cardsOf({ run, say, after, notes }: CustomCard, by?: string): readonly Card[] {
  return [
    { isTheirs: true, ...(say && { say }), ...(run && { runs: [ownRun(run, by)] }), ...(notes && { notes }) },
    ...(after === undefined ? [] : [{ isTheirs: true as const, waits: true as const, say: after }]),
  ];
}

/** The words of somebody's own lesson, with those that it takes from workshops, and from which of its cards each card comes. */
export type OwnWords = LessonContent & { readonly placeOf: ReadonlyMap<Card, number> };

async function wordsOfOwn({ cards, by }: CustomLesson): Promise<OwnWords> {
  const from = new Map<Card, LessonContent>();
  const placeOf = new Map<Card, number>();
  const all = await Promise.all(
    cards.map(async (card, place) => {
      const { title } = await headOf(card);
      const found = typeof card === 'string' ? await pieceOf(card) : undefined;
      const own = typeof card === 'string' ? { run: { preset: card.split('/')[1]! } } : card;
      const [first, ...more] = found?.piece.cards ?? cardsOf(own, by);
      // Words alone go on below the last heading.
      const isHead = found !== undefined || own.run !== undefined;
      const shown = [isHead ? { ...first, heading: title } : first!, ...more];
      for (const one of shown) {
        placeOf.set(one, place);
        if (found) from.set(one, found.words);
      }
      return shown;
    }),
  );
  const none: StageContent = { cards: [] };
  return {
    stages: {
      ...{ context: { cards: all.flat() }, observe: none, discuss: none },
      ...{ implement: none, test: none, reflect: none },
    },
    questions: [],
    from,
    placeOf,
  };
}

const known = new WeakMap<CustomLesson, Lesson>();

/** Somebody's own lesson as a workshop of one stage: the wall, the notes and the phones lead it like ours. */
export function asLesson({ key, lesson }: KeptLesson): Lesson {
  const here = known.get(lesson);
  if (here?.id === toOwnLessonId(key)) return here;
  const made: Lesson = {
    id: toOwnLessonId(key),
    world: '',
    number: 0,
    title: lesson.title,
    about: '',
    stages: [{ id: 'context', title: lesson.title, aim: '', minutes: 0, opens: '' }],
    loadWords: async () => ({ words: await wordsOfOwn(lesson) }),
    own: { by: lesson.by, link: linkToLesson(withoutPresenterNotes(lesson)), notesLink: linkToLesson(lesson) },
    loadRunSheet: async () => ({ runSheet: [], questions: [], happenings: [] }),
  };
  known.set(lesson, made);
  return made;
}
