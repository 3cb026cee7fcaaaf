import { afterEach, expect, test } from 'vitest';
import {
  chooseOption,
  continueShift,
  findOwnChallenge,
  readFinishedShifts,
  readRecords,
  startShift,
} from '#page/state/shifts.ts';
import { type Deal, dealShift } from '#runs/on-call/shift.ts';
import { listRightMoves } from '../../support/rightMoves.ts';

const DEALS = [{ incidentId: 'stream-1', seed: 1 }];
const listTries = () => readFinishedShifts().map(({ play }) => play.tries);

function play(...optionIds: string[]): void {
  startShift(DEALS);
  for (const id of optionIds) {
    chooseOption(DEALS, id);
    continueShift(DEALS);
  }
}

function playRight(deals: readonly Deal[]): void {
  startShift(deals);
  for (const deal of deals) {
    for (const id of listRightMoves(deal)) {
      chooseOption(deals, id);
      continueShift(deals);
    }
    continueShift(deals);
  }
}

afterEach(() => localStorage.clear());

test('every finished play is kept, through replays and any number of other shifts', () => {
  play('spread', 'aside');
  play('aside');
  play('spread');
  for (let seed = 0; seed < 30; seed++) startShift(dealShift(seed));
  expect(listTries()).toEqual([[['spread', 'aside']], [['aside']]]);
});

test('a result that has no play id survives a replay', () => {
  const stored = { '1_stream-1.1': { tries: [['fewer', 'aside']], screen: 'result', isRepeat: false } };
  localStorage.setItem('lockstep.shifts', JSON.stringify(stored));
  play('aside');
  expect(listTries()).toEqual([[['fewer', 'aside']], [['aside']]]);
});

test('a colleague’s challenge with the same tries isn’t the player’s own', () => {
  play('aside');
  const own = readFinishedShifts()[0]!.play;
  const find = (rivalsPlayId?: string) => findOwnChallenge({ deals: DEALS, rival: own.tries, rivalsPlayId });
  expect([own.playId, 'other', undefined].map(find)).toEqual([own, undefined, undefined]);
});

test('a hard play is apart from a normal one of the same incidents, and has its own best score', () => {
  const hard = DEALS.map((deal): Deal => ({ ...deal, isHard: true }));
  play('spread', 'aside');
  playRight(hard);
  expect(readFinishedShifts().map(({ deals }) => deals)).toEqual([DEALS, hard]);
  expect(readRecords().best).toEqual({
    normal: { deals: DEALS, tries: [['spread', 'aside']] },
    hard: { deals: hard, tries: [['aside']] },
  });
});

test('a replay sets no record, and an incident counts once', () => {
  play('spread', 'aside');
  play('aside');
  expect(readRecords()).toMatchObject({ firstTryCount: 0, best: { normal: { tries: [['spread', 'aside']] } } });
  for (const seed of [2, 3]) playRight([{ incidentId: 'stream-1', seed }]);
  expect(readRecords().firstTryCount).toBe(1);
});

test('400 points unlock hard shifts', () => {
  playRight(dealShift(1, { length: 3 }));
  expect(readRecords().isHardOffered).toBe(false);
  playRight(dealShift(1, { length: 4 }));
  expect(readRecords().isHardOffered).toBe(true);
});
