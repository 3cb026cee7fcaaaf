import { expect, it } from 'vitest';
import { inflate, overlap } from '#engine/scene/parts/box.ts';
import { hasStatechart } from '#engine/simulation/machines/machineProcess.ts';
import { createStatechart, listStates, type Statechart } from '#engine/simulation/machines/statechart.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import { formatCauses, LABEL_FONT_PX } from '#page/features/views/States/arrowLabel.ts';
import { fitChart } from '#page/features/views/States/fitChart.ts';
import type { Box, Layout } from '#page/features/views/States/layout.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getMachines } from '../../../support/statecharts.ts';

const PHONE_STAGES = [
  { width: 320, height: 260 },
  { width: 345, height: 290 },
  { width: 360, height: 240 },
  { width: 360, height: 360 },
  { width: 508, height: 300 },
  { width: 390, height: 306 },
  { width: 390, height: 460 },
  { width: 664, height: 240 },
];
const LINE_HEIGHT = 14;

/** Each machine as the presets show it, and once all its rare transitions have been taken. */
function listCharts(world: World): readonly Statechart[] {
  const charts = catalogue.presets
    .filter((preset) => preset.world === world.id)
    .flatMap(({ parameters }) =>
      [...getMachines(world, parameters).values()].filter(hasStatechart).flatMap((machine) => {
        const ids = listStates(machine).map(({ id }) => id);
        const allArrowIds = ids.flatMap((from) => ids.map((to) => `${from}>${to}`));
        return [createStatechart(machine, parameters), createStatechart(machine, parameters, allArrowIds)];
      }),
    );
  return [...new Map(charts.map((chart) => [JSON.stringify(chart), chart])).values()];
}

/** The most room that each label outside a state may take. */
const getLabelBoxes = ({ routes }: Layout): [string, Box][] =>
  [...routes]
    .filter(([, { label }]) => !label.isInState)
    .map(([id, { label }]) => {
      const thickness = label.maxLines * LINE_HEIGHT;
      const [width, height] = label.isVertical ? [thickness, label.maxLength] : [label.maxLength, thickness];
      const [x, y] = label.at;
      return [id, { x: label.anchor === 'left' ? x : x - width, y: y - height / 2, width, height }];
    });

it.each(catalogue.worlds)(
  'on a phone, the charts of $id fit the width, and their labels are whole, apart, and at least 12 px high',
  (world) => {
    const problems = new Set<string>();
    for (const chart of listCharts(world))
      for (const size of PHONE_STAGES) {
        const { layout, scale } = fitChart(chart, size, 5, true);
        expect(scale * LABEL_FONT_PX[layout.direction]).toBeGreaterThanOrEqual(12);
        if (layout.width * scale > size.width)
          problems.add(`${layout.width * scale} px is wider than ${size.width} px`);
        if (layout.direction === 'row') continue;
        for (const { id, causes } of chart.arrows)
          if (formatCauses(causes, layout.routes.get(id)!.label, 'column', '999×').endsWith('…'))
            problems.add(`${id} is cut short`);
        const boxes = [...layout.states, ...getLabelBoxes(layout)];
        for (const [id, box] of boxes)
          for (const [otherId, other] of boxes)
            if (id < otherId && overlap(inflate(box, -0.1), other)) problems.add(`${id} collides with ${otherId}`);
      }
    expect([...problems]).toEqual([]);
  },
);
