import { getMarkBounds } from '../../../scene/markBounds.ts';
import { type Box, overlap, type Size } from '../../../scene/parts/box.ts';
import type { Mark } from '../../../scene/scene.ts';
import { paint, type Resolve } from './paint.ts';

/** Marks on a canvas of their own, which keeps them from frame to frame. Only what lies where something changed is painted again. */
export function createLayer(resolve: Resolve) {
  let pen: OffscreenCanvasRenderingContext2D | undefined;
  /** Undefined where the canvas holds nothing that can be trusted. */
  let painted: ReadonlySet<Mark> | undefined;
  const forget = () => {
    painted = undefined;
  };

  function penOf({ width, height }: Size): OffscreenCanvasRenderingContext2D {
    if (pen === undefined) {
      pen = new OffscreenCanvas(width, height).getContext('2d')!;
      // A phone takes the picture away when it needs the memory.
      pen.canvas.addEventListener('contextrestored', forget);
    }
    const { canvas } = pen;
    if (canvas.width !== width || canvas.height !== height) {
      [canvas.width, canvas.height] = [width, height];
      forget();
    }
    return pen;
  }

  return {
    /** Colours, fonts or the screen are other ones. */
    forget,
    /** `pixels`: of the screen, of which there are `ratio` for each of the page. */
    with(marks: readonly Mark[], pixels: Size, ratio: number): OffscreenCanvas {
      const pen = penOf(pixels);
      const [before, now] = [painted, new Set(marks)];
      painted = now;
      const placeOf = (mark: Mark): Box[] => {
        const extent = getMarkBounds(mark);
        return extent === undefined ? [] : [onPixels(extent, ratio)];
      };
      const damaged =
        before === undefined
          ? [{ x: 0, y: 0, ...pixels }]
          : [...marks.filter((one) => !before.has(one)), ...[...before].filter((one) => !now.has(one))].flatMap(
              placeOf,
            );
      if (damaged.length === 0) return pen.canvas;
      pen.save();
      pen.beginPath();
      for (const { x, y, width, height } of damaged) {
        pen.clearRect(x, y, width, height);
        pen.rect(x, y, width, height);
      }
      pen.clip();
      pen.scale(ratio, ratio);
      const isHit = (mark: Mark) => placeOf(mark).some((box) => damaged.some((one) => overlap(one, box)));
      paint(pen, marks.filter(isHit), resolve);
      pen.restore();
      return pen.canvas;
    },
  };
}

/** Whole pixels, and one more for soft edges: half a pixel would be painted over itself. */
function onPixels({ x, y, width, height }: Box, ratio: number): Box {
  const [left, top] = [Math.floor(x * ratio) - 1, Math.floor(y * ratio) - 1];
  return {
    x: left,
    y: top,
    width: Math.ceil((x + width) * ratio) + 1 - left,
    height: Math.ceil((y + height) * ratio) + 1 - top,
  };
}
