import { beforeAll, describe, expect, it } from 'vitest';
import {
  buildScene,
  getSpritePosition,
  layoutScene,
  type SceneDescription,
  type SceneLayout,
  type SceneOptions,
} from '#engine/scene/buildScene.ts';
import { findNeighbour } from '#engine/scene/hitTest.ts';
import { getMainAxis } from '#engine/scene/layout.ts';
import { Painter } from '#engine/scene/painter.ts';
import { contains, distance, getCentre } from '#engine/scene/parts/box.ts';
import { placeRing } from '#engine/scene/ring.ts';
import type { Scene, Viewport } from '#engine/scene/scene.ts';
import { disc } from '#engine/scene/shapes/disc.ts';
import { findToolTarget } from '#engine/scene/toolTargets.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { startRun } from '#runs/analysis/run.ts';
import { stage as leaderElectionStage } from '#worlds/leader-election/picture/stage.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { stage as workQueueStage } from '#worlds/work-queue/picture/stage.ts';

const VIEWPORT: Viewport = { size: { width: 1310, height: 546 }, unit: 1, insets: { top: 52, bottom: 48 } };

/** Starts a preset, and returns helpers to advance, lay out and draw it. */
function setUpRun(preset: string, stage: SceneDescription, more: Scenario['script'] = []) {
  const found = catalogue.presets.find((one) => one.preset === preset)!;
  const scenario = { ...found, script: [...more, ...found.script] };
  const run = startRun(scenario, catalogue.worlds.find(({ id }) => id === scenario.world)!);
  const fold: SceneOptions['fold'] = (id) => run.foldState(id) as never;
  const to = (atMs: number) => run.runUntil(msToMicros(atMs));
  const planned = () => layoutScene(stage, run.view, { drops: [], fold }, VIEWPORT);
  const draw = (plan = planned(), more: Partial<SceneOptions> = {}): Scene =>
    buildScene(stage, plan, run.view, run.view.nowMicros, { drops: [], fold, ...more });
  return { run, to, planned, draw };
}

describe('the work queue’s scene', () => {
  const { to, planned, draw } = setUpRun('naive', workQueueStage);
  let scene: Scene;
  beforeAll(() => {
    to(9_000);
    scene = draw();
  });
  const nodeOf = (address: string) => scene.nodes.find((node) => node.address === address)!;

  it('gives a tap on a node to that node, even under another’s label', () => {
    const [first, second] = [nodeOf('worker-1'), nodeOf('worker-2')];
    const crowded = [{ ...first, box: second.box }, second];
    expect(findToolTarget(crowded, [], getCentre(second.body), 'touch')).toEqual({
      kind: 'process',
      address: 'worker-2',
    });
  });

  it('draws the same nodes with a reused layout as with a new one', () => {
    const { to, planned, draw } = setUpRun('naive', workQueueStage);
    const getMarks = ({ nodes }: Scene) => nodes.map(({ marks }) => marks);
    to(9_000);
    const plan = planned();
    const before = getMarks(draw(plan));
    to(12_000);
    const after = getMarks(draw(plan));
    expect(after).not.toEqual(before);
    const fresh = setUpRun('naive', workQueueStage);
    fresh.to(12_000);
    expect(after).toEqual(getMarks(fresh.draw()));
  });

  it('positions a message by the elapsed fraction of its latency', () => {
    const card = scene.sprites.find(({ kind, appearance }) => kind === 'message' && appearance.form === 'card')!;
    const { startMicros, endMicros, points } = card;
    const middle = getSpritePosition(card, (startMicros + endMicros) / 2)!;
    expect(distance(middle, points[(points.length - 1) / 2]!)).toBeLessThan(0.5);
  });

  it('lets a finger miss a worker by more than a mouse', () => {
    const { box } = nodeOf('worker-2');
    const beside = { x: box.x + box.width + 15, y: box.y + 8 };
    expect(findToolTarget(scene.nodes, [], beside, 'touch')).toEqual({ kind: 'process', address: 'worker-2' });
    expect(findToolTarget(scene.nodes, [], beside, 'mouse')).toBeUndefined();
  });

  it('moves between neighbours with the arrow keys', () => {
    const { nodes } = scene;
    expect(findNeighbour(nodes, 'worker-2', 'down')).toBe('worker-3');
    expect(findNeighbour(nodes, 'worker-2', 'right')).toBe('result-store');
    expect(findNeighbour(nodes, 'broker', 'left')).toBe('producer-1');
    expect(findNeighbour(nodes, 'producer-1', 'left')).toBeUndefined();
  });

  it('shows flows when playback is too fast for individual messages', () => {
    expect(scene.flows).toEqual([]);
    const { sprites, flows } = draw(planned(), { speed: 20 });
    expect(sprites.filter(({ kind }) => kind === 'message')).toEqual([]);
    expect(flows.length).toBeGreaterThan(0);
  });

  it('lands a falling job in its slot on the floor', () => {
    const [floor] = scene.staticObjects;
    const fallen = scene.sprites.find(({ key }) => key.startsWith('f'))!;
    const place = floor!.cards.find(({ jobId }) => jobId === fallen.jobId)!;
    expect(distance(getSpritePosition(fallen, fallen.endMicros)!, getCentre(place.box))).toBeLessThan(0.5);
  });
});

