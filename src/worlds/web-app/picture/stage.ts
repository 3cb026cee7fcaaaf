// @ts-nocheck
// PLACEHOLDER
import { place, placeOne } from '#engine/scene/arranging.ts';

const shape = {
  sizes: [{ name: 'any', width: [10, 900], height: [10, 900] }],
  draw: ({ name }, { body }, p) => {
    p.body(body, 'idle', { corner: 12 });
    p.text({ x: body.x + 8, y: body.y + 16 }, name, {});
  },
};
export const stage: any = {
  id: 'web-app',
  links: () => [],
  lostMessageVisibleMicros: 300_000,
  getMessageAppearance: () => undefined,
  getLegend: () => [],
  describeNode: (a) => ({ name: a, state: 'running', holds: '' }),
  arrange: ({ view }, area) => ({
    groups: view.addresses().map((a, i) => {
      const b = {
        x: area.x + ((i % 4) * area.width) / 4,
        y: area.y + (Math.floor(i / 4) * area.height) / 4,
        width: area.width / 5,
        height: area.height / 5,
      };
      return placeOne(shape, place(a, b, 'any', b), () => ({ name: a }));
    }),
    links: [],
    routes: [],
    isTight: true,
    overflows: false,
    axis: 'x',
    hasFullText: true,
  }),
};
