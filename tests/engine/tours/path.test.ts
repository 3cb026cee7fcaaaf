import { describe, expect, test } from 'vitest';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { WorldView } from '#engine/simulation/kernel/types.ts';
import { extendPath, getChoices, openBeat, replayChoices } from '#engine/tours/path.ts';
import { isLastScreen } from '#engine/tours/screen.ts';
import { startFrom } from '#engine/tours/start.ts';
import type { Beat, Tour } from '#engine/tours/tour.ts';
import type { WorkQueue } from '#worlds/work-queue/model/types.ts';
import { catalogue, stage } from '#worlds/work-queue/play.ts';

/** The addresses of the crashed workers. */
type Down = readonly string[];

const createTour = (...beats: Beat<Down>[]): Tour<Down> => ({
  speed: 1,
  closeUpMs: 0,
  read: ({ view }) =>
    getProcesses(view as unknown as WorldView<WorkQueue>, 'worker')
      .filter(({ status }) => status === 'crashed')
      .map(({ address }) => address),
  draw: () => stage as never,
  beats: [
    { id: 'first', start: startFrom(catalogue, 'sandbox-retries', { opensAtMs: 100 }), result: 'It runs.' },
    ...beats,
    { id: 'last', result: 'The end.' },
  ],
});

const kill = {
  id: 'kill',
  ask: 'Kill one.',
  tap: { verb: 'kill', targets: () => ['worker-1', 'worker-2'], commands: (target) => [{ do: 'crash', target }] },
  result: (down) => `Down: ${down}`,
} satisfies Beat<Down>;

const bet = {
  id: 'bet',
  ask: 'How many are down?',
  bet: { options: ['One', 'Two'], outcome: (down) => (down.length === 1 ? 'One' : 'Two') },
  result: 'One.',
} satisfies Beat<Down>;

const needsWorker1 = (down: Down) => down.includes('worker-1');
const getTexts = (tour: Tour, choices: (string | null)[]) => replayChoices(tour, choices).map(({ text }) => text);

test('a result is true of the reader’s choice, and the main button takes the first target', () => {
  expect(getTexts(createTour(kill), [null, 'worker-2']).at(-1)).toBe('Down: worker-2');
  expect(getTexts(createTour(kill), [null, null]).at(-1)).toBe('Down: worker-1');
});

test('a choice that the screen doesn’t offer counts as the main button', () => {
  expect(getChoices(replayChoices(createTour(kill), ['worker-2', 'worker-3']))).toEqual([null, null]);
});

test.each([
  { choice: 'One', bets: [{ beat: 2, answer: 'One', isWon: true }] },
  { choice: 'Two', bets: [{ beat: 2, answer: 'Two', isWon: false }] },
  { choice: null, bets: [] },
])('the run decides the bet $choice', ({ choice, bets }) => {
  expect(replayChoices(createTour(kill, bet), [null, null, null, choice]).at(-1)!.bets).toEqual(bets);
});

test('the last screen has every bet, each decided by its own beat', () => {
  const tour = createTour(kill, bet, { ...bet, id: 'second' }, { ...bet, id: 'third' });
  const last = replayChoices(tour, [null, null, null, 'One', null, 'Two', null, 'One', null]).at(-1)!;
  expect(isLastScreen(tour, last)).toBe(true);
  expect(last.bets.map(({ isWon }) => isWon)).toEqual([true, false, true]);
});

test('nothing follows the last screen', () => {
  const tour = createTour();
  const path = openBeat(tour, 'last');
  expect(extendPath(tour, path, null)).toBe(path);
});

test('a link to a result opens it, without a bet', () => {
  expect(openBeat(createTour(kill, bet), 'bet', true).at(-1)).toMatchObject({ beat: 2, kind: 'result', bets: [] });
});

test('an unknown beat opens the first screen', () => {
  expect(openBeat(createTour(kill), 'constructor')).toHaveLength(1);
});

describe('if a condition never holds', () => {
  test('the beat is replayed with its default choice', () => {
    expect(getTexts(createTour({ ...kill, until: needsWorker1 }), [null, 'worker-2']).at(-1)).toBe('Down: worker-1');
  });

  test('an earlier tap is taken back too, but the bet stays', () => {
    const path = replayChoices(createTour(kill, { ...bet, until: needsWorker1 }), [null, 'worker-2', null, 'Two']);
    expect(getChoices(path)).toEqual([null, null, null, 'Two']);
    expect(path.at(-1)).toMatchObject({ kind: 'result', bets: [{ answer: 'Two', isWon: false }] });
  });

  test('a statement’s condition takes back the tap before it', () => {
    const tour = createTour(kill, { id: 'watch', until: needsWorker1, result: (down) => `Still down: ${down}` });
    expect(getTexts(tour, [null, 'worker-2', null]).at(-1)).toBe('Still down: worker-1');
  });

  test('no sentence is shown if the default choices fail too', () => {
    expect(() => getTexts(createTour({ ...kill, until: () => false }), [null, 'worker-2'])).toThrow(/never happens/);
  });
});
