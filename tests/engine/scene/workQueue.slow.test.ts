import { describe, expect, it } from 'vitest';
import { getDrawnLinks } from '#engine/scene/cuts.ts';
import type { Scene } from '#engine/scene/scene.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { getNarration } from '../../support/sharedRuns.ts';
import { findCutOffText, findHiddenCuts, findLayoutProblems } from './layoutProblems.ts';
import { createViewport, getFadedIds, getPreset, getTexts, LAPTOP, runTo, SCREENS } from './support.ts';

/** One side of a comparison on a laptop. */
const ONE_SIDE = createViewport(938, 406);

const getSide = (id: string, side: 'first' | 'second') => getSideScenario(getPreset(id), side);
const getNode = ({ nodes }: Scene, address: string) => nodes.find((node) => node.address === address)!;
const getLabels = (scene: Scene, address: string) => getTexts(getNode(scene, address).marks);
const drawSide = (scenario: Scenario, atMs: number) => runTo(scenario, atMs).draw(ONE_SIDE).scene;
const isImported = (jobId: number) => jobId > 9_000;

const change = (scenario: Scenario, parameters: Scenario['parameters'], script: Scenario['script'] = []): Scenario => ({
  ...scenario,
  parameters: { ...scenario.parameters, ...parameters },
  script: [...scenario.script, ...script].toSorted((a, b) => a.atMs - b.atMs),
});

/** The queue's waiting jobs, the next one first. */
const getQueuedIds = (scene: Scene) =>
  getNode(scene, 'broker')
    .cards.toSorted((a, b) => b.box.x - a.box.x)
    .map(({ jobId }) => jobId)
    .filter((jobId) => !getFadedIds(getNode(scene, 'broker')).includes(jobId));

describe('hidden jobs', () => {
  const oneJob = (parameters: Scenario['parameters'], script?: Scenario['script']) =>
    change(
      { ...getPreset('exponential'), script: [] },
      { itemCount: 1, failureProbability: 0, processingMs: 20_000, visibilityTimeoutMs: 30_000, ...parameters },
      script,
    );

  it.each(Object.entries(SCREENS))('are faded, and their timeout runs down, on a %s', (_, { single, compared }) => {
    const { draw } = runTo(oneJob({}), 8_000);
    for (const { scene } of [draw(single), draw(compared, true), draw(single, false, { isPlayground: true })]) {
      const queue = getNode(scene, 'broker');
      expect(getFadedIds(queue)).toEqual([1]);
      expect(queue.gauges.map(({ startMicros, endMicros }) => endMicros - startMicros)).toEqual([30_000_000]);
      expect(getLabels(scene, 'broker')).not.toContain('empty');
    }
  });

  it('leave the queue empty if a worker deletes first', () => {
    expect(getLabels(drawSide(oneJob({ retryStrategy: 'none' }), 8_000), 'broker')).toEqual(['queue', 'empty']);
  });

  it('keep the queue from being empty after their worker has crashed', () => {
    const scene = drawSide(oneJob({}, [{ atMs: 7_000, do: 'crash', target: 'busy-worker' }]), 8_000);
    expect(getFadedIds(getNode(scene, 'broker'))).toEqual([1]);
    expect(getLabels(scene, 'broker')).not.toContain('empty');
  });

  it('stay in view beside a backlog', () => {
    const scene = drawSide(oneJob({ itemCount: 30, arrivalRatePerSecond: 10, workers: 3 }), 8_000);
    expect(getFadedIds(getNode(scene, 'broker'))).toHaveLength(3);
    expect(getLabels(scene, 'broker').join()).toMatch(/3 [\w, ]*(hidden from|reserved)/);
  });
});

