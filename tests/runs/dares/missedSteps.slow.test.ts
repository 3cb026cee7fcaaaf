import { expect, it } from 'vitest';
import { DareTracker } from '#runs/dares/dareTracker.ts';
import { findMissedSteps, findUndoneStep } from '#runs/dares/missedSteps.ts';
import { complete } from '#runs/forks/task.ts';
import { PlaygroundDriver } from '../../support/playground/driver.ts';
import { askStory, askWhatHelps, getRun } from '../forks/support.ts';
import { readCases } from './cases.ts';
import { playSetup } from './playSetup.ts';

function openBeforeLastMove(preset: string, dareId: string) {
  const { solution } = readCases(preset).dares[dareId]!;
  const [second] = solution.at(-1)!;
  const { scenario, endMicros } = playSetup(
    preset,
    solution.filter(([at]) => at < second),
    second,
  );
  const player = new PlaygroundDriver(scenario, endMicros);
  const dare = { tracker: new DareTracker(), index: player.playground.dares.findIndex(({ id }) => id === dareId) };
  return { player, dare, endMicros };
}

/** Asks just before the last move of a dare's solution. By each offer's title, how it misses the step. */
function askBeforeLastMove(preset: string, dareId: string) {
  const { player, dare, endMicros } = openBeforeLastMove(preset, dareId);
  const { help, offers, titles } = askWhatHelps(player);
  const missed = complete(findMissedSteps(getRun(player), help!, dare, endMicros));
  return offers.map((offer, index) => ({ title: titles[index]!, kind: missed.get(offer)?.kind }));
}

it.each([
  ['sandbox-database', 'race', /Idempotent results/, /Conditional write/],
  ['sandbox-stream', 'unblock', /Skip/, /Dead-letter topic/],
  ['sandbox-leader', 'two-leaders', /Restore the network/, /Step down/],
  ['sandbox-uneven', 'sinkhole', /Repair/, /Circuit breaker/],
])('in %s, tells the offer that misses a step of %s from the one that meets it', (preset, dareId, missing, meeting) => {
  const offers = askBeforeLastMove(preset, dareId);
  expect(offers.find(({ title }) => missing.test(title))!.kind).toBe('unmet');
  expect(offers.find(({ title }) => meeting.test(title))!.kind).toBeUndefined();
});

it.each([
  ['sandbox-stream', 'commit-first'],
  ['sandbox-leader', 'short-lease'],
  ['sandbox-counter', 'held-lock'],
])('in %s, says nothing while a step of %s asks for a fault', (preset, dareId) => {
  const offers = askBeforeLastMove(preset, dareId);
  expect(offers).not.toEqual([]);
  expect(offers.filter(({ kind }) => kind)).toEqual([]);
});

it('says that a fix from the start would undo an earlier step', () => {
  const { player, dare, endMicros } = openBeforeLastMove('sandbox-retries', 'redrive');
  const { run } = askStory(player, 'deadLetters').cures.find(({ label }) => /Backoff/.test(label))!;
  expect(complete(findUndoneStep(getRun(player), run.script, dare, endMicros))).toMatchObject({ kind: 'undone' });
  expect(complete(findUndoneStep(getRun(player), player.state.scenario.script, dare, endMicros))).toBeUndefined();
});
