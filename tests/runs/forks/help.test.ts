import { describe, expect, it } from 'vitest';
import { describeMissingOffers } from '#runs/forks/help/describeHelp.ts';
import { describeMoves, listMoves, type Move } from '#runs/forks/help/moves.ts';
import { findWhatHelps } from '#runs/forks/help/whatHelps.ts';
import { complete } from '#runs/forks/task.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import type { PlaygroundAlarm } from '#worlds/common/picture/playground.ts';
import { createFakeRun, type Formula, SECOND, USUAL } from '../../support/playground/fakeRun.ts';
import { BACKLOG, DONE, LATE, LOST, PARKED, SPLIT } from '../../support/playground/sampleOutcomes.ts';

type Subject = Outcome | PlaygroundAlarm;

/** Asks at 130 s, so a trial ends at 160 s. */
function ask(subject: Subject, script: string, formula: Formula, playground = {}) {
  const topic = 'kind' in subject ? { asked: subject, state: undefined } : { asked: undefined, state: subject };
  const question = { ...topic, isHarm: subject !== DONE, nowMicros: 130 * SECOND, usual: USUAL };
  return complete(findWhatHelps(createFakeRun(script, formula, { playground }), question))!;
}

const formatMove = ({ commands: [command] }: Move) => command!.target ?? `${command!.parameter}=${command!.value}`;

/** The offers' commands. */
const listOffers = (...question: Parameters<typeof ask>): string =>
  ask(...question)
    .offers.map(({ moves }) => moves.map(formatMove).join('+'))
    .join(' ');

const at = (t: number, ...seconds: number[]) => Number(seconds.includes(t));
const failing = (): never => {
  throw new Error('the event limit');
};
const KILLS = 'crash:worker-1@100 crash:worker-2@100';
/** One burst of losses at 110 s, which retries prevent. */
const _burst: Formula = ({ t, retries }) => ({ lost: retries ? 0 : 9 * at(t, 110) });

it.each<[Move['kind'], string, string]>([
  ['fix', 'keys=1@1 limit=1@1', 'Switch on “retries” and set “limit” to “hard”'],
  ['rollback', 'retries=1@1 keys=1@1 limit=1@1', 'Switch off “retries” and “keys”, and set “limit” to “No limit”'],
  ['capacity', 'workers=3@1', 'Set “workers” to 4 and “workers” to 5'],
  ['capacity', 'workers=5@1', ''],
  ['repair', '', ''],
  ['repair', 'load=1@1 lease=4@1', ''],
  ['repair', 'load=3@1 loss=1@1 lease=2@1', 'Set “load” to 2, “loss” to 0 and “lease” to 3'],
  ['repair', 'bug=1@1 crash:worker-2@1', 'Restart worker 2 and press “debug”'],
])('the moves of kind %s after “%s”', (kind, script, expected) => {
  const run = createFakeRun(script);
  const moves = listMoves(run, run.history.peek(SECOND).view, { ...USUAL, loss: 1 });
  expect(describeMoves(moves.filter((move) => move.kind === kind))).toBe(expected);
});

describe('What helps offers', () => {
  const scales =
    (...backlogs: number[]): Formula =>
    ({ workers }) => ({ backlog: backlogs[workers - 2] });
  const races: Formula = ({ workers, keys }) => (workers < 4 ? { backlog: 40 } : { twice: 1 - keys });
  const throttles: Formula = ({ limit, keys }) => (limit ? { backlog: 40 } : { twice: 1 - keys });

  it.each<[string, Subject, string, Formula, string]>([
    ['the fix, and the repair', LOST, 'bug=1@100', (s) => ({ lost: s.retries ? 0 : s.bug }), 'retries=1 bug=0'],
    ['no fix that was lucky', LOST, '', (s) => ({ lost: s.keys && s.seed === 1 ? 0 : 1 }), ''],
    ['the smallest step with 90%', BACKLOG, '', scales(100, 11, 10, 0), 'workers=4'],
    ['the best step, if more do less', BACKLOG, '', scales(100, 50, 0, 50), 'workers=4'],
    ['capacity with the fix for its price', BACKLOG, '', races, 'keys=1+workers=4'],
    ['one fix in place of another for the same harm', BACKLOG, 'limit=1@1', throttles, 'keys=1+limit=0'],
    ['no fix less on its own', BACKLOG, 'retries=1@1', (s) => ({ backlog: 40 * s.retries }), ''],
    ['no weaker option', BACKLOG, 'limit=2@1', (s) => ({ backlog: s.limit === 1 ? 0 : 40 }), ''],
    ['no pair if one fix helps', BACKLOG, '', (s) => (s.retries ? {} : races(s)), 'retries=1'],
    ['no pair that keeps the price', BACKLOG, '', (s) => races({ ...s, keys: 0 }), ''],
    ['no pair if capacity alone helps', BACKLOG, '', (s) => (s.workers === 3 ? {} : races(s)), 'workers=3'],
    ['no pair with a fix for something else', BACKLOG, '', (s) => races({ ...s, keys: s.retries }), ''],
    ['no pair that costs more than it gains', BACKLOG, '', (s) => races({ ...s, keys: s.keys / 2 }), ''],
    ['no pair without trouble', DONE, '', (s) => (s.workers > 3 ? { done: 4, twice: 1 - s.keys } : {}), ''],
    ['all repairs that add to the gain', LOST, KILLS, (s) => ({ lost: 1 + s.down }), 'worker-1+worker-2'],
    [
      'all repairs for a passing state',
      SPLIT,
      `${KILLS} bug=1@100`,
      (s) => ({ lost: s.down }),
      'worker-1+worker-2+bug=0',
    ],
    ['no extra repair for a state that stays', LOST, `${KILLS} bug=1@1`, (s) => ({ lost: s.bug, split: 1 }), 'bug=0'],
    [
      'an unconfirmed fix if the second seed fails',
      LOST,
      '',
      (s) => (s.seed > 1 ? failing() : { lost: 1 - s.keys }),
      'keys=1',
    ],
    ['only the repair that matters', LOST, `${KILLS} bug=1@100`, (s) => ({ lost: s.bug }), 'bug=0'],
    ['two repairs that hide each other', LOST, KILLS, (s) => ({ lost: s.down && 1 }), 'worker-1+worker-2'],
    ['the first of two equal repairs', LOST, KILLS, (s) => ({ lost: at(s.down, 2) }), 'worker-1'],
    [
      'all repairs that a cure needs',
      LOST,
      'bug=1@1 load=3@1',
      (s) => ({ lost: 20 * s.bug + s.load - 2 }),
      'bug=0+load=2',
    ],
    ['all repairs that a state needs', SPLIT, `${KILLS} bug=1@100`, (s) => ({ split: s.down }), 'worker-1+worker-2'],
    ['all but sliders, if none gains', LOST, `${KILLS} load=3@100`, () => ({ lost: 1 }), 'worker-1+worker-2'],
    ['no repair that worsens the harm', LOST, 'bug=1@100', (s) => ({ lost: 2 - s.bug }), ''],
    ['no needless repair without a harm', DONE, 'bug=1@100', () => ({}), ''],
    ['a useful repair without a harm', DONE, 'bug=1@100', (s) => ({ done: 2 - s.bug }), 'bug=0'],
  ])('%s', (_, subject, script, formula, expected) => {
    expect(listOffers(subject, script, formula)).toBe(expected);
  });
});