describe('a partitioned pipeline', () => {
  const isInItsPartitionGroup = ({ partitionGroups, placements: places }: SceneLayout): boolean =>
    partitionGroups.every(({ members, box }) => members.every((one) => contains(box, places.get(one)!.body)));

  it('moves each side to its own partition group', () => {
    const away = ['worker-1', 'worker-2'];
    const { to, planned } = setUpRun('naive', workQueueStage, [
      { atMs: 3_000, do: 'partition', sides: [away, ['rest']] },
    ]);
    to(3_000);
    const plan = planned();
    expect(plan.partitionGroups.map(({ members }) => members)).toContainEqual(away);
    const everybody = [...plan.placements.keys()].filter((one) => one !== 'floor');
    expect(plan.partitionGroups.flatMap(({ members }) => members).toSorted()).toEqual(everybody.toSorted());
    expect(isInItsPartitionGroup(plan)).toBe(true);
  });

  it('splits the coordinators when the other processes reach both sides', () => {
    const { to, planned } = setUpRun('bully', leaderElectionStage);
    to(9_000);
    const plan = planned();
    expect(plan.partitionGroups.map(({ members }) => members.length)).toEqual([3, 2]);
    expect(isInItsPartitionGroup(plan)).toBe(true);
  });
});

it('gives each mark a unique key, even if a job is drawn twice', () => {
  const pen = new Painter(1, 14);
  for (const id of [6, 7, 6, 6]) pen.card({ id }, { x: 0, y: 0 });
  const keys = pen.marks.map(({ key }) => key);
  expect(new Set(keys).size).toBe(4);
});

it('lays out the largest allowed ring without testing every edge against every label', () => {
  const members = Array.from({ length: 35 }, (_, place) => `server-${place + 1}`);
  const { min } = Math;
  let calls = 0;
  Math.min = (...values) => {
    calls++;
    return min(...values);
  };
  try {
    const box = { x: 20, y: 60, width: 760, height: 560 };
    placeRing({ shape: disc, members, as: 'ring' } as never, box, [], { unit: 1, labelUnit: 1 });
  } finally {
    Math.min = min;
  }
  // Count calls instead of timing: each non-trivial segment intersection test calls `Math.min`.
  expect(calls).toBeLessThan(4_000_000);
});

it('keeps an upright phone’s picture vertical however low it is, but not a comparison’s side on a laptop', () => {
  const viewport = { size: { width: 390, height: 200 }, unit: 1, insets: { top: 0, bottom: 0 } };
  expect(getMainAxis({ ...viewport, isUpright: true })).toBe('y');
  expect(getMainAxis(viewport)).toBe('x');
});
