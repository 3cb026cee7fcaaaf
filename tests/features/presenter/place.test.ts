import { beforeEach, expect, test } from 'vitest';
import {
  begin,
  type CardPosition,
  cardIn,
  goTo,
  minutesGone,
  minutesLeft,
  placeIn,
  turnTo,
} from '../../../src/features/presenter/place.ts';
import { lesson as leaderElection } from '../../../src/worlds/leader-election/lesson/index.ts';

const MINUTE_MS = 60_000;
const getStage = (id: string) => leaderElection.stages.find((stage) => stage.id === id)!;
const [context, observe] = [getStage('context'), getStage('observe')];

let position: CardPosition;
beforeEach(() => {
  position = placeIn(leaderElection.id, 'context');
});

const go = (stage: 'context' | 'observe', minute: number) => {
  position = goTo(position, leaderElection.id, stage, minute * MINUTE_MS);
};

test('the timer does not run before the workshop begins', () => {
  go('observe', 5);
  go('context', 9);
  expect(minutesLeft(position, context, 20 * MINUTE_MS)).toBe(context.minutes);
  expect(minutesGone(position, 20 * MINUTE_MS)).toBe(0);
});

test('a stage counts only the minutes in which it was shown, across visits', () => {
  position = begin(position, 0);
  go('observe', 4);
  go('context', 10);
  // Starting again or selecting the current stage changes nothing.
  position = begin(position, 11 * MINUTE_MS);
  go('context', 12);
  const nowMs = 13 * MINUTE_MS;
  expect(minutesLeft(position, context, nowMs)).toBe(context.minutes - 7);
  expect(minutesLeft(position, observe, nowMs)).toBe(observe.minutes - 6);
  expect(minutesGone(position, nowMs)).toBe(13);
});

test('a stage resumes at its last card, and another workshop starts from the beginning', () => {
  position = turnTo(begin(position, 0), 3);
  go('observe', 1);
  expect(cardIn(position)).toBe(0);
  go('context', 2);
  expect(cardIn(position)).toBe(3);
  position = goTo(position, '04-consensus', 'context', 3 * MINUTE_MS);
  expect(cardIn(position)).toBe(0);
  expect(minutesGone(position, 9 * MINUTE_MS)).toBe(0);
});
