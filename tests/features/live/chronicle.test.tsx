import { beforeEach, expect, test } from 'vitest';
import { openChronicle } from '../../../src/features/live/chronicle.ts';
import { questionOf } from '../../../src/features/live/questionOf.ts';
import { preset } from '../panels/withSession.tsx';

beforeEach(() => sessionStorage.clear());

test('records each run once, with its latest link and its bets', () => {
  const naive = preset('naive');
  const first = openChronicle('today');
  first.count(questionOf(naive), [2, 5]);
  first.note(naive, { opened: '#/play?s=naive' });
  first.note(preset('poison'), { opened: '#/play?s=poison' });
  first.note(naive, { opened: '#/play?s=naive', now: '#/play?s=naive&do=crash' });
  const runs = openChronicle('today').runs();
  expect(runs.map(({ opened, now, bets }) => [opened, now, bets])).toEqual([
    ['#/play?s=naive', '#/play?s=naive&do=crash', [2, 5]],
    ['#/play?s=poison', undefined, []],
  ]);
  expect(openChronicle('tomorrow').runs()).toEqual([]);
});