describe('a bulk import', () => {
  const inOrder = getSide('noisy-tenant', 'first');

  it('gives the queue 60 % of the width, before the import begins', () => {
    expect(getNode(drawSide(inOrder, 0), 'broker').body.width).toBeGreaterThanOrEqual(0.6 * 938);
  });

  it('shows all waiting jobs, and the waits of the other tenants behind the import', () => {
    const scene = drawSide(inOrder, 8_000);
    expect(getQueuedIds(scene).map(isImported)).toEqual([...Array(18).fill(true), false, false]);
    expect(getLabels(scene, 'broker')).toEqual(
      expect.arrayContaining(['20 waiting, 3 reserved', 'waits 3.9 s', 'waits 1.9 s']),
    );
    expect(getLabels(scene, 'result-store')).toEqual(['album', '10 done']);
    expect(scene.expiresAtMicros).toBe(8_100_000);
  });

  it('puts another tenant in front in a fair queue', () => {
    expect(
      getQueuedIds(drawSide(getSide('noisy-tenant', 'second'), 4_150))
        .slice(0, 2)
        .map(isImported),
    ).toEqual([false, true]);
  });

  it('shows 40 jobs of a larger import, and counts the rest', () => {
    const scene = drawSide(change(inOrder, {}, [{ atMs: 3_000, do: 'bulkImport', count: 100 }]), 3_500);
    const waiting = Number.parseInt(getNode(scene, 'broker').state, 10);
    expect(getQueuedIds(scene)).toHaveLength(40);
    expect(getLabels(scene, 'broker')).toContain(`+${waiting - 40}`);
  });

  it.each([
    ['noisy-tenant', change(getPreset('noisy-tenant'), {}, [{ atMs: 5_000, do: 'crash', target: 'worker-1' }])],
    ['cloud-tasks-rate', getPreset('cloud-tasks-rate')],
    ['whole-batch', change(getPreset('whole-batch'), {}, [{ atMs: 0, do: 'bulkImport', count: 20 }])],
  ])('has no job numbers in the picture or the captions of %s', (_, scenario) => {
    const captions = getNarration(scenario).captions.map(({ text }) => text);
    const labels = drawSide(scenario, 5_000).nodes.flatMap(({ marks }) => getTexts(marks));
    expect(captions.join(' ')).toMatch(/import job/);
    expect([...captions, ...labels].filter((text) => /9\d{3}/.test(text))).toEqual([]);
  });
});

describe('rate limits', () => {
  const [unlimited, limited] = [getSide('cloud-tasks-rate', 'first'), getSide('cloud-tasks-rate', 'second')];

  it('draws a token bucket only with a dispatch rate', () => {
    expect(getLabels(drawSide(unlimited, 5_000), 'broker')).not.toContain('token bucket');
    expect(getLabels(drawSide(limited, 0), 'broker')).toEqual(
      expect.arrayContaining(['token bucket', '2 tokens/s, holds 1', 'full']),
    );
  });

  it('counts down to the next token', () => {
    // The import reaches the queue at 3.1 s, and takes a token every half second from then on.
    expect(getLabels(drawSide(limited, 5_400), 'broker')).toContain('next token in 0.2 s');
  });

  it('shows each refused call in its second', () => {
    const { run, draw } = runTo(unlimited, 0);
    const shown = [4_999, 9_999, 14_999].flatMap((atMs) => {
      run.runUntil(atMs * 1_000);
      return getLabels(draw(ONE_SIDE).scene, 'photo-store').filter((text) => /^\d+$/.test(text));
    });
    expect(shown.reduce((sum, count) => sum + Number(count), 0)).toBe(44);
  });

  it('has one tally for the album and the floor', () => {
    const scene = drawSide(unlimited, 30_000);
    expect(getLabels(scene, 'result-store')).toContain('12 lost');
    expect(scene.staticObjects.map(({ key }) => key)).toEqual(['legend']);
  });

  it('counts refused calls in the headline', () => {
    const metrics = new Map([['callsRefused', { value: 18 }]]) as never;
    expect(getWorld('work-queue')!.headline(unlimited.headline!, metrics, true)).toBe('18 refused');
  });
});

