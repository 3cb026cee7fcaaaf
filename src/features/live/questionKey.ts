import type { Scenario } from '../../simulation/scenarios/types.ts';
import { getQuestionPreset, hasBet } from '../../state/bets.ts';
import { usePollStore } from '../../state/pollStore.ts';
import { isProgramShown } from '../lessons/panelStore.ts';

/** By preset: the released words of a question that has since been reworded. Saved rooms hold its bets under them. */
const RELEASED_QUESTIONS = new Map<string | undefined, string>([
  ['lock-delay', 'The leader has crashed, and its session is over. Why does nobody get the lock yet?'],
  ['two-leaders', 'Two coordinators wear the leader’s crown. Which of them leads?'],
]);

/** A key for the run's question, so that a bet counts only for the question being presented. Empty if there is none. */
export function getQuestionKey(opened: Scenario): string {
  if (!hasBet(opened)) return '';
  const question = RELEASED_QUESTIONS.get(getQuestionPreset(opened)?.preset) ?? opened.question;
  return `${opened.preset ?? ''} ${question}`.slice(0, 500);
}

/** The key of what this page asks the room. A goal or a choice replaces the question of the run beside it. */
export const getAskedKey = (opened: Scenario): string =>
  isProgramShown() ? '' : (usePollStore.getState().poll?.key ?? getQuestionKey(opened));
