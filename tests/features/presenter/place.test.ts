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
const stageOf = (id: string) => leaderElection.stages.find((stage) => stage.id === id)!;
const [context, observe] = [stageOf('context'), stageOf('observe')];

let place: CardPosition;
beforeEach(() => {
  place = placeIn(leaderElection.id, 'context');
});

const go = (stage: 'context' | 'observe', minute: number) => {
  place = goTo(place, leaderElection.id, stage, minute * MINUTE_MS);
};

test('the clock stands until the workshop begins', () => {
  go('observe', 5);
  go('context', 9);
  expect(minutesLeft(place, context, 20 * MINUTE_MS)).toBe(context.minutes);
  expect(minutesGone(place, 20 * MINUTE_MS)).toBe(0);
});

test('a stage has used only the minutes in which it was shown, over all visits', () => {
  place = begin(place, 0);
  go('observe', 4);
  go('context', 10);
  // Neither a second start nor a press on the stage that is shown changes it.
  place = begin(place, 11 * MINUTE_MS);
  go('context', 12);
  const nowMs = 13 * MINUTE_MS;
  expect(minutesLeft(place, context, nowMs)).toBe(context.minutes - 7);
  expect(minutesLeft(place, observe, nowMs)).toBe(observe.minutes - 6);
  expect(minutesGone(place, nowMs)).toBe(13);
});

test('a stage goes on at the card where it was left, another workshop at its beginning', () => {
  place = turnTo(begin(place, 0), 3);
  go('observe', 1);
  expect(cardIn(place)).toBe(0);
  go('context', 2);
  expect(cardIn(place)).toBe(3);
  place = goTo(place, '04-consensus', 'context', 3 * MINUTE_MS);
  expect(cardIn(place)).toBe(0);
  expect(minutesGone(place, 9 * MINUTE_MS)).toBe(0);
});