it.each<[string, Formula, RegExp | undefined]>([
  ['a harm that nothing helps', () => ({ lost: 1 }), /none would clearly help/],
  ['a trial that had to be dropped', ({ keys }) => (keys ? failing() : {}), /too busy/],
  ['a harm that is over', () => ({}), /is over/],
  ['a harm with an offer', ({ retries }) => ({ lost: 1 - retries }), undefined],
])('says why offers are missing only if they are needed: %s', (_, formula, expected) => {
  expect(describeMissingOffers(ask(LOST, '', formula))).toEqual(expected && expect.stringMatching(expected));
});

describe('a harm that ends by itself', () => {
  const lateUntil =
    (second: number): Formula =>
    ({ t, keys }) => ({ late: t <= second && !keys ? 5 : 0 });
  const passing = lateUntil(134);

  it.each<{ name: string; subject?: Subject; script?: string; formula: Formula; seconds?: number }>([
    { name: 'timeouts that stop soon', formula: passing, seconds: 4 },
    {
      name: 'a backlog that drains',
      subject: BACKLOG,
      formula: ({ t }) => ({ backlog: t < 136 ? 20 : 0 }),
      seconds: 6,
    },
    { name: 'a state that passes', subject: SPLIT, formula: ({ t }) => ({ split: Number(t < 133) }), seconds: 3 },
    { name: 'no harm that is already over', formula: lateUntil(130) },
    { name: 'no harm that stops late', formula: lateUntil(150) },
    { name: 'no harm that returns', formula: ({ t }) => ({ late: at(t, 131, 158) }) },
    { name: 'no lucky stretch', script: 'loss=1@100', formula: passing },
    { name: 'no harm that leaves cases behind', subject: PARKED, formula: ({ t }) => ({ parked: at(t, 131) }) },
    { name: 'no harm with other damage ahead', formula: (now) => ({ ...passing(now), twice: at(now.t, 135) }) },
  ])('covers $name', ({ subject = LATE, script = '', formula, seconds }) => {
    expect(ask(subject, script, formula).recoveryMicros).toBe(seconds && seconds * SECOND);
  });

  it.each([
    { name: 'has stopped', script: '', formula: lateUntil(130), isOver: true },
    { name: 'stops soon', script: '', formula: passing, isOver: false },
    { name: 'can strike again at random', script: 'loss=1@100', formula: lateUntil(130), isOver: false },
  ])('is over if it $name: $isOver', ({ script, formula, isOver }) => {
    expect(ask(LATE, script, formula).isOver).toBe(isOver);
  });

  it('gets no fix, although one would shorten it', () => {
    expect(listOffers(LATE, 'load=3@100 workers=3@120', passing)).toBe('');
  });
});

it('tries a capacity only up to its useful maximum', () => {
  const { world, playground, history } = createFakeRun('');
  const sliders = [{ ...playground.sliders[0]!, getMaxUseful: () => 3 }];
  const moves = listMoves({ world, playground: { ...playground, fixes: [], sliders } }, history.frontier.view, USUAL);
  expect(moves.map(formatMove)).toEqual(['workers=3']);
});
