import { expect, it } from 'vitest';
import { partitionSlider } from '#engine/simulation/scenarios/sliders.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { RaftView } from '#worlds/raft/model/types.ts';
import { replicatedQueueActions } from '#worlds/raft/model/userActions.ts';
import { getPreset, getTexts, LAPTOP, runTo } from './support.ts';

const AT_MS = 900;
const servers = (...numbers: number[]) => numbers.map((number) => `server-${number}`);
const cutBetween = (side: readonly string[], others: readonly string[], bothWays = true) =>
  side.flatMap((from) => others.map((to) => ({ atMs: AT_MS, do: 'cut', from, to, bothWays })));

function drawIslands(id: string, script: Scenario['script']) {
  const { layout, scene } = runTo({ ...getPreset(id), script }, AT_MS + 10).drawPlaygroundFrame(LAPTOP);
  return {
    members: layout.partitionGroups.map(({ members }) => members.join()).sort(),
    labels: getTexts(scene.background).sort(),
  };
}

it.each([
  { id: 'sandbox-raft', side: servers(1, 5), others: servers(2, 3, 4) },
  { id: 'sandbox-reads', side: servers(2, 3), others: servers(1, 4, 5) },
  { id: 'sandbox-exactly-once', side: servers(3), others: [...servers(1, 2), 'client-1', 'worker-1'] },
  { id: 'sandbox-leader', side: ['coordinator-1'], others: ['lock-service', 'storage'] },
  { id: 'sandbox-uneven', side: ['worker-2'], others: ['dispatcher', 'results'] },
  { id: 'sandbox-retries', side: ['worker-2'], others: ['broker', 'result-store', 'photo-store'] },
])('draws cuts around $side like a partition in $id', ({ id, side, others }) => {
  const partitioned = drawIslands(id, [{ atMs: AT_MS, do: 'partition', sides: [side, ['rest']] }]);
  expect(partitioned.members).toHaveLength(2);
  expect(drawIslands(id, cutBetween(side, others))).toEqual(partitioned);
});

it.each([
  { name: 'one link remains', id: 'sandbox-raft', script: cutBetween(servers(1, 5), servers(2, 3, 4)).slice(1) },
  { name: 'one direction works', id: 'sandbox-raft', script: cutBetween(servers(1), servers(2, 3, 4, 5), false) },
  { name: 'only a client is cut off', id: 'sandbox-retries', script: cutBetween(['producer-1'], ['broker']) },
  { name: 'storage is in reach', id: 'sandbox-leader', script: cutBetween(['coordinator-1'], ['lock-service']) },
])('draws no islands if $name', ({ id, script }) => {
  expect(drawIslands(id, script).members).toEqual([]);
});

it('counts no removed server towards a quorum', () => {
  const script = [
    { atMs: 500, do: 'removeServer', target: 'server-2' },
    ...cutBetween(servers(1, 5), servers(2, 3, 4)),
  ];
  expect(drawIslands('sandbox-raft', script).labels).toEqual(['2 of 4: no quorum', '2 of 4: no quorum']);
});

it.each([
  { count: 0, rules: [] },
  { count: 1, rules: ['partition'] },
])('shows splitting cuts on the partition slider, and replaces them at $count', ({ count, rules }) => {
  const slider = partitionSlider(replicatedQueueActions);
  const play = (script: Scenario['script']) =>
    runTo({ ...getPreset('sandbox-raft'), script }, AT_MS + 10).run.view as RaftView;
  const cuts = cutBetween(servers(1, 5), servers(2, 3, 4));
  expect(slider.read(play(cuts.slice(1)))!.value).toBe(0);
  const split = play(cuts);
  expect(slider.format(slider.read(split)!.value, split)).toBe('2 vs 3');
  const moved = play([...cuts, ...slider.commands(count, split).map((command) => ({ ...command, atMs: AT_MS + 5 }))]);
  expect(moved.rules().map(({ kind }) => kind)).toEqual(rules);
  expect(slider.read(moved)!.value).toBe(count);
});
