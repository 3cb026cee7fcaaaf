import { describe, expect, it } from 'vitest';
import type { Scene } from '#engine/scene/scene.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { type StreamsTotals, streamsTotals } from '#worlds/streams/model/metrics/totals.ts';
import type { View } from '#worlds/streams/model/types.ts';
import { getForecast } from '#worlds/streams/picture/forecast.ts';
import { getPreset, getTexts, LAPTOP, PHONE, runTo } from './support.ts';

function createScenario(parameters: Scenario['parameters'], script: Scenario['script'] = []): Scenario {
  const base = getPreset('crash-before-commit');
  return { ...base, parameters: { ...base.parameters, ...parameters }, script };
}

const kill = (atMs: number) => ({ atMs, do: 'crash', target: 'consumer-1' });
const sorted = (ids: Iterable<number>) => [...new Set(ids)].sort((a, b) => a - b);

const getNode = ({ nodes }: Scene, address: string) => nodes.find((node) => node.address === address)!;

/** The texts of each node at one instant. */
function readStage(scenario: Scenario, atMs: number, viewport = LAPTOP) {
  const { scene } = runTo(scenario, atMs).draw(viewport);
  return { scene, texts: (address: string) => getTexts(getNode(scene, address).marks) };
}

/** What the stage foretells at one instant, and what has happened 30 s later. */
function compareForecast(scenario: Scenario, atMs: number) {
  const { run } = runTo(scenario, atMs);
  const getView = () => run.view as View;
  const getTracker = () => (run.foldState(streamsTotals.id) as StreamsTotals).tracker;
  const getLost = () => [...getTracker().lost.values()].map(({ itemId }) => itemId);
  const getRepeats = () => {
    const rows = [...(getProcess(getView(), 'result-store')?.disk?.ledger.values() ?? [])];
    return new Map(rows.map(({ itemId, times, recognised }) => [itemId, times + recognised - 1]));
  };
  const { again, doomed } = getForecast(getView(), getTracker());
  const foretold = { again: sorted(again), lost: sorted([...getLost(), ...doomed]) };
  const before = getRepeats();
  run.runUntil(msToMicros(atMs + 30_000));
  const repeated = [...getRepeats()].filter(([id, count]) => count > (before.get(id) ?? 0)).map(([id]) => id);
  return { foretold, happened: { again: sorted(repeated), lost: sorted(getLost()) } };
}

describe('the forecast', () => {
  it.each([
    ['after', 'again'],
    ['auto', 'again'],
    ['withResult', 'again'],
    ['before', 'lost'],
    ['background', 'lost'],
  ] as const)('is right from the instant of a kill, with commit %s', (commit, harm) => {
    let harmed = 0;
    for (let atMs = 4_010; atMs < 7_000; atMs += 170) {
      const scenario = createScenario({ commit, processingMs: 700, autoCommitMs: 2_000, itemCount: 14 }, [kill(atMs)]);
      const { foretold, happened } = compareForecast(scenario, atMs);
      expect(foretold, `killed at ${atMs} ms`).toEqual(happened);
      harmed += happened[harm].length;
    }
    expect(harmed).toBeGreaterThan(0);
  });

  it('names what a zombie will repeat, once it is out of the group', () => {
    const pause = { atMs: 6_000, do: 'pause', target: 'consumer-1', forMs: 10_000 };
    for (const atMs of [12_500, 15_500]) {
      const { foretold, happened } = compareForecast(
        createScenario({ commit: 'after', processingMs: 700, itemCount: 14 }, [pause]),
        atMs,
      );
      expect(foretold).toEqual(happened);
      expect(happened.again).not.toEqual([]);
    }
  });

  it.each([
    ['zombie', 6_000],
    ['rebalance-loop', 12_000],
    ['overtaken', 12_000],
  ])('foretells only what then happens in %s', (preset, fromMs) => {
    let count = 0;
    for (let atMs = fromMs; atMs < fromMs + 12_000; atMs += 1_130) {
      const { foretold, happened } = compareForecast(getPreset(preset), atMs);
      expect(happened.again, `at ${atMs} ms`).toEqual(expect.arrayContaining(foretold.again));
      expect(happened.lost, `at ${atMs} ms`).toEqual(expect.arrayContaining(foretold.lost));
      count += foretold.again.length + foretold.lost.length;
    }
    expect(count).toBeGreaterThan(0);
  });

  it('foretells nothing in a healthy run', () => {
    for (let atMs = 2_000; atMs < 7_000; atMs += 430)
      expect(compareForecast(createScenario({ itemCount: 10 }), atMs).foretold).toEqual({ again: [], lost: [] });
  });
});

