import { expect, it } from 'vitest';
import type { StageAction } from '#engine/simulation/scenarios/types.ts';
import { world } from '#worlds/streams/world.ts';
import { WorldRun } from '../../../support/worldRun.ts';

const actions: readonly StageAction[] = world.actions;

function getCommand({ simulation }: WorldRun, id: string) {
  const action = actions.find((one) => one.id === id);
  if (action?.kind !== 'press') throw new Error(`${id} is no button`);
  return action.command(simulation.view);
}

function press(run: WorldRun, id: string, atMs: number): void {
  const command = getCommand(run.runUntil(atMs), id);
  if (command === undefined) throw new Error(`${id} is disabled at ${atMs} ms`);
  run.simulation.schedule({ atMicros: run.simulation.nowMicros + 1, command });
}

it.each([
  ['dynamic', { staticMembers: false, resetMs: 8_000 }],
  // They don't leave, so the group is empty only after the session timeout.
  ['static', { staticMembers: true, resetMs: 13_000 }],
])('stopping all %s members, a reset and a start read every record again', (_, { staticMembers, resetMs }) => {
  const run = new WorldRun(world, { itemCount: 6, staticMembers });
  expect(getCommand(run.runUntil(5_000), 'reset-offsets')).toBeUndefined();
  press(run, 'stop-all', 6_000);
  press(run, 'reset-offsets', resetMs);
  press(run, 'stop-all', resetMs + 1_000);
  expect(run.runUntil(30_000).metric('duplicates')).toBe(6);
  expect(run.facts('commandMissed')).toEqual([]);
});

it('stopping all lets busy consumers commit, so nothing is repeated', () => {
  const run = new WorldRun(world, { consumers: 3, processingMs: 1_500 });
  press(run, 'stop-all', 5_000);
  expect(getCommand(run.runUntil(5_001), 'stop-all')).toBeUndefined();
  press(run, 'stop-all', 10_000);
  expect(run.runUntil(30_000).metric('duplicates')).toBe(0);
  expect(run.times('workStarted').filter((atMs) => atMs > 10_000)).not.toEqual([]);
});

it('a killed consumer can be restarted, and works again', () => {
  const run = new WorldRun(world);
  expect(getCommand(run.runUntil(4_000), 'restart-consumer')).toBeUndefined();
  press(run, 'kill-consumer', 5_000);
  press(run, 'restart-consumer', 15_000);
  const [killed] = run.runUntil(30_000).facts('crashed');
  expect(run.facts('workStarted').some(({ address, atMs }) => address === killed!.address && atMs > 15_000)).toBe(true);
});

it('starting all is missed while no consumer is down', () => {
  const run = new WorldRun(world, {}, [{ atMs: 1_000, do: 'startAll' }]).runUntil(2_000);
  expect(run.facts('commandMissed')).toMatchObject([{ reason: 'no consumer is down' }]);
});

it('poisoning the next record blocks its partition, and no other', () => {
  const run = new WorldRun(world, { onFailure: 'block' });
  press(run, 'poison-next', 5_100);
  const next = run
    .runUntil(20_000)
    .facts('itemCreated')
    .find(({ atMs }) => atMs > 5_100)!;
  const failures = run.facts('workFailed');
  expect(new Set(failures.map(({ itemId }) => itemId))).toEqual(new Set([next.itemId]));
  const flowing = run.facts('workStarted').filter(({ atMs, itemId }) => atMs > 15_000 && itemId !== next.itemId);
  expect(flowing).not.toEqual([]);
  expect(flowing.map(({ partition }) => partition)).not.toContain(failures[0]!.partition);
});

it('each press poisons another record, and the list stays within its limit of 50', () => {
  const run = new WorldRun(world);
  for (let count = 1; count <= 51; count++) press(run, 'poison-next', count);
  expect(new Set(run.runUntil(52).simulation.view.parameters.poisonItems as number[]).size).toBe(50);
});
