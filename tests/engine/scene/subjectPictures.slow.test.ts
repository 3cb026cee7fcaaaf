import { describe, expect, it } from 'vitest';
import type { Mark, Scene } from '#engine/scene/scene.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { withTerms } from '#engine/simulation/scenarios/worldTerms.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { findCutOffText, findHiddenCuts, findLayoutProblems, type Screen } from './layoutProblems.ts';
import { createViewport, getPreset, getTexts, runTo } from './support.ts';

/* The pictures that a run's parameters select: nodes with pods, leases, and a large group of coordinators. */

const SCREENS = {
  laptop: { ...createViewport(938, 406), leastPx: 14, discPx: 0 },
  'half a laptop': { ...createViewport(469, 302), leastPx: 14, discPx: 0 },
  projector: { ...createViewport(813, 460), unit: 1.22, leastPx: 17, discPx: 0 },
  phone: { ...createViewport(390, 340), isPhone: true, isUpright: true, leastPx: 12, discPx: 0 },
} as const satisfies { readonly [name: string]: Screen };

type Change = {
  readonly side?: 'first' | 'second';
  readonly parameters?: Scenario['parameters'];
  readonly script?: readonly object[];
};

function getScenario(id: string, { side = 'first', parameters, script = [] }: Change = {}): Scenario {
  const preset = getPreset(id);
  const base = preset.compare ? getSideScenario(preset, side) : preset;
  const entries = [...base.script, ...script] as (Scenario['script'][number] & { atMs: number })[];
  return {
    ...base,
    parameters: { ...base.parameters, ...parameters },
    script: entries.sort((a, b) => a.atMs - b.atMs),
  };
}

/** Starts a run, and returns a function that advances it and draws it in its own terms. */
function start(scenario: Scenario) {
  const { run, draw } = runTo(scenario, 0);
  const { terms } = withTerms(getWorld(scenario.world)!, scenario);
  return (atMs: number, screen: Screen = SCREENS.laptop) => {
    run.runUntil(msToMicros(atMs));
    return { ...draw(screen, false, { terms }), view: run.view };
  };
}

const drawAt = (id: string, atMs: number, change?: Change): Scene => start(getScenario(id, change))(atMs).scene;
const getNode = ({ nodes }: Scene, address: string) => nodes.find((node) => node.address === address)!;
const getNodeTexts = (scene: Scene, address: string) => getTexts(getNode(scene, address).marks);
const flatten = (marks: readonly Mark[]): Mark[] => marks.flatMap((mark) => [mark, ...flatten(mark.marks ?? [])]);

describe('nodes with pods', () => {
  const getPodBox = (scene: Scene, address: string) =>
    getNode(scene, address).cards.find(({ jobId }) => jobId === 8)!.box;

  it('draw a Pending pod above the nodes, exactly as wide as it is on a node', () => {
    const spread = drawAt('pending-pod', 14_000);
    const pending = getPodBox(spread, 'dispatcher');
    const running = getPodBox(drawAt('pending-pod', 14_000, { side: 'second' }), 'worker-3');
    expect(pending.width).toBeCloseTo(running.width);
    expect(pending.x).toBeCloseTo(running.x);
    expect(pending.y + pending.height).toBeLessThan(getNode(spread, 'worker-1').body.y);
    expect(pending.width / getNode(spread, 'worker-1').cards[0]!.box.width).toBeCloseTo(4, 0);
  });

  it('count the free CPUs of each node, and no card travels', () => {
    const draw = start(getScenario('pending-pod'));
    for (let atMs = 9_000; atMs < 12_000; atMs += 130) {
      const { scene } = draw(atMs);
      const nodes = ['worker-1', 'worker-2', 'worker-3'];
      const free = nodes.map((address) => 4 - getNode(scene, address).cards.length);
      for (const [i, address] of nodes.entries()) expect(getNodeTexts(scene, address)).toContain(`${free[i]} free`);
      const total = free[0]! + free[1]! + free[2]!;
      expect(getNodeTexts(scene, 'dispatcher')).toContain(
        `${total} CPUs are free, but at most ${Math.max(...free)} on one node.`,
      );
      expect(scene.sprites).toEqual([]);
    }
  });

  it('open with the 7 of 12 CPUs in use that the question names', () => {
    const scene = drawAt('pending-pod', getPreset('pending-pod').opensAtMs ?? 0);
    expect(getNodeTexts(scene, 'dispatcher')).toContain('5 CPUs are free.');
  });

  it('count the wait up without an event', () => {
    // Pod 8 is created at 8 s.
    const scene = drawAt('pending-pod', 14_700);
    expect(getNodeTexts(scene, 'dispatcher')).toContain('for 6 s');
    expect(scene.expiresAtMicros).toBe(msToMicros(15_000));
  });

  it('draw a pod that is larger than any node wider than their CPUs', () => {
    const scene = drawAt('pending-pod', 14_000, { parameters: { videoCpus: 6 } });
    expect(getPodBox(scene, 'dispatcher').width / getNode(scene, 'worker-1').cards[0]!.box.width).toBeCloseTo(6, 0);
    expect(getNodeTexts(scene, 'dispatcher')).toContain('No node has 6 CPUs.');
  });

  it('do not count the CPUs of a crashed node as free', () => {
    const script = ['worker-1', 'worker-2', 'worker-3'].map((target) => ({ atMs: 13_000, do: 'crash', target }));
    expect(getNodeTexts(drawAt('pending-pod', 13_100, { script }), 'dispatcher')).toContain('No CPU is free.');
  });
});

