import { describe, expect, it } from 'vitest';
import type { Scene } from '#engine/scene/scene.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { createShapeAnimator } from '#page/features/stage/shapeAnimator.ts';
import { findCutOffText, findLayoutProblems } from '../../../engine/scene/layoutProblems.ts';
import { createViewport, getPreset, getTexts, LAPTOP, runTo, SCREENS } from '../../../engine/scene/support.ts';

const PLAYGROUND_PHONE = { ...createViewport(390, 292), isPhone: true, isUpright: true };

function vary(id: string, script: Scenario['script'], parameters: Scenario['parameters'] = {}): Scenario {
  const preset = getPreset(id);
  return {
    ...preset,
    script: [...preset.script, ...script].sort((a, b) => Number(a.atMs) - Number(b.atMs)),
    parameters: { ...preset.parameters, ...parameters },
  };
}

const drawAt = (scenario: Scenario, atMs: number) => runTo(scenario, atMs).draw(LAPTOP).scene;
const getNode = ({ nodes }: Scene, address: string) => nodes.find((node) => node.address === address)!;
const getRows = (scene: Scene, key: string) =>
  [...scene.nodes, ...scene.staticObjects]
    .find((object) => object.key === key)!
    .marks.filter(({ attributes }) => attributes.className === 'row');

describe('reads and writes', () => {
  it.each([
    { name: 'one missed write', extra: [], expected: '1 write behind' },
    { name: 'two missed writes', extra: [{ atMs: 1_015, key: 'x' }], expected: '2 writes behind' },
    { name: 'a write of another key', extra: [{ atMs: 1_015, key: 'y' }], expected: '1 write behind' },
    { name: 'a write that overlaps the read', extra: [{ atMs: 1_050, key: 'x' }], expected: '1 write behind' },
  ])('says how stale a read is after $name', ({ extra, expected }) => {
    const script = extra.map((write) => ({ ...write, do: 'write', client: 'client-2', value: 7 }));
    const scene = drawAt(vary('stale-read', script), 1_300);
    expect(getTexts(getRows(scene, 'client-1')).slice(-2)).toEqual(['stale read x = 1', expected]);
    expect(getNode(scene, 'client-1').holds).toContain(expected);
  });

  it('shows three rows for each client, and no trouble in a healthy run', () => {
    const scene = drawAt(getPreset('sandbox-reads'), 1_500);
    expect(['client-1', 'client-2'].map((client) => getRows(scene, client).length)).toEqual([3, 3]);
    expect(JSON.stringify(scene.nodes)).not.toMatch(/state-failed|state-duplicate|skipped rows/);
  });

  it('marks no value as old while the bet is open', () => {
    const { draw } = runTo(getPreset('stale-read'), 1_070);
    const isMarked = (isBetOpen: boolean) =>
      /old/.test(getNode(draw(LAPTOP, false, { isBetOpen }).scene, 'server-1').holds);
    expect([true, false].map(isMarked)).toEqual([false, true]);
  });

  it('slides a row to its next place', () => {
    const [before, after] = [1_510, 1_560].map((atMs) => getRows(drawAt(getPreset('sandbox-reads'), atMs), 'client-1'));
    const animator = createShapeAnimator();
    for (const marks of [before!, after!]) animator.set([{ tag: 'g', key: 'list', attributes: {}, marks }], 'all', 0);
    const places = [0, 80, 200].map(
      (ms) => animator.at(ms).find(({ key }) => key === before![2]!.key)!.attributes.transform,
    );
    expect(new Set(places).size).toBe(3);
  });
});

