import type { Scenario } from '../../simulation/scenarios/types.ts';
import { hasBet } from '../../state/bets.ts';

/** Names the question of a run, so that a bet counts for the one on the wall only; empty where there is none. */
export const questionOf = (opened: Scenario): string =>
  hasBet(opened) ? `${opened.preset ?? ''} ${opened.question}`.slice(0, 500) : '';
