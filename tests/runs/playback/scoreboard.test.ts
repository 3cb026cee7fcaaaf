import { expect, it } from 'vitest';
import type { RunView } from '#runs/playback/history.ts';
import {
  describeFigure,
  describeWindow,
  getOpeningMicros,
  getScoreMicros,
  listTroubles,
  readFigure,
  readValue,
  takeSample,
} from '#runs/playback/scoreboard.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { formatGap, LEADERS, type Outcome, total } from '#worlds/common/picture/outcome.ts';
import { createFakeRun, FAKE_WORLD, SECOND } from '../../support/playground/fakeRun.ts';
import { BACKLOG, DONE, LOST, OUTCOMES, toSample, type Values, WAIT } from '../../support/playground/sampleOutcomes.ts';

it.each([
  [false, 1.2, 1.2],
  [true, 1.2, 1],
  [true, 1, 0.5],
  [true, 0, 0],
])('with playing %s at %d s, the figures are from %d s', (playing, second, expected) => {
  const state = { scenario: { speed: 1 }, viewMicros: second * SECOND, playing } as SessionState;
  expect(getScoreMicros(state)).toBe(expected * SECOND);
});

it.each([
  ['the opening', 'sandbox-fake', 'outage@7', 9, 5 * SECOND],
  ['just before an earlier action', 'sandbox-fake', 'outage@3 recover@4', 9, 3 * SECOND - 1],
  ['the start at the earliest', 'sandbox-fake', 'outage@0', 9, 0],
  ['the playhead at the latest', 'sandbox-fake', 'outage@7', 2, 2 * SECOND],
  ['the start of a scenario', 'herd', '', 9, 0],
])('the meters count from %s', (_, preset, script, second, expected) => {
  const { scenario } = createFakeRun(script, undefined, { scenario: { preset, opensAtMs: 5_000 } });
  expect(getOpeningMicros(scenario, second * SECOND)).toBe(expected);
});

it.each<[string, Outcome, number]>([
  ['its metric', { ...LOST, label: 'Lost' }, 3],
  ['its own reading', { ...LOST, read: ({ fold }) => fold<Values>('values').lost! - 3 }, 0],
  ['zero without a value', BACKLOG, 0],
])('an outcome records %s', (_, outcome, expected) => {
  const run = { foldState: () => ({ lost: 3 }) } as unknown as RunView;
  expect(readValue(outcome, takeSample(FAKE_WORLD, [outcome], run))).toBe(expected);
});

it.each([
  ['every lost job, as the picture does', LOST, 8, 8],
  ['the rise of a total that starts at the opening', { ...LOST, countsFromStart: false }, 8, 3],
  ['no negative rise', { ...LOST, countsFromStart: false }, 2, 0],
  ['a level’s last value', BACKLOG, 8, 8],
  ['the picture’s count', DONE, 8, 8],
])('a meter that opened at 5 shows %s', (_, outcome, value, expected) => {
  const period = { from: toSample({ [outcome.id]: 5 }), to: toSample({ [outcome.id]: value }) };
  expect(readFigure(outcome, period)).toBe(expected);
});

it.each<[Values, string]>([
  [{ done: 9, backlog: 9, wait: 99 }, ''],
  [{ moved: 99, backlog: 10, refused: 9, lost: 1, twice: 1 }, 'twice lost refused backlog moved'],
])('the troubles of %j are “%s”', (values, expected) => {
  const unnamed = { ...LOST, describe: undefined };
  const troubles = listTroubles([...OUTCOMES, unnamed], { from: toSample({}), to: toSample(values) });
  expect(troubles.map(({ id }) => id).join(' ')).toBe(expected);
});

it.each<[string, Outcome, number]>([
  ['1 lost job', LOST, 1],
  ['3 timeouts', total('failed', '', '', 'client', 'timed out', 'timeout'), 3],
  ['2 uploads without a job', { ...LOST, noun: 'upload without a job', plural: 'uploads without a job' }, 2],
  ['2 leaders', LEADERS, 2],
  ['300 ms of downtime', { ...LOST, noun: 'downtime', unit: 'ms' }, 300],
  ['a wait of 999 ms', WAIT, 999],
  ['a wait of 99.9 s', WAIT, 99_940],
  ['a wait of 100 s', WAIT, 100_400],
  ['a wait of 9.94 s', { ...WAIT, format: formatGap }, 9_940],
  ['a wait of 75 s', { ...WAIT, format: formatGap }, 75_000],
])('a figure reads “%s”', (expected, outcome, amount) => {
  expect(describeFigure(outcome, amount)).toBe(expected);
});

it.each([
  [0, 'so far'],
  [2, 'in the last 7 s'],
])('the window from %i to 9 s reads “%s”', (second, expected) => {
  expect(describeWindow({ from: toSample({}, second * SECOND), to: toSample({}, 9 * SECOND) })).toBe(expected);
});
