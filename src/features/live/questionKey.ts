import type { Scenario } from '../../simulation/scenarios/types.ts';
import { hasBet } from '../../state/bets.ts';

/** A key for the run's question, so that a bet counts only for the question being presented. Empty if there is none. */
export const getQuestionKey = (opened: Scenario): string =>
  hasBet(opened) ? `${opened.preset ?? ''} ${opened.question}`.slice(0, 500) : '';
