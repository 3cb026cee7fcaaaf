import type { Submission } from '#runs/live-protocol/messages.ts';
import {
  collectPrograms,
  collectScores,
  collectSentences,
  countPassed,
  countTries,
} from '#runs/live-protocol/submissions.ts';
import { readShiftLink } from '#runs/on-call/shiftLink.ts';
import { exercises } from '#worlds/registry/exercises.ts';
import { lessons } from '#worlds/registry/lessons.ts';
import { programList } from '#worlds/registry/workshops/programList.prepared.ts';
import type { LiveHost } from '../../state/absoluteUrl.ts';
import { toCustomLessonId } from '../../state/lessonPosition.ts';
import { readLessons } from '../../state/savedLessons.ts';
import { saveFile } from '../../state/saveFile.ts';
import { formatLevels, formatScore, isPossibleScore } from '../presenter/scores.ts';
import {
  getSummaryFileName,
  groupAnswersByQuestion,
  renderSessionSummary,
  type SessionSummary,
} from '../room/sessionSummary.ts';
import { getShiftResults } from '../room/shiftResults.ts';
import { listCountedSubmissions } from './closedShifts.ts';
import { getRecordedPolls, getRecordedRuns, type WorkshopRecord } from './workshopRecord.ts';

export const getLessonTitle = (id: string): string =>
  lessons.find((lesson) => lesson.id === id)?.title ??
  readLessons().find(({ key }) => toCustomLessonId(key) === id)?.lesson.title ??
  'Lockstep';

function summarizePrograms(submissions: readonly Submission[]): SessionSummary['programs'] {
  return programList.flatMap((listing) => {
    const submitted = collectPrograms(submissions).filter(({ program }) => program === listing.id);
    if (submitted.length === 0) return [];
    const levels = listing.levels.map(
      ({ id, title }) => `${title}: passed by ${countPassed(submitted, listing.id, id)} of ${submissions.length}`,
    );
    const versions = submitted
      .toSorted((a, b) => b.passed.length - a.passed.length || (a.code ?? '').localeCompare(b.code ?? '', 'en'))
      .map(({ passed, code }) => ({
        caption: `${formatLevels(listing, passed)} passed. ${code === undefined ? 'The code was too long to send.' : 'This code ran last:'}`,
        code,
      }));
    return [{ title: listing.title, levels, versions }];
  });
}

function summarizeGames({ games }: WorkshopRecord, submissions: readonly Submission[]): SessionSummary['games'] {
  return games.flatMap(({ title, policies, rounds }) => {
    const played = rounds
      .map(({ key, label }) => ({ label, scores: collectScores(submissions, key) }))
      .filter(({ scores }) => scores.length > 0);
    return played.length === 0 ? [] : [{ title, policies, rounds: played }];
  });
}

function summarizeShifts(submissions: readonly Submission[]): SessionSummary['shifts'] {
  return [...new Set(submissions.flatMap(({ shifts = {} }) => Object.keys(shifts)))]
    .map((shift) => readShiftLink(new URLSearchParams({ shift })))
    .flatMap((linked) => (linked?.ok ? getShiftResults(linked.value.deals, submissions) : []))
    .filter(({ incidents }) => incidents.some(({ playerCount }) => playerCount > 0));
}

function summarizeTries({ settings }: WorkshopRecord, submissions: readonly Submission[]): SessionSummary['tries'] {
  return settings.flatMap(({ key, goal, label, values }) => {
    const tried = values
      .map(({ value, text }) => ({ text, count: countTries(submissions, key, value) }))
      .filter(({ count }) => count > 0);
    return tried.length === 0 ? [] : [{ goal, label, values: tried }];
  });
}

/** Sentences, programs and rules are sorted, so that their order tells nothing about who wrote them, or when. */
export function summarizeRecord(record: WorkshopRecord): SessionSummary {
  const submissions = listCountedSubmissions(record);
  return {
    title: getLessonTitle(record.lesson),
    date: new Date(record.updatedAtMs || Date.now()),
    runs: getRecordedRuns(record),
    formatBets: (bets) => `${bets} bet on it.`,
    polls: getRecordedPolls(record),
    formatPeople: String,
    games: summarizeGames(record, submissions),
    shifts: summarizeShifts(submissions),
    tries: summarizeTries(record, submissions),
    sentences: groupAnswersByQuestion(collectSentences(submissions)).map(({ question, texts }) => ({
      question,
      texts: texts.toSorted(),
    })),
    programs: summarizePrograms(submissions),
    rules: submissions
      .flatMap(({ results }) => results)
      .filter(isPossibleScore)

      .map((result) => ({
        question: exercises.find(({ id }) => id === result.exercise)?.question ?? '',
        words: `${formatScore(result)}.`,
        link: result.link,
      }))
      .sort((a, b) => JSON.stringify(a).localeCompare(JSON.stringify(b), 'en')),
  };
}

/** Downloads a record as a page. */
export function savePresenterSummary(record: WorkshopRecord, live: LiveHost): void {
  const summary = summarizeRecord(record);
  saveFile(getSummaryFileName(summary.date), renderSessionSummary(summary, live), 'text/html');
}
