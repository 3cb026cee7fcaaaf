import { expect, it, vi } from 'vitest';
import { DareTracker } from '#runs/dares/dareTracker.ts';
import { openPlayground, PlaygroundDriver, SETUP_IDS } from '../../support/playground/driver.ts';
import { readCases } from './cases.ts';
import { playSetup } from './playSetup.ts';
import { readProgress } from './readProgress.ts';

const countMet = (tracker: DareTracker, player: PlaygroundDriver) =>
  readProgress(player, tracker).map(({ metCount }) => metCount);

it.each(SETUP_IDS)('judges a link to each solution of %s like the run that it came from', (preset) => {
  for (const { solution, seconds } of Object.values(readCases(preset).dares)) {
    const { scenario, progress, endMicros } = playSetup(preset, solution, seconds);
    const player = new PlaygroundDriver({ ...scenario, untilMs: scenario.untilMs + 1 }, endMicros + 1);
    expect(readProgress(player)).toEqual(progress);
  }
});

it('follows a rewind and Undo, and samples only what is new', () => {
  const tracker = new DareTracker();
  const player = openPlayground('sandbox-counter').slide('apps', 2).wait(9).choose('update', 'version').wait(25);
  expect(countMet(tracker, player)[0]).toBe(2);
  const fork = vi.spyOn(player.session.history(), 'fork');
  const editMicros = player.state.viewMicros;
  countMet(tracker, player.perform({ do: 'crash', target: 'app-1' }).wait(1));
  expect(readProgress(player.wait(1), tracker)).toHaveLength(3);
  expect(fork).toHaveBeenCalledOnce();
  expect(editMicros - fork.mock.calls[0]![0]).toBeLessThanOrEqual(500_000);
  expect(readProgress(player, tracker)).toEqual(readProgress(player));
  player.state.undo();
  player.state.undo();
  expect(countMet(tracker, player.wait(25))[0]).toBe(1);
  player.state.seek(0);
  expect(countMet(tracker, player)).toEqual([0, 0, 0]);
});