describe('the stage', () => {
  const crash = createScenario({}, [kill(9_500)]);

  it('shows offsets, keys, the lag and the owner', () => {
    const texts = readStage(crash, 9_400).texts('broker');
    expect(texts).toEqual(
      expect.arrayContaining(['records of Ada and Dev', 'only consumer 1 reads it', 'offset', 'Ada']),
    );
    expect(texts.filter((text) => /^(committed|at \d)/.test(text))).toHaveLength(3);
    expect(texts.filter((text) => text.startsWith('lag'))).toHaveLength(3);
  });

  it('marks the records that will be processed twice, in the partitions and in the album', () => {
    const { texts, scene } = readStage(crash, 9_500);
    expect(texts('broker')).toEqual(expect.arrayContaining(['will repeat', 'consumer 1 crashed, but still owns it']));
    expect(texts('result-store').slice(-2)).toEqual(['will repeat', '4']);
    expect(getNode(scene, 'result-store').state).toMatch(/records \d+, \d+, \d+, \d+ will be processed again/);
    const phone = readStage(crash, 9_500, PHONE);
    expect(phone.texts('broker').join()).toMatch(/will be a duplicate|will repeat/);
    expect(phone.texts('result-store').join()).toContain('4 will repeat');
  });

  it('says that an idempotent album will ignore them', () => {
    const texts = readStage(createScenario({ idempotent: true }, [kill(9_500)]), 9_500).texts('broker');
    expect(texts.join()).toContain('ignored');
    expect(texts.join()).not.toMatch(/be a duplicate|twice/);
  });

  it('says why a partition has no owner, and whom the rebalance waits for', () => {
    const { run, draw } = runTo(crash, 14_000);
    const isRebalancing = () => getNode(draw(LAPTOP).scene, 'coordinator').state.includes('rebalancing');
    for (let atMs = 14_000; atMs < 17_000 && !isRebalancing(); atMs += 50) run.runUntil(msToMicros(atMs));
    const { scene } = draw(LAPTOP);
    expect(getNode(scene, 'coordinator').state).toBe(
      'the group is rebalancing from generation 1 to 2, waiting for consumer 2',
    );
    expect(getNode(scene, 'consumer-1').state).toBe('crashed, no heartbeat for 6 s: out of the group');
    expect(getTexts(getNode(scene, 'broker').marks)).toContain('no owner: consumer 1 crashed');
  });

  it('sets a zombie’s belief against the real owner', () => {
    const pause = { atMs: 6_000, do: 'pause', target: 'consumer-1', forMs: 10_000 };
    const { scene } = readStage(createScenario({}, [pause]), 15_000);
    expect(getNode(scene, 'consumer-1').state).toContain('thinks it still owns partitions 0, 1');
    expect(getNode(scene, 'broker').state).toMatch(/Consumer 2 owns it; consumer 1/);
  });

  it('calls a partition blocked during the retries and between them', () => {
    const { run, draw } = runTo(createScenario({ poisonItems: [8] }), 8_000);
    for (let atMs = 8_000; atMs < 11_000; atMs += 150) {
      run.runUntil(msToMicros(atMs));
      expect(getNode(draw(LAPTOP).scene, 'broker').state, `at ${atMs} ms`).toContain('Blocked: record 8 has failed');
    }
  });

  it.each([
    { screen: 'laptop', viewport: LAPTOP },
    { screen: 'phone', viewport: PHONE },
  ])('shows the lag and the owner of 32 partitions at full text size on a $screen', ({ viewport }) => {
    const { scene, texts } = readStage(createScenario({ partitions: 32, consumers: 12 }), 2_000, viewport);
    expect(texts('broker').filter((text) => /^(P|partition )\d+$/.test(text))).toHaveLength(32);
    expect(texts('broker').filter((text) => /^(lag )?\d+$/.test(text))).toHaveLength(32);
    expect(texts('broker').filter((text) => /(C|consumer )12\b/.test(text))).toHaveLength(2);
    const sizes = getNode(scene, 'broker').marks.flatMap(({ attributes }) => attributes.fontSize ?? []);
    expect(Math.min(...sizes.map(Number))).toBeGreaterThanOrEqual(12);
  });

  it('counts the records beyond its window', () => {
    const { texts } = readStage(createScenario({ partitions: 1, consumers: 1 }, [kill(300)]), 20_000);
    const lag = Number(/^lag: (\d+)/.exec(texts('broker').find((text) => text.startsWith('lag'))!)![1]);
    const hidden = Number(texts('broker').find((text) => text.startsWith('+')));
    const shown = texts('broker').filter((text) => /^(Ada|Ben|Gus|Dev|Cleo|Kai)$/.test(text)).length;
    expect(shown + hidden).toBe(lag);
  });

  it('has a retry topic and dead letters only where they are used', () => {
    const getTitles = (parameters: Scenario['parameters']) => {
      const { nodes, staticObjects } = readStage(createScenario(parameters), 1_000).scene;
      const texts = [...nodes, ...staticObjects].flatMap(({ marks }) => getTexts(marks));
      return ['retry topic', 'dead letters'].filter((title) => texts.includes(title));
    };
    expect(getTitles({ poisonItems: [8] })).toEqual([]);
    expect(getTitles({ poisonItems: [8], onFailure: 'deadLetter' })).toEqual(['dead letters']);
    expect(getTitles({ poisonItems: [8], onFailure: 'retryTopic', poisonFailures: 1 })).toEqual(['retry topic']);
  });
});
