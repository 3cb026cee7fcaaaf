import { QUESTION_REVISIONS } from './migrations/questionRevisions.ts';

type QuestionKind = 'bet' | 'choice';

/** The preset's id, followed by the revision of its question unless that is the first: `naive`, `herd.2`. */
export function getQuestionId(kind: QuestionKind, preset: string): string {
  const revision = QUESTION_REVISIONS[kind].get(preset);
  return revision === undefined ? preset : `${preset}.${revision}`;
}

/** Where this device stores the user's answer. For a choice, `preset` is the right fix. */
export const getAnswerKey = (kind: QuestionKind, preset: string): string =>
  `lockstep.${kind}.${getQuestionId(kind, preset)}`;
