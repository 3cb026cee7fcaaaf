import { describe, expect, it } from 'vitest';
import { getDrawnLinks } from '#engine/scene/cuts.ts';
import { getEdge, pointOnEdge } from '#engine/scene/edges.ts';
import type { Edge } from '#engine/scene/layout.ts';
import { distance, type Point } from '#engine/scene/parts/box.ts';
import type { Mark } from '#engine/scene/scene.ts';
import { mix32 } from '#engine/simulation/kernel/mix32.ts';
import { areConnected } from '#engine/simulation/kernel/network.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getPreset, LAPTOP, PHONE, runTo } from './support.ts';

/** Points along the straight strokes of a mark. */
function samplePath({ attributes }: Mark): Point[] {
  return String(attributes.d)
    .split('M')
    .flatMap((stroke) => {
      const corners = stroke.split('L').map((pair) => pair.split(' ').map(Number) as [number, number]);
      return corners.slice(1).flatMap(([x, y], i) => {
        const [fromX, fromY] = corners[i]!;
        return Array.from({ length: 11 }, (_, k) => ({
          x: fromX + ((x - fromX) * k) / 10,
          y: fromY + ((y - fromY) * k) / 10,
        }));
      });
    });
}

function getGap(points: readonly Point[], edge: Edge): number {
  let gap = Number.POSITIVE_INFINITY;
  for (let px = 0; px <= edge.lengthPx; px += 2) {
    const at = pointOnEdge(edge, px / edge.lengthPx);
    for (const point of points) gap = Math.min(gap, distance(at, point));
  }
  return gap;
}

function findMisplacedMarks(scenario: Scenario, atMs: number): string[] {
  const { run, draw } = runTo(scenario, atMs);
  const rules = run.view.rules();
  return [LAPTOP, PHONE].flatMap((viewport) => {
    const { scene, layout } = draw(viewport);
    const problems: string[] = [];
    const links = getDrawnLinks(layout, rules);
    const working = links.filter(({ from, to }) => areConnected(rules, from, to));
    for (const link of links) {
      const { from, to } = link;
      const mark = scene.background.find(({ key }) => key === `cut ${from} ${to}`);
      if (working.includes(link) === (mark !== undefined)) problems.push(`${from}–${to} is marked wrongly`);
      if (mark === undefined) continue;
      const points = mark.marks!.flatMap(samplePath);
      const ends = [0, 1].map((end) =>
        distance(pointOnEdge(link.edge, end), pointOnEdge(getEdge(layout, from, to)!, end)),
      );
      if (getGap(points, link.edge) > 1.5 || Math.max(...ends) > 1)
        problems.push(`${from}–${to}: the mark is off its link`);
      for (const other of working)
        if (getGap(points, other.edge) < 1.5) problems.push(`${from}–${to}: the mark is on ${other.from}–${other.to}`);
    }
    return problems.map((problem) => `${scenario.preset} at ${atMs} ms, ${viewport.size.width} px: ${problem}`);
  });
}

describe('a cut mark lies on its link and on no working one', () => {
  it('in the library', () => {
    const moments = catalogue.presets.flatMap((scenario) =>
      scenario.script.flatMap((entry) =>
        (entry.do === 'cut' || entry.do === 'partition') && entry.atMs !== undefined
          ? [{ scenario, atMs: entry.atMs }]
          : [],
      ),
    );
    expect(moments.length).toBeGreaterThan(10);
    expect(moments.flatMap(({ scenario, atMs }) => findMisplacedMarks(scenario, atMs))).toEqual([]);
  });

  it.each(catalogue.worlds.map(({ id }) => id))('after random cuts in %s', (world) => {
    let draws = 0;
    const pick = <T>(items: readonly T[]): T => items[(mix32(++draws) >>> 0) % items.length]!;
    const presets = catalogue.presets.filter((one) => one.world === world);
    const problems = Array.from({ length: 25 }, () => {
      const preset = { ...pick(presets), script: [] };
      const links = getDrawnLinks(runTo(preset, 0).draw(LAPTOP).layout, []);
      const script = (links.length === 0 ? [] : [pick(links), pick(links)]).map(({ from, to }) => ({
        atMs: 10,
        do: 'cut',
        ...pick([
          { from, to },
          { from: to, to: from },
        ]),
        bothWays: pick([true, false]),
      }));
      return findMisplacedMarks({ ...preset, script }, 10);
    });
    expect(problems.flat()).toEqual([]);
  });
});

const getMarkKeys = (scenario: Scenario, atMs: number): string[] =>
  runTo(scenario, atMs)
    .draw(LAPTOP)
    .scene.background.flatMap(({ key }) => key ?? []);

it('marks both cut links of naive-heartbeat', () => {
  expect(getMarkKeys(getPreset('naive-heartbeat'), 8_000)).toEqual([
    'cut coordinator-1 coordinator-2',
    'cut coordinator-1 coordinator-3',
  ]);
});

it('marks the links that a second partition cuts', () => {
  const script = ['worker-1', 'worker-2'].map((away) => ({ atMs: 10, do: 'partition', sides: [[away], ['rest']] }));
  expect(getMarkKeys({ ...getPreset('naive'), script }, 10)).toEqual([
    'cut broker worker-2',
    'cut worker-2 result-store',
  ]);
});