describe('leases', () => {
  /** The owner and the state of each lease, after the heading. */
  const getLeases = (scene: Scene) => getNodeTexts(scene, 'coordinator').slice(1);
  const getOutlinedIds = (scene: Scene) =>
    getNode(scene, 'broker')
      .marks.filter(({ marks = [] }) =>
        flatten(marks).some(({ attributes }) => attributes.stroke === 'var(--state-duplicate)'),
      )
      .map(({ key }) => key);

  it('are just taken over until their new owner renews them', () => {
    const kept = ['consumer 1', 'renewed', 'consumer 1', 'renewed'];
    const draw = start(getScenario('lease-stolen'));
    expect(getLeases(draw(8_000).scene)).toEqual([...kept, ...kept]);
    // Consumer 2 starts at 9 s, and renews every 3.3 s.
    expect(getLeases(draw(12_000).scene)).toEqual([
      ...kept,
      'consumer 2',
      'just taken over',
      'consumer 2',
      'just taken over',
    ]);
    expect(getLeases(draw(13_500).scene)).toEqual([...kept, 'consumer 2', 'renewed', 'consumer 2', 'renewed']);
  });

  it('of a crashed consumer count down, and are then free', () => {
    const draw = start(
      getScenario('lease-stolen', {
        script: [{ atMs: 5_000, do: 'crash', target: 'consumer-1' }],
        parameters: { sessionTimeoutMs: 5_000 },
      }),
    );
    // The last renewal was just after 3.3 s.
    const { scene } = draw(6_000);
    const [ring] = scene.nodes.find(({ address }) => address === 'coordinator')!.gauges;
    const tenths = Math.ceil((ring!.endMicros - msToMicros(6_000)) / 100_000);
    expect(Math.ceil(tenths / 10)).toBe(3);
    expect(getLeases(scene)).toContain(`expires in ${(tenths / 10).toFixed(1)} s`);
    expect(scene.expiresAtMicros).toBeLessThanOrEqual(msToMicros(6_100));
    expect(getLeases(draw(scene.expiresAtMicros / 1_000).scene)).toContain(
      `expires in ${((tenths - 1) / 10).toFixed(1)} s`,
    );
    expect(getLeases(draw(8_950).scene)).toEqual(['free', 'free', 'free', 'free']);
  });

  it.each(['first', 'second'] as const)('outline the four records that were read twice on the %s side', (side) => {
    const draw = start(getScenario('lease-stolen', { side }));
    expect(getOutlinedIds(draw(9_000).scene)).toEqual([]);
    expect(getOutlinedIds(draw(12_000).scene)).toHaveLength(4);
  });

  it.each([
    ['lease-stolen', 'shard'],
    ['defaults-event-hubs', 'partition'],
  ])('leave only the names and the checkpoint in the logs of %s', (id, noun) => {
    const texts = getNodeTexts(drawAt(id, 7_000), 'broker');
    expect(texts).toEqual([...[0, 1, 2, 3].map((number) => `${noun} ${number}`), 'broker', 'checkpoint']);
  });

  it('number the record that the user follows', () => {
    const { draw } = runTo(getScenario('lease-stolen'), 12_000);
    const { scene } = draw(SCREENS.laptop, false, { selection: { kind: 'item', id: 22 } });
    expect(getNodeTexts(scene, 'broker').filter((text) => /^\d+$/.test(text))).toEqual(['22']);
  });
});

