import { expect, test } from 'vitest';
import { drawMarks } from '../../../../src/features/panels/Stage/drawMarks.ts';
import { createLayer } from '../../../../src/features/panels/Stage/layer.ts';
import { createShow } from '../../../../src/features/panels/Stage/show.ts';
import { getMarkBounds } from '../../../../src/scene/markBounds.ts';
import { contains } from '../../../../src/scene/parts/box.ts';
import type { Mark } from '../../../../src/scene/scene.ts';
import { library } from '../../../../src/worlds/released.ts';
import { sessionOf } from '../../../features/panels/withSession.tsx';
import { stages } from '../../../support/stages.ts';
import '@fontsource-variable/inter/index.css';
import '../../../../src/ui/tokens.css';

const ROOM = { size: { width: 700, height: 400 }, unit: 1, insets: { top: 0, bottom: 0 } };

/** The marks of a scenario's figures at moments that are spread over its run. */
function* marksOf(preset: string, count: number): Generator<readonly Mark[]> {
  const session = sessionOf(preset);
  const show = createShow(session, stages[session.getState().world.id]!, ROOM);
  for (let step = 1; step <= count; step++) {
    const { seek, untilMicros } = session.getState();
    seek(Math.round((untilMicros * step) / (count + 1)));
    while (session.getState().goingMicros !== undefined) session.getState().advance(16);
    show.renew();
    const { furniture, nodes } = show.picture();
    yield [...furniture, ...nodes].flatMap(({ marks }) => marks);
  }
}

test('no mark of any scenario reaches beyond its extent', async () => {
  await document.fonts.load("650 14px 'Inter Variable'");
  const svg = document.body.appendChild(document.createElementNS('http://www.w3.org/2000/svg', 'svg'));
  svg.style.cssText = 'position: fixed; inset: 0; font-family: var(--font-words)';
  for (const { preset } of library)
    for (const marks of marksOf(preset!, 1)) {
      const group = document.createElementNS('http://www.w3.org/2000/svg', 'g');
      svg.replaceChildren(group);
      drawMarks(group, marks);
      const beyond = marks.flatMap((mark, i) => {
        const { x, y, width, height } = group.children[i]!.getBoundingClientRect();
        const [drawn, extent] = [{ x, y, width, height }, getMarkBounds(mark)];
        return width + height > 0 && !contains(extent!, drawn, 0.1) ? [{ drawn, extent }] : [];
      });
      expect(beyond, preset).toEqual([]);
    }
  svg.remove();
});

/** A colour of its own for each name. */
const resolve = (css: string) =>
  css.startsWith('var(--font')
    ? 'sans-serif'
    : `hsl(${[...css].reduce((sum, letter) => sum * 7 + letter.charCodeAt(0), 0) % 360} 70% 50%)`;

test.for(['naive', 'dead-letters', 'one-slow-worker', 'paused-zombie-fenced', 'figure-8'])(
  '%s, painted only where it changed, is what it is painted whole',
  (preset) => {
    const ratio = 1.25;
    const pixels = { width: 875, height: 500 };
    const kept = createLayer(resolve);
    const read = (layer: typeof kept, marks: readonly Mark[]) =>
      layer.with(marks, pixels, ratio).getContext('2d')!.getImageData(0, 0, pixels.width, pixels.height).data;
    let last: readonly Mark[] = [];
    for (last of marksOf(preset, 40)) kept.with(last, pixels, ratio);
    const [patched, whole] = [read(kept, last), read(createLayer(resolve), last)];
    expect(whole.some((value) => value > 0)).toBe(true);
    // The edge of a shape is a little softer or harder where only a part of the shape is painted.
    const isOther = (value: number, i: number) =>
      Math.abs(value * whole[i | 3]! - patched[i]! * patched[i | 3]!) > 128 * 255;
    expect(whole.filter(isOther).length).toBe(0);
  },
);
