import type { Scenario } from '../../simulation/scenarios/types.ts';
import { hasBet } from '../../state/bets.ts';
import { usePollStore } from '../../state/pollStore.ts';

/** A key for the run's question, so that a bet counts only for the question being presented. Empty if there is none. */
export const getQuestionKey = (opened: Scenario): string =>
  hasBet(opened) ? `${opened.preset ?? ''} ${opened.question}`.slice(0, 500) : '';

/** The key of what this page asks the room. A goal or a choice replaces the question of the run beside it. */
export const getAskedKey = (opened: Scenario): string => usePollStore.getState().poll?.key ?? getQuestionKey(opened);