describe('coordinators', () => {
  const countCards = (coordinators: number) =>
    drawAt('herd-of-watchers', 9_000, { parameters: { coordinators } }).nodes.flatMap(({ cards }) => cards).length;

  it('leave the jobs in the picture, however many they are', () => {
    expect(countCards(5)).toBeGreaterThan(0);
    expect(countCards(9)).toBeGreaterThan(0);
  });

  it('leave every process but the producer in the picture', () => {
    for (const screen of Object.values(SCREENS)) {
      const { scene, view } = start(getScenario('herd-of-watchers'))(9_000, screen);
      expect(scene.nodes.map(({ address }) => address).toSorted()).toEqual(
        view
          .addresses()
          .filter((address) => address !== 'producer-1')
          .toSorted(),
      );
    }
  });
});

const fault = (action: string, target: string) => ({ atMs: 10_000, do: action, target });
const cut = (from: string, to: string) => ({ atMs: 10_000, do: 'cut', from, to, bothWays: true });
const isolate = (address: string) => ({ atMs: 10_000, do: 'partition', sides: [[address], ['rest']] });
const set = (parameter: string, value: number) => ({ atMs: 10_000, do: 'set', parameter, value });

const CHANGES: readonly (readonly [string, Change])[] = [
  ['pending-pod', { side: 'second' }],
  ['pending-pod', { parameters: { workers: 1, nodeCpus: 1, arrivalRatePerSecond: 20 } }],
  ['pending-pod', { parameters: { workers: 7, nodeCpus: 16, arrivalRatePerSecond: 20 } }],
  ['pending-pod', { parameters: { workers: 12, nodeCpus: 64, videoCpus: 64 } }],
  ['pending-pod', { script: [set('workers', 4), fault('crash', 'worker-2'), fault('pause', 'dispatcher')] }],
  ['pending-pod', { script: [fault('crash', 'dispatcher'), fault('terminate', 'worker-1')] }],
  ['pending-pod', { script: [cut('dispatcher', 'worker-2'), cut('worker-1', 'results'), isolate('worker-3')] }],
  ['lease-stolen', { side: 'second' }],
  ['lease-stolen', { parameters: { partitions: 1, commit: 'after' } }],
  ['lease-stolen', { parameters: { partitions: 8, arrivalRatePerSecond: 20 }, script: [set('consumers', 6)] }],
  ['lease-stolen', { parameters: { poisonItems: [5], onFailure: 'retryTopic', retentionMs: 3_000 } }],
  ['lease-stolen', { parameters: { poisonItems: [5], commit: 'before' }, script: [fault('crash', 'consumer-1')] }],
  ['lease-stolen', { script: [fault('crash', 'coordinator'), fault('pause', 'consumer-2')] }],
  ['lease-stolen', { script: [fault('crash', 'broker'), isolate('consumer-2')] }],
  [
    'lease-stolen',
    { script: [cut('broker', 'consumer-1'), cut('coordinator', 'consumer-2'), cut('consumer-2', 'result-store')] },
  ],
  ['defaults-event-hubs', { script: [fault('crash', 'consumer-1')] }],
  ['herd-cured', {}],
  ['herd-of-watchers', { parameters: { coordinators: 6, workers: 20 } }],
  ['herd-of-watchers', { parameters: { coordinators: 7, strategy: 'heartbeat' }, script: [isolate('coordinator-3')] }],
  [
    'herd-of-watchers',
    { script: [fault('crash', 'storage'), fault('pause', 'coordinator-4'), cut('coordinator-3', 'lock-service')] },
  ],
];

it.each(CHANGES)('%s with %j has no layout problems', (id, change) => {
  const draw = start(getScenario(id, change));
  const problems = [1_000, 9_500, 10_500, 13_000, 16_500].flatMap((atMs) =>
    Object.entries(SCREENS).flatMap(([name, screen]) => {
      const { scene, layout, view } = draw(atMs, screen);
      return [
        ...findLayoutProblems(scene, layout, view, screen),
        ...findCutOffText(scene, layout),
        ...findHiddenCuts(scene, layout, view),
      ].map((problem) => `${name}: ${problem}`);
    }),
  );
  expect([...new Set(problems)]).toEqual([]);
});