describe('a pool of workers', () => {
  const countEdges = (scenario: Scenario) => {
    const { run, draw } = runTo(scenario, 1_000);
    const links = getDrawnLinks(draw(LAPTOP).layout, run.view.rules());
    return new Set(links.filter(({ from }) => from === 'broker').map(({ edge }) => edge.d)).size;
  };

  it('shares one link to the queue from seven workers on, and from six with a photo store', () => {
    expect([6, 7, 12].map((workers) => countEdges(change(getPreset('naive'), { workers })))).toEqual([6, 1, 1]);
    expect([5, 6, 12].map((workers) => countEdges(change(getPreset('herd'), { workers })))).toEqual([5, 1, 1]);
  });

  it('draws a cut link by itself', () => {
    expect(countEdges(change(getPreset('herd'), {}, [{ atMs: 0, do: 'cut', from: 'worker-8', to: 'broker' }]))).toBe(2);
  });

  it('leaves room for all twelve retries of the herd', () => {
    expect(getQueuedIds(runTo(getPreset('herd'), 5_000).draw(SCREENS.laptop.single).scene)).toHaveLength(12);
  });
});

it.each(['github-2018-webhooks', 'square-2017', 'sandbox-queue'])('in %s, the lane gets the spare width', (id) => {
  const { scene } = runTo(getPreset(id), 0).draw(LAPTOP, false, { isPlayground: id === 'sandbox-queue' });
  expect(getNode(scene, 'broker').body.width).toBeGreaterThan(2 * getNode(scene, 'result-store').body.width);
});

const SIZES = {
  laptop: { ...SCREENS.laptop.single, leastPx: 14, discPx: 0 },
  'one side': { ...ONE_SIDE, leastPx: 14, discPx: 0 },
  projector: { ...SCREENS.projector.single, leastPx: 14, discPx: 0 },
  phone: { ...SCREENS.phone.single, leastPx: 12, discPx: 0 },
};

const CHANGES: [name: string, parameters: Scenario['parameters'], script?: Scenario['script']][] = [
  ['no change', {}],
  ['one worker', { workers: 1 }],
  ['16 workers', { workers: 16 }],
  ['a large bucket', { dispatchRatePerSecond: 0.5, dispatchBurst: 100 }],
  ['a large quota', { dependencyConcurrency: 6, dependencyRatePerSecond: 50 }],
  ['dead letters', { maxReceiveCount: 2, failureProbability: 0.5 }],
  ['prefetching', { fetchCount: 3, workers: 3 }],
  ['a large import', {}, [{ atMs: 1_000, do: 'bulkImport', count: 300 }]],
  ['crashes', {}, ['worker-2', 'broker', 'result-store'].map((target) => ({ atMs: 4_000, do: 'crash', target }))],
  ['a cut link', {}, [{ atMs: 1_000, do: 'cut', from: 'worker-2', to: 'broker' }]],
  ['a partition', {}, [{ atMs: 1_000, do: 'partition', sides: [['worker-2'], ['rest']] }]],
];

describe.each(['noisy-tenant', 'cloud-tasks-rate', 'herd'])('%s', (id) => {
  const preset = getPreset(id);
  it.each(CHANGES)('cuts nothing off with %s', (_, parameters, script) => {
    const { run, draw } = runTo(change(preset.compare ? getSide(id, 'second') : preset, parameters, script), 0);
    const problems = [0, 3_600, 5_000, 13_000].flatMap((atMs) => {
      run.runUntil(atMs * 1_000);
      return Object.entries(SIZES).flatMap(([name, screen]) => {
        const { scene, layout } = draw(screen);
        return [
          ...findLayoutProblems(scene, layout, run.view, screen),
          ...findCutOffText(scene, layout),
          ...findHiddenCuts(scene, layout, run.view),
        ].map((problem) => `${name}: ${problem}`);
      });
    });
    expect([...new Set(problems)]).toEqual([]);
  });
});