describe('exactly once', () => {
  // The requests of jobs 2 and 5 are lost, and so is the reply for job 3.
  it.each([
    { id: 'at-most-once', rows: { 'row 2': 'missing', 'row 3': 'done', 'row 5': 'missing' } },
    { id: 'at-least-once', rows: { 'row 3': 'done twice' } },
    { id: 'exactly-once', rows: { 'row 3': 'done once' } },
  ])('shows in the album what the losses did in $id', ({ id, rows }) => {
    const scene = drawAt(getPreset(id), 1_850);
    expect(Object.fromEntries(getRows(scene, 'album').map((row) => [row.key, getTexts([row])[0]]))).toEqual(rows);
    expect(getNode(scene, 'worker-1').holds).toContain(`job 3, ${rows['row 3']}`);
  });

  it('keeps a lost reply in view, above a gap', () => {
    const scenario = vary('sandbox-exactly-once', [{ atMs: 1_000, do: 'drop', kind: 'reply', to: 'client-1' }]);
    const { marks } = getNode(drawAt(scenario, 4_000), 'client-1');
    expect(getTexts(marks).join()).toMatch(/reply (from S\d )?lost/);
    expect(marks.filter(({ key }) => key === 'skipped rows')).toHaveLength(1);
  });
});

it.each(['sandbox-raft', 'sandbox-exactly-once'])('%s shows the load only once it has changed', (id) => {
  const scenario = vary(id, [{ atMs: 1_000, do: 'set', parameter: 'operationIntervalMs', value: 167 }]);
  const getNotices = (atMs: number) => runTo(scenario, atMs).drawPlaygroundFrame(LAPTOP).scene.notices;
  expect(getNotices(900)).toEqual([]);
  expect(getNotices(1_100)).toEqual([expect.stringContaining('6 jobs/s')]);
});

it.each<{ id: string; parameters: Scenario['parameters'] }>([
  { id: 'sandbox-reads', parameters: {} },
  { id: 'sandbox-reads', parameters: { servers: 7, clients: 1 } },
  { id: 'sandbox-reads', parameters: { servers: 2 } },
  { id: 'sandbox-exactly-once', parameters: {} },
  { id: 'sandbox-exactly-once', parameters: { servers: 5, clients: 2, workers: 2 } },
  { id: 'sandbox-exactly-once', parameters: { servers: 1, workers: 0 } },
])('$id with $parameters has rows, roles and terms on a laptop, a phone and in a comparison', ({ id, parameters }) => {
  const { draw } = runTo(vary(id, [], parameters), 1_500);
  for (const { scene, layout } of [draw(LAPTOP), draw(PLAYGROUND_PHONE), draw(SCREENS.laptop.compared, true)]) {
    expect(getRows(scene, 'client-1')).not.toEqual([]);
    expect(getTexts(getNode(scene, 'server-1').marks).join(' ')).toMatch(
      /(leads|follows).* term \d|(leader|follower),? t\d/,
    );
    expect(findCutOffText(scene, layout)).toEqual([]);
  }
});

it.each([
  { name: 'a lesson about the log', scenario: getPreset('minority-writes') },
  { name: 'more workers than fit', scenario: vary('sandbox-exactly-once', [], { workers: 9, clients: 9 }) },
])('keeps the ring for $name', ({ scenario }) => {
  expect(getRows(drawAt(scenario, 1_000), 'client-1')).toEqual([]);
});

it('names the server that a lost read went to', () => {
  const script = [{ atMs: 860, do: 'partition', sides: [['server-1', 'server-2', 'client-1'], ['rest']] }];
  const { draw } = runTo(vary('sandbox-reads', script, { readMode: 'stale' }), 1_700);
  for (const screen of [LAPTOP, PLAYGROUND_PHONE])
    expect(getTexts(getRows(draw(screen).scene, 'client-2')).join()).toMatch(/to S[12] lost/);
});

it.each([3, 5, 7])('says that a phone’s client waits, clear of %i servers', (servers) => {
  const script = [{ atMs: 900, do: 'set', parameter: 'messageLossProbability', value: 1 }];
  const { run, drawPlaygroundFrame } = runTo(vary('sandbox-raft', script, { servers }), 1_500);
  const { scene, layout } = drawPlaygroundFrame(PLAYGROUND_PHONE);
  expect(getTexts(getNode(scene, 'client-1').marks).join(' ')).toMatch(/waits [\d.]+\ss/);
  expect(findLayoutProblems(scene, layout, run.view, { ...PLAYGROUND_PHONE, leastPx: 12, discPx: 0 })).toEqual([]);
});
