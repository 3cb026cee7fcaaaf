import { expect, it, vi } from 'vitest';
import { DareTracker } from '../../src/dares/dareTracker.ts';
import { judge } from '../../src/dares/judge.ts';
import { toPlaygroundRun } from '../../src/forks/playgroundRun.ts';
import { openPlayground, PlaygroundDriver, SETUP_IDS } from '../support/playground/driver.ts';
import { readCases } from './cases.ts';
import { playSetup } from './playSetup.ts';

function countMet(tracker: DareTracker, { session, playground, state }: PlaygroundDriver): readonly number[] {
  const task = tracker.read(toPlaygroundRun(session, playground), state.viewMicros);
  let step = task.next();
  while (!step.done) step = task.next();
  return step.value.map(({ metCount }) => metCount);
}

it.each(SETUP_IDS)('judges a link to each solution of %s like the run that it came from', (preset) => {
  for (const { solution, seconds } of Object.values(readCases(preset).dares)) {
    const { scenario, samples, endMicros } = playSetup(preset, solution, seconds);
    const player = new PlaygroundDriver({ ...scenario, untilMs: scenario.untilMs + 1 }, endMicros + 1);
    expect(countMet(new DareTracker(), player)).toEqual(
      player.playground.dares.map((dare) => judge(dare, samples).length),
    );
  }
});

it('follows a rewind and Undo, and samples only what is new', () => {
  const tracker = new DareTracker();
  const player = openPlayground('sandbox-counter').slide('apps', 2).wait(9).choose('update', 'version').wait(25);
  expect(countMet(tracker, player)[0]).toBe(2);
  const peek = vi.spyOn(player.session.history(), 'peek');
  countMet(tracker, player.perform({ do: 'crash', target: 'app-1' }).wait(1));
  expect(peek).toHaveBeenCalledTimes(2);
  player.state.undo();
  player.state.undo();
  expect(countMet(tracker, player.wait(25))[0]).toBe(1);
  player.state.seek(0);
  expect(countMet(tracker, player)).toEqual([0, 0, 0]);
});
