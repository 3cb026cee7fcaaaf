import { expect, test } from 'vitest';
import { formatTime } from '#common/format/clock.ts';
import { describePlannedStop, describeStatus } from '#engine/narration/processConditions.ts';
import { getAvailableActions } from '#page/features/details/Actions/availableActions.ts';
import { getNodeActions } from '#page/features/stage/menu/nodeActions.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { runTo } from '../../engine/scene/support.ts';
import { createStopScenario } from '../../support/plannedStops.ts';

const world = getWorld('work-queue')!;
const getViewAt = (atMs: number) => runTo(createStopScenario([{ atMs: 4_000, do: 'deploy' }]), atMs).run.view;

test('only a running worker that has had no signal offers “Stop (SIGTERM)”', () => {
  const getStoppable = (atMs: number) => {
    const view = getViewAt(atMs);
    return view
      .addresses()
      .filter((address) => getNodeActions(world, view, address).some(({ label }) => label === 'Stop (SIGTERM)'));
  };
  expect([3_000, 6_000, 9_500].map(getStoppable)).toEqual([['worker-1', 'worker-2'], ['worker-2'], ['worker-2']]);
});

test('a deploy is offered unless one is running', () => {
  const isOffered = (atMs: number) =>
    getAvailableActions(world, getViewAt(atMs)).some(({ command }) => command.do === 'deploy');
  expect([3_000, 6_000, 20_000].map(isOffered)).toEqual([true, false, true]);
});

test('the inspector gives the deadline, the kill, the restart and the version', () => {
  const [draining, killed] = [6_000, 9_500].map((atMs) => getViewAt(atMs).process('worker-1')!);
  expect(describePlannedStop(draining!).join(' ')).toMatch(/told to stop at 0:04.*killed at 0:09.*version 1, an old/);
  expect(describeStatus(killed!)[0]).toMatch(/killed.*grace period/);
  expect(formatTime(killed!.restartAtMicros!)).toMatch(/^0:10/);
});
