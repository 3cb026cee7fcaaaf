import type { StoreApi } from 'zustand';
import type { Session } from '../../playback/session.ts';
import { inLesson } from '../../state/address.ts';
import { LOAD_FAILED_NOTICE } from '../../state/catalogues.ts';
import { isFromLink, readLessons } from '../../state/kept.ts';
import { getLessonPosition, isOwnLessonId, setLessonPosition, toOwnLessonId } from '../../state/lessonPosition.ts';
import { saveFile } from '../../state/saveFile.ts';
import type { LiveHost } from '../../state/wholeAddress.ts';
import { exercises } from '../../worlds/exercises.ts';
import { lessons } from '../../worlds/lessons.ts';
import { openCard } from '../authoring/lessons/cards.ts';
import type { LiveNotes } from '../presenter/notesContext.ts';
import { getCardPosition } from '../presenter/projectorStore.ts';
import type { Chronicle } from './chronicle.ts';
import { fileName, sentencesOf, writeKeepsake } from './keepsake.ts';
import type { PresenterState } from './presenterState.ts';
import { questionOf } from './questionOf.ts';
import { startVotes } from './startVotes.ts';

const titleOf = (id: string): string =>
  lessons.find((one) => one.id === id)?.title ??
  readLessons().find(({ key }) => toOwnLessonId(key) === id)?.lesson.title ??
  'Lockstep';

/** What the speaker notes show of a live session, and the commands that the presenter gives from there. */
export function createLiveNotes(
  store: StoreApi<PresenterState>,
  chronicle: Chronicle,
  sessionHere: () => Session | undefined,
  live: LiveHost,
): Omit<LiveNotes, 'publish'> {
  const questionHere = () => {
    const session = sessionHere();
    return session && questionOf(session.getState().opened);
  };

  function showSentence(text: string, isShown: boolean): void {
    const others = store.getState().shownSentences.filter((one) => one !== text);
    store.setState({ shownSentences: isShown ? [...others, text] : others });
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
      openCard(own.lesson, { key: own.key, card: 0 }).then(
        (notice) => notice && sessionHere()?.setState({ notice }),
        () => sessionHere()?.setState({ notice: LOAD_FAILED_NOTICE }),
      );
  }

  function keep(): void {
    const { sentences, board } = store.getState();
    const date = new Date();
    const text = writeKeepsake(
      {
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
      },
      live,
    );
    saveFile(fileName(date), text, 'text/html');
  }

  return {
    getState() {
      const {
        participantCount,
        bets,
        revealedQuestion,
        areActionsAllowed,
        sentences,
        shownSentences,
        board,
        joinUrls,
        notesKey,
      } = store.getState();
      return {
        here: participantCount,
        bets,
        isOpen: areActionsAllowed,
        sentences,
        board,
        areBetsShown: revealedQuestion !== undefined && revealedQuestion === questionHere(),
        shown: shownSentences,
        lessons: readLessons()
          .filter((one) => !isFromLink(one))
          .map(({ key, lesson }) => ({ id: toOwnLessonId(key), title: lesson.title })),
        address: `${joinUrls[0] ?? location.origin}/#notes=${notesKey}`,
      };
    },
    subscribe: store.subscribe,
    execute(command) {
      switch (command.do) {
        case 'showBets':
          return store.setState({ revealedQuestion: questionHere() });
        case 'letAct':
          return store.setState({ areActionsAllowed: command.isOpen });
        case 'showSentence':
          return showSentence(command.text, command.isShown);
        case 'watch':
          return watch(command.link);
        case 'goTo':
          return goTo(command.lesson);
        case 'keep':
          return keep();
        case 'vote':
          startVotes().catch(() => sessionHere()?.setState({ notice: LOAD_FAILED_NOTICE }));
          return;
      }
    },
  };
}
