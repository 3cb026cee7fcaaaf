import { expect, test } from 'vitest';
import { startRun } from '#runs/analysis/run.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { stages } from '../../support/stages.ts';
import { getPreset } from './support.ts';

/*
 * A process learns of others only by messages and timeouts. A Raft follower stays one until its election timeout
 * (Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", §5.2). So its role, which decides its
 * pulse, is only what it knows. A label may add what it can't know.
 */

function start(id: string, changes: object = {}) {
  const scenario = { ...getPreset(id), ...changes };
  const run = startRun(scenario, getWorld(scenario.world)!);
  const fold = <State>(name: string) => run.foldState<State>(name);
  const describeAt = (atMs: number) => {
    run.runUntil(atMs * 1_000);
    const { view } = run;
    const members = view.addresses().filter((address) => /^(server|coordinator)-/.test(address));
    return members.map((address) => stages[scenario.world]!.describeNode(address, { view, fold }));
  };
  const getLabels = (atMs: number) => describeAt(atMs).map(({ state }) => state.split(' in term')[0]!);
  return { describeAt, getLabels, untilMs: scenario.untilMs };
}

test('followers still follow a leader that has just crashed', () => {
  const { getLabels } = start('kill-the-leader', { script: [{ atMs: 900, do: 'crash', target: 'leader' }] });
  const before = getLabels(899);
  expect(before.filter((label) => label.startsWith('following'))).toHaveLength(before.length - 1);
  expect(getLabels(950)).toEqual(before.map((label) => (label === 'leads' ? 'crashed' : label)));
});

test.each(['partition-3-2', 'two-leaders'])('in %s, a replaced leader keeps its role beside the new one', (id) => {
  const { describeAt, untilMs } = start(id);
  const moments = Array.from({ length: 100 }, (_, step) => describeAt((untilMs * step) / 100));
  const leaders = moments.map((nodes) => nodes.filter(({ role }) => role?.startsWith('lead')));
  const takeover = leaders.findIndex(({ length }) => length === 2);
  expect(takeover).toBeGreaterThan(0);
  const { name, role } = leaders.find(({ length }) => length === 1)![0]!;
  expect(leaders[takeover]).toContainEqual(expect.objectContaining({ name, role }));
});
