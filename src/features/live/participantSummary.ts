import { findSubmittedProgram } from '../../live-protocol/submissions.ts';
import { readFileReport } from '../../state/fileReports.ts';
import { readDraft, readPassedLevels } from '../../state/programProgress.ts';
import { saveFile } from '../../state/saveFile.ts';
import { exercises } from '../../worlds/registry/exercises.ts';
import { programList } from '../../worlds/registry/workshops/programList.prepared.ts';
import { textFields } from '../../worlds/registry/workshops/textFields.prepared.ts';
import { readSavedRule } from '../exercises/savedRule.ts';
import { readGuess } from '../lessons/parts/Guess.tsx';
import {
  getSummaryFileName,
  groupAnswersByQuestion,
  renderSessionSummary,
  type SessionSummary,
} from '../room/sessionSummary.ts';
import type { ParticipantClient } from './participantClient.ts';

const listOwnPrograms = ({ store }: ParticipantClient): SessionSummary['programs'] =>
  programList.flatMap(({ id, title, levels }) => {
    // A browser whose storage is blocked has no draft.
    const code = readDraft(id) ?? findSubmittedProgram(store.getState(), id)?.code;
    const file = readFileReport(id);
    if (code === undefined && file === undefined) return [];
    const versions = code === undefined || code === file?.code ? [] : [{ caption: 'Your latest code:', code }];
    if (file?.code !== undefined) versions.push({ caption: `${file.name}:`, code: file.code });
    const passed = readPassedLevels(id);
    const lines = levels.map((level) => `${level.title}: ${passed.includes(level.id) ? 'passed' : 'not passed yet'}`);
    return [{ title, levels: lines, versions }];
  });

/** Downloads a summary of the runs, bets, answers, programs and rules of this participant. */
export function saveParticipantSummary(client: ParticipantClient): void {
  const { sessionLog } = client;
  const date = new Date();
  const sentences = Object.keys(textFields).map((field) => [field, [readGuess(field) ?? []].flat()] as const);
  const text = renderSessionSummary(
    {
      title: 'Your Lockstep workshop',
      date,
      runs: sessionLog.runs(),
      formatBets: () => 'You bet on it.',
      polls: sessionLog.polls(),
      formatPeople: () => 'You',
      sentences: groupAnswersByQuestion(Object.fromEntries(sentences)),
      programs: listOwnPrograms(client),
      rules: exercises.flatMap((exercise) => {
        const { code, hasPassed } = readSavedRule(exercise);
        const words = hasPassed ? 'Every guarantee held.' : '';
        return code === undefined ? [] : [{ question: exercise.question, words, code }];
      }),
    },
    client,
  );
  saveFile(getSummaryFileName(date), text, 'text/html');
}
