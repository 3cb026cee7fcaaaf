import { afterEach, expect, test } from 'vitest';
import { chooseOption, continueShift, findOwnChallenge, readFinishedShifts, startShift } from '#page/state/shifts.ts';
import { dealShift } from '#runs/on-call/shift.ts';

const DEALS = [{ incidentId: 'stream-1', seed: 1 }];
const listTries = () => readFinishedShifts().map(({ play }) => play.tries);

function play(...optionIds: string[]): void {
  startShift(DEALS);
  for (const id of optionIds) {
    chooseOption(DEALS, id);
    continueShift(DEALS);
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
