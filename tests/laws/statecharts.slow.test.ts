import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { AnyStateNode } from 'xstate';
import { createStatechart, getArrowId, listStates, OFF } from '#engine/simulation/machines/statechart.ts';
import { getSideScenario, SIDES } from '#engine/simulation/scenarios/compare.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { fitChart } from '#page/features/views/States/fitChart.ts';
import { startRun } from '#runs/analysis/run.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { getMachines, recordCharts } from '../support/statecharts.ts';
import { arbitraryUserInteraction, playUserInteraction } from '../support/userInteractions.ts';

/** The view's size on a laptop, on a laptop with Details, and on a phone. */
const SIZES = [
  { width: 1_310, height: 446 },
  { width: 970, height: 446 },
  { width: 390, height: 412 },
];

function expectEveryTransitionDrawn(scenario: Scenario, world: World): void {
  const { charts, steps, stateChanges } = recordCharts(scenario, world);
  const recordedChanges = steps.flatMap(({ entry, transitions }) => {
    const [from, to] = [transitions[0]!.from, transitions.at(-1)!.to];
    return from === to ? [] : [`${entry.address} ${from}>${to}`];
  });
  expect(recordedChanges).toEqual(stateChanges);
  for (const { kind, chart, taken } of charts) {
    if (taken.length === 0) continue;
    for (const size of SIZES) {
      const { layout } = fitChart(chart, size, 5);
      expect(layout.height, kind).toBeGreaterThan(0);
      for (const transition of taken) {
        const id = getArrowId(transition);
        expect(transition.description, `${kind} ${id}`).toBeTruthy();
        expect(layout.routes.get(id)?.points.flat().every(Number.isFinite), `${kind} ${id}`).toBe(true);
      }
    }
  }
}

describe('every transition that is taken is a drawn, labelled arrow', () => {
  it.each(catalogue.presets)('in $preset', (preset) => {
    const sides = preset.compare === undefined ? [preset] : SIDES.map((side) => getSideScenario(preset, side));
    for (const scenario of sides) expectEveryTransitionDrawn(scenario, getWorld(preset.world)!);
  });

  it.each(catalogue.worlds)('under random actions in $id', async (world) => {
    const presets = catalogue.presets.filter((preset) => preset.world === world.id && preset.untilMs <= 60_000);
    for (const interaction of await fc.sample(arbitraryUserInteraction(presets), { numRuns: 12 }))
      expectEveryTransitionDrawn(playUserInteraction(interaction, world), world);
  });
});

/** With the lesson panel open, in layout units. */
const PANEL_SIZES = [
  { screen: 'a laptop', width: 938, height: 446 },
  { screen: 'a projector of 1366 × 650', width: 801, height: 402 },
  { screen: 'a projector of 1280 × 720', width: 666, height: 401 },
];

describe.each(catalogue.worlds)('the charts of $id', (world) => {
  const charts = catalogue.presets
    .filter((preset) => preset.world === world.id)
    .flatMap((preset) => {
      const { parameters } = startRun(preset.compare ? getSideScenario(preset, 'first') : preset, world).view;
      return [...getMachines(world, parameters)].map(([kind, machine]) => ({
        name: `${preset.preset} ${kind}`,
        chart: createStatechart(machine, parameters),
      }));
    });

  it.each(PANEL_SIZES)('need no scrolling on $screen', (size) => {
    const clipped = charts.filter(({ chart }) => {
      const { layout, scale } = fitChart(chart, size, 3);
      return layout.height * scale > size.height || layout.width * scale > size.width;
    });
    expect(clipped.map(({ name }) => name)).toEqual([]);
  });
});

const allNodes = (node: AnyStateNode): AnyStateNode[] => [
  node,
  ...Object.values<AnyStateNode>(node.states).flatMap(allNodes),
];

const machines = [
  ...new Map(
    catalogue.presets.flatMap(({ world, parameters }) =>
      [...getMachines(getWorld(world)!, parameters).values()].map(
        (machine) => [machine, { name: `${world} ${machine.id}`, machine }] as const,
      ),
    ),
  ).values(),
];

describe.each(machines)('the machine $name', ({ machine }) => {
  const nodes = allNodes(machine.root);
  const transitions = nodes.flatMap((node) => [...[...node.transitions.values()].flat(), ...(node.always ?? [])]);

  it('describes each state, and each transition to another state', () => {
    expect(listStates(machine).filter(({ id, description }) => id !== OFF && !description)).toEqual([]);
    const undescribed = transitions.filter(
      ({ source, target, description }) => target?.[0] && target[0] !== source && !description,
    );
    expect(undescribed.map(({ source, eventType }) => `${source.id} on ${eventType}`)).toEqual([]);
  });

  it('names its guards and actions', () => {
    const implementations = [
      ...transitions.flatMap(({ guard, actions }) => [guard ?? [], actions].flat()),
      ...nodes.flatMap(({ config }) => [config.entry ?? [], config.exit ?? []].flat()),
    ];
    expect(implementations.filter((implementation) => typeof implementation !== 'string')).toEqual([]);
  });
});
