import { type Choice, getOptions } from '#engine/curriculum/choice.ts';
import type { Goal } from '#engine/curriculum/goal.ts';
import type { Step } from '#engine/curriculum/step.ts';
import type { Poll } from '#runs/live-protocol/messages.ts';
import { getQuestionId } from '../../state/answerKeys.ts';

/** A goal's only answer. */
export const GOAL_MET = 0;

/** Step ids repeat across lessons, and a preset's name doesn't. Records store this key, so it changes only with the question's meaning. */
const getKey = (kind: Poll['kind'], stepId: string, questionId: string): string => `${kind} ${stepId} ${questionId}`;

export const getGoalPoll = (step: Step, { say }: Goal): Poll => ({
  kind: 'goal',
  key: getKey('goal', step.id, step.preset),
  question: say,
  options: [],
});

export const getChoicePoll = (step: Step, choice: Choice): Poll => ({
  kind: 'choice',
  key: getKey('choice', step.id, getQuestionId('choice', step.preset)),
  question: choice.question,
  options: getOptions(choice).map(({ say, wrong }) => ({ text: say, ...(!wrong && { right: true }) })),
});

/**
 * The option that a clicker runs next. Without votes, the room sees the tempting wrong fix fail, and then the right one.
 * Undefined once all have run.
 */
export function findNextOption(choice: Choice, tried: readonly number[], votes: readonly number[]): number | undefined {
  const options = getOptions(choice);
  const untried = [...options.keys()].filter((index) => !tried.includes(index));
  if (options.some((_, index) => (votes[index] ?? 0) > 0)) return findMostPopular(untried, votes);
  if (tried.length === 0) return options.findIndex(({ wrong }) => wrong === choice.wrong[0]);
  return untried.includes(choice.rightAt) ? choice.rightAt : untried[0];
}

/** The candidate with the most votes. In a tie, it is the first of them. */
export const findMostPopular = (candidates: readonly number[], votes: readonly number[]): number | undefined =>
  candidates.toSorted((a, b) => (votes[b] ?? 0) - (votes[a] ?? 0))[0];
