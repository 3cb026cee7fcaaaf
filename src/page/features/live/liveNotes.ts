import type { StoreApi } from 'zustand';
import { stageIds } from '#engine/curriculum/lesson.ts';
import type { Plan } from '#engine/curriculum/plan.ts';
import { findSubmittedProgram } from '#runs/live-protocol/submissions.ts';
import type { Session } from '#runs/playback/session.ts';
import { CAST_VOTE } from '#worlds/raft/model/protocol/rules.ts';
import type { LiveHost } from '../../state/absoluteUrl.ts';
import { LOAD_FAILED_NOTICE, loadCatalogue } from '../../state/catalogues.ts';
import {
  getLessonState,
  isCustomLessonId,
  markParticipantRun,
  setLessonState,
  toCustomLessonId,
} from '../../state/lessonPosition.ts';
import { createLink, toLessonLink } from '../../state/links.ts';
import { usePositionStore } from '../../state/positionStore.ts';
import { to } from '../../state/route.ts';
import { isFromLink, readLessons } from '../../state/savedLessons.ts';
import { openCard } from '../authoring/lessons/customCards.ts';
import type { LiveNotes } from '../presenter/notesContext.ts';
import type { ProgramInNotes } from '../presenter/notesProtocol.ts';
import { showProgram } from '../presenter/shownProgram.ts';
import { getAskedKey } from '../room/questionKey.ts';
import type { PresenterState } from './presenterState.ts';
import { savePresenterSummary } from './presenterSummary.ts';
import type { Recorder } from './recorder.ts';

/** What the speaker notes show of a live session, and the commands that the presenter gives from there. */
export function createLiveNotes(
  store: StoreApi<PresenterState>,
  recorder: Recorder,
  getSession: () => Session | undefined,
  live: LiveHost,
): LiveNotes {
  const getCurrentQuestion = () => {
    const session = getSession();
    return session && getAskedKey(session.getState().opened);
  };

  function showSentence(text: string, isShown: boolean): void {
    const others = store.getState().shownSentences.filter((sentence) => sentence !== text);
    store.setState({ shownSentences: isShown ? [...others, text] : others });
  }

  function openProgram(id: string, programId: string): void {
    const { code, passed = [], failure, link } = findSubmittedProgram(recorder.read().submissions[id], programId) ?? {};
    const author = store.getState().programBoard.find((entry) => entry.id === id)?.name;
    const session = getSession();
    if (code !== undefined && author !== undefined && session !== undefined)
      showProgram(session, { programId, author, code, passed, failure, link });
  }

  function findProgramInNotes(): ProgramInNotes | undefined {
    const { entryInNotes } = store.getState();
    if (entryInNotes === undefined) return undefined;
    const submitted = findSubmittedProgram(recorder.read().submissions[entryInNotes.id], entryInNotes.program);
    return submitted && { ...entryInNotes, code: submitted.code, failure: submitted.failure };
  }

  function openLesson(id: string, plan: Plan | undefined): void {
    const customLesson = readLessons().find(({ key }) => toCustomLessonId(key) === id);
    // Without a stage, a plan would continue where the trainer has rehearsed it.
    if (customLesson === undefined) location.hash = to.lesson(id, plan?.steps && stageIds[0], '', plan);
    else
      openCard(customLesson.lesson, { key: customLesson.key, card: 0 }).then(
        (notice) => notice && getSession()?.setState({ notice }),
        () => getSession()?.setState({ notice: LOAD_FAILED_NOTICE }),
      );
  }

  return {
    getState() {
      const {
        participantCount,
        bets,
        revealedQuestion,
        areBetsFinal,
        areActionsAllowed,
        actionObstacle,
        sentences,
        shownSentences,
        board,
        programBoard,
        joinUrls,
        notesKey,
      } = store.getState();
      return {
        here: participantCount,
        bets,
        isOpen: areActionsAllowed,
        actionObstacle,
        sentences,
        board,
        programBoard,
        programInNotes: findProgramInNotes(),
        areBetsShown: areBetsFinal || (revealedQuestion !== undefined && revealedQuestion === getCurrentQuestion()),
        shown: shownSentences,
        lessons: readLessons()
          .filter((saved) => !isFromLink(saved))
          .map(({ key, lesson }) => ({ id: toCustomLessonId(key), title: lesson.title })),
        address: `${joinUrls[0] ?? location.origin}/#notes=${notesKey}`,
      };
    },
    subscribe: store.subscribe,
    execute(command) {
      switch (command.do) {
        case 'showBets':
          return store.setState({ revealedQuestion: getCurrentQuestion() });
        case 'letAct':
          return store.setState({ areActionsAllowed: command.isOpen });
        case 'showSentence':
          return showSentence(command.text, command.isShown);
        case 'watch':
          return openParticipantRun(command.link);
        case 'showProgram':
          return openProgram(command.id, command.program);
        case 'readProgram':
          return store.setState({ entryInNotes: command.entry });
        case 'goTo':
          return openLesson(command.lesson, command.plan);
        case 'keep':
          return savePresenterSummary(recorder.read(), live);
        case 'vote':
          startVotes().catch(() => getSession()?.setState({ notice: LOAD_FAILED_NOTICE }));
          return;
      }
    },
  };
}

/** Opens a run without leaving the projected lesson, which keeps its step and its clock. */
function openBesideLesson(link: string): void {
  const { lesson = '', stage, step, plan } = usePositionStore.getState().shown ?? {};
  const custom = getLessonState().lesson;
  location.hash = toLessonLink(link, lesson === '' || isCustomLessonId(lesson) ? undefined : lesson, stage, step, plan);
  setLessonState({ lesson: custom, step: step ? { id: step } : undefined });
}

/** The link is validated when it opens. */
function openParticipantRun(link: string): void {
  if (!link.startsWith('#/play?')) return;
  openBesideLesson(link);
  markParticipantRun();
}

/** Opens the election in which participants vote as the servers, replacing the current run. */
async function startVotes(): Promise<void> {
  const library = await loadCatalogue('replicated-queue');
  const scenario = library.presets.find(({ preset }) => preset === 'two-elections')!;
  openBesideLesson(createLink({ ...scenario, rule: { name: CAST_VOTE.name, decisions: [] } })!);
}
