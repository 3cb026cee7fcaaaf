import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { hasBet } from '../../state/bets.ts';
import { isRound } from '../../state/gameRound.ts';
import type { NotesBet } from './notesProtocol.ts';

/** A run's question and right answer. A changed run has none, and in a game round each participant plays alone. */
export function describeBet(opened: Scenario): NotesBet {
  if (isRound(opened) || !hasBet(opened)) return { answers: [] };
  const { question, answers = [] } = opened;
  const right = answers.find((answer) => answer.right);
  return {
    question,
    answers: answers.map(({ text }) => text),
    answer: right && `${answers.indexOf(right) + 1}. ${right.text}`,
    because: right?.because,
  };
}
