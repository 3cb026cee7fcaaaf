import { describe, expect, it } from 'vitest';
import type { Scene } from '#engine/scene/scene.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { ALBUM, getAlbumGaps } from '#worlds/load-balancing/picture/albumGaps.ts';
import { countDeadAttempts } from '#worlds/load-balancing/picture/autoscalerGauge.ts';
import type { Context } from '#worlds/load-balancing/picture/clusterProps.ts';
import { getTotals } from '#worlds/load-balancing/picture/laneProps.ts';
import { findCutOffText, findLayoutProblems } from './layoutProblems.ts';
import { getPreset, getTexts, runTo, SCREENS } from './support.ts';

const set = (atMs: number, parameter: string, value: number) => ({ atMs, do: 'set', parameter, value });
const act = (atMs: number, verb: string, target: string) => ({ atMs, do: verb, target });
const cut = (atMs: number, from: string, to: string) => ({ atMs, do: 'cut', from, to });

function playOverload(script: Scenario['script'], atMs: number) {
  const { run, draw } = runTo({ ...getPreset('sandbox-overload'), script }, atMs);
  const getContext = () => ({ view: run.view, fold: (id) => run.foldState(id) }) as Context;
  return { run, draw, getContext };
}

function readNumbers({ nodes, staticObjects }: Scene, ...keys: string[]): number[] {
  const objects = [...nodes, ...staticObjects].filter(({ key }) => keys.includes(key));
  const text = objects.flatMap(({ marks }) => getTexts(marks)).join(' ');
  return (text.match(/[\d.]+/g) ?? []).map(Number);
}

const TWO_CRASHES = [
  act(8_000, 'crash', 'worker-1'),
  act(9_000, 'crash', 'worker-2'),
  set(16_000, 'scaleEveryMs', 2_000),
];
const STORM = [set(7_000, 'maxAttempts', 3), set(7_000, 'arrivalRatePerSecond', 8)];

describe('the autoscaler', () => {
  it.each(Object.entries(SCREENS))('shows on the %s that it still counts the jobs that were lost', (_, { single }) => {
    const { getContext, draw } = playOverload(TWO_CRASHES, 32_000);
    // Each of the two workers has lost five jobs. Four others are under way.
    expect(countDeadAttempts(getContext())).toEqual({ lost: 10, done: 0 });
    const { scene } = draw(single, false, { isPlayground: true });
    expect(readNumbers(scene, 'autoscaler')).toEqual(expect.arrayContaining([14, 10, 8]));
  });

  it('tells a lost reply from a lost job', () => {
    const oneWay = { ...cut(8_000, 'worker-1', 'dispatcher'), bothWays: false };
    const { lost, done } = countDeadAttempts(playOverload([oneWay], 20_000).getContext());
    expect(lost).toBe(0);
    expect(done).toBeGreaterThan(0);
  });

  it('counts nothing as lost while workers are only frozen, or reset their connections', () => {
    const script = [act(8_000, 'pause', 'worker-1'), { ...act(8_000, 'crash', 'worker-2'), processOnly: true }];
    const { run, getContext } = playOverload(script, 8_000);
    for (let atMicros = 8e6; atMicros < 15e6; atMicros += 50_000) {
      run.runUntil(atMicros);
      expect(countDeadAttempts(getContext())).toEqual({ lost: 0, done: 0 });
    }
  });
});

describe('the album', () => {
  it.each([
    { when: 'workers crash', script: TWO_CRASHES, kind: 'inTime' },
    { when: 'retries end during a storm', script: [...STORM, set(15_000, 'maxAttempts', 1)], kind: 'inTime' },
    { when: 'replies are dropped', script: [cut(8_000, 'worker-1', 'clients')], kind: 'inTime' },
    { when: 'the clients are frozen', script: [act(8_000, 'pause', 'clients')], kind: 'inTime' },
    { when: 'results are dropped', script: [cut(8_000, 'worker-1', 'results')], kind: 'missing' },
    {
      when: 'it crashes',
      script: [...STORM, act(14_000, 'crash', 'results'), act(15_000, 'restart', 'results')],
      kind: 'missing',
    },
  ])('accounts for its whole difference from Done in time when $when', ({ script, kind }) => {
    const { run, getContext } = playOverload(script, 0);
    for (let atMicros = 0; atMicros <= 40e6; atMicros += 70_000) {
      run.runUntil(atMicros);
      const context = getContext();
      const { album, counts } = getTotals(context.fold);
      const unconfirmed = album.late.size + album.unanswered.size;
      const { inTime = ALBUM.getProps(context).count - unconfirmed, missing = album.missing.size } =
        getAlbumGaps(context);
      expect(inTime + missing).toBe(counts.inTime);
    }
    expect(getAlbumGaps(getContext())).toHaveProperty(kind, expect.any(Number));
  });

  it('has no note in a healthy run', () => {
    const { run, getContext } = playOverload([], 0);
    for (let atMicros = 0; atMicros <= 10e6; atMicros += 30_000) {
      run.runUntil(atMicros);
      expect(getAlbumGaps(getContext())).toEqual({});
    }
  });

  it.each(Object.entries(SCREENS))(
    'shows on the %s how many of its 81 jobs were in time, and no other figure',
    (_, { single }) => {
      const { draw, getContext } = playOverload(TWO_CRASHES, 32_000);
      const { scene } = draw(single, false, { isPlayground: true });
      const numbers = readNumbers(scene, 'results', 'album notes');
      expect(numbers[0]).toBe(getTotals(getContext().fold).counts.inTime);
      expect(numbers).not.toContain(81);
      // That many came too late, which is only a part of those that timed out.
      expect(numbers).not.toContain(19);
    },
  );

  it.each(Object.entries(SCREENS))('has room on the %s for both figures', (_, { single }) => {
    const script = [...TWO_CRASHES, cut(24_000, 'worker-3', 'results'), cut(24_000, 'worker-4', 'clients')];
    const { run, draw, getContext } = playOverload(script, 40_000);
    expect(getAlbumGaps(getContext())).toEqual({ inTime: expect.any(Number), missing: expect.any(Number) });
    const { scene, layout } = draw(single, false, { isPlayground: true });
    const screen = { ...single, leastPx: 12, discPx: 0 };
    expect([...findLayoutProblems(scene, layout, run.view, screen), ...findCutOffText(scene, layout)]).toEqual([]);
  });
});
