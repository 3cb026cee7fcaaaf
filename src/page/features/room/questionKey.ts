import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getQuestionPreset, hasBet, hashQuestion } from '../../state/bets.ts';
import { getLoadedPreset } from '../../state/catalogues.ts';
import { FORMER_QUESTIONS } from '../../state/migrations/formerQuestions.ts';
import { usePollStore } from '../../state/pollStore.ts';
import { isProgramShown } from '../lessons/panelStore.ts';

/** A key for the run's question, so that a bet counts only for the question being presented. Empty if there is none. */
export function getQuestionKey(opened: Scenario): string {
  if (!hasBet(opened)) return '';
  const preset = getQuestionPreset(opened)?.preset ?? '';
  const question = FORMER_QUESTIONS[preset] ?? opened.question;
  // An author may keep the library's question, and change its answers.
  const hasOwnAnswers = preset === '' && getLoadedPreset(opened.preset)?.question === opened.question;
  return `${hasOwnAnswers ? hashQuestion(opened) : (opened.preset ?? '')} ${question}`.slice(0, 500);
}

/** The key of what this page asks the room. A goal or a choice replaces the question of the run beside it. */
export const getAskedKey = (opened: Scenario): string =>
  isProgramShown() ? '' : (usePollStore.getState().poll?.key ?? getQuestionKey(opened));
