import type { Session } from '../../playback/session.ts';
import { exercises } from '../../worlds/exercises.ts';
import { lessons } from '../../worlds/lessons.ts';
import { inLesson } from '../address.ts';
import type { Gathered } from '../gathered.ts';
import { isFromLink, readLessons } from '../lesson/own/kept.ts';
import { getLessonPosition, isOwnLessonId, setLessonPosition, toOwnLessonId } from '../lesson/own/lessonPosition.ts';
import { getCardPosition } from '../lesson/projected/projectorStore.ts';
import { sayNotLoaded } from '../notLoaded.ts';
import { saveFile } from '../share/saveFile.ts';
import type { Chronicle } from './chronicle.ts';
import { fileName, sentencesOf, writeKeepsake } from './keepsake.ts';
import type { Wall } from './leadPhones.ts';
import { questionOf } from './questionOf.ts';
import { startVotes } from './startVotes.ts';
import type { Told } from './told.ts';

const titleOf = (id: string): string =>
  lessons.find((one) => one.id === id)?.title ??
  readLessons().find(({ key }) => toOwnLessonId(key) === id)?.lesson.title ??
  'Lockstep';

/** What the notes on the wall's computer and on the trainer's phone say of the room, and what the trainer decides there. */
export function roomNotesOf(
  wall: Told<Wall>,
  chronicle: Chronicle,
  sessionHere: () => Session | undefined,
): Omit<NonNullable<Gathered['notes']>, 'tell'> {
  const questionHere = () => {
    const session = sessionHere();
    return session && questionOf(session.getState().opened);
  };

  function showSentence(text: string, isShown: boolean): void {
    const others = wall.get().shownSentences.filter((one) => one !== text);
    wall.set({ shownSentences: isShown ? [...others, text] : others });
  }

  /** Somebody's run beside the lesson. What is in the link is checked as it opens. */
  function watch(link: string): void {
    const { lesson, stage } = getCardPosition();
    if (!link.startsWith('#/play?')) return;
    const place = getLessonPosition();
    location.hash = inLesson(link, isOwnLessonId(lesson) ? undefined : lesson || undefined, stage);
    if (place) setLessonPosition(place);
  }

  function goTo(id: string): void {
    const own = readLessons().find(({ key }) => toOwnLessonId(key) === id);
    if (own === undefined) location.hash = `#/learn/${id}`;
    else
      import('../lesson/own/cards.ts').then(
        async ({ openCard }) => {
          const notice = await openCard(own.lesson, { key: own.key, card: 0 });
          if (notice) sessionHere()?.setState({ notice });
        },
        () => sayNotLoaded(sessionHere()),
      );
  }

  function keep(): void {
    const { sentences, board } = wall.get();
    const date = new Date();
    const text = writeKeepsake({
      title: titleOf(getCardPosition().lesson),
      date,
      runs: chronicle.runs(),
      betWords: (bets) => `${bets} bet on it.`,
      sentences: sentencesOf(sentences),
      // Whose they are is nobody's business tomorrow.
      rules: board.map(({ exercise, kept, checks, held, runs, link }) => ({
        question: exercises.find(({ id }) => id === exercise)?.question ?? '',
        words: `${kept} of ${checks} checks${runs === undefined ? '' : `, ${held} of ${runs} runs`}.`,
        link,
      })),
    });
    saveFile(fileName(date), text, 'text/html');
  }

  return {
    get() {
      const { here, bets, shown, isOpen, sentences, shownSentences, board, addresses, notesKey } = wall.get();
      return {
        ...{ here, bets, isOpen, sentences, board },
        areBetsShown: shown !== undefined && shown === questionHere(),
        shown: shownSentences,
        lessons: readLessons()
          .filter((one) => !isFromLink(one))
          .map(({ key, lesson }) => ({ id: toOwnLessonId(key), title: lesson.title })),
        address: `${addresses[0] ?? location.origin}/#notes=${notesKey}`,
      };
    },
    subscribe: wall.subscribe,
    wish(wish) {
      switch (wish.do) {
        case 'showBets':
          return wall.set({ shown: questionHere() });
        case 'letAct':
          return wall.set({ isOpen: wish.isOpen });
        case 'showSentence':
          return showSentence(wish.text, wish.isShown);
        case 'watch':
          return watch(wish.link);
        case 'goTo':
          return goTo(wish.lesson);
        case 'keep':
          return keep();
        case 'vote':
          startVotes().catch(() => sayNotLoaded(sessionHere()));
          return;
      }
    },
  };
}
