import { beforeEach, expect, test } from 'vitest';
import {
  type CardPosition,
  createCardPosition,
  getCardIndex,
  getMinutesElapsed,
  getMinutesLeft,
  moveToCard,
  moveToStage,
  startLessonClock,
} from '../../../src/features/presenter/cardPosition.ts';
import { lesson as leaderElection } from '../../../src/worlds/leader-election/lesson/index.ts';

const MINUTE_MS = 60_000;
const getStage = (id: string) => leaderElection.stages.find((stage) => stage.id === id)!;
const [context, observe] = [getStage('context'), getStage('observe')];

let position: CardPosition;
beforeEach(() => {
  position = createCardPosition(leaderElection.id, 'context');
});

const go = (stage: 'context' | 'observe', minute: number) => {
  position = moveToStage(position, leaderElection.id, stage, minute * MINUTE_MS);
};

test('the timer does not run before the workshop begins', () => {
  go('observe', 5);
  go('context', 9);
  expect(getMinutesLeft(position, context, 20 * MINUTE_MS)).toBe(context.minutes);
  expect(getMinutesElapsed(position, 20 * MINUTE_MS)).toBe(0);
});

test('a stage counts only the minutes in which it was shown, across visits', () => {
  position = startLessonClock(position, 0);
  go('observe', 4);
  go('context', 10);
  // Starting again or selecting the current stage changes nothing.
  position = startLessonClock(position, 11 * MINUTE_MS);
  go('context', 12);
  const nowMs = 13 * MINUTE_MS;
  expect(getMinutesLeft(position, context, nowMs)).toBe(context.minutes - 7);
  expect(getMinutesLeft(position, observe, nowMs)).toBe(observe.minutes - 6);
  expect(getMinutesElapsed(position, nowMs)).toBe(13);
});

test('a stage resumes at its last card, and another workshop starts from the beginning', () => {
  position = moveToCard(startLessonClock(position, 0), 3);
  go('observe', 1);
  expect(getCardIndex(position)).toBe(0);
  go('context', 2);
  expect(getCardIndex(position)).toBe(3);
  position = moveToStage(position, '04-consensus', 'context', 3 * MINUTE_MS);
  expect(getCardIndex(position)).toBe(0);
  expect(getMinutesElapsed(position, 9 * MINUTE_MS)).toBe(0);
});
