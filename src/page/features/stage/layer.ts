import { getMarkBounds } from '#engine/scene/markBounds.ts';
import { type Box, overlap, type Size } from '#engine/scene/parts/box.ts';
import type { Mark } from '#engine/scene/scene.ts';
import { paintMarks, type StyleResolver } from './paintMarks.ts';

type LayerUpdate = { readonly canvas: OffscreenCanvas; readonly dirtyRects: readonly Box[] };

/** An offscreen canvas that caches painted marks between frames, and repaints only the dirty rectangles. */
export function createCachedLayer(resolve: StyleResolver) {
  let ctx: OffscreenCanvasRenderingContext2D | undefined;
  /** Undefined if the canvas needs a full repaint. */
  let painted: ReadonlySet<Mark> | undefined;
  const invalidate = () => {
    painted = undefined;
  };

  function getContext({ width, height }: Size): OffscreenCanvasRenderingContext2D {
    if (ctx === undefined) {
      ctx = new OffscreenCanvas(width, height).getContext('2d')!;
      // Phones discard a canvas's contents under memory pressure.
      ctx.canvas.addEventListener('contextrestored', invalidate);
    }
    const { canvas } = ctx;
    if (canvas.width !== width || canvas.height !== height) {
      [canvas.width, canvas.height] = [width, height];
      invalidate();
    }
    return ctx;
  }

  return {
    /** Invalidates the cache, e.g. after a change of colours, fonts or pixel ratio. */
    forget: invalidate,
    /**
     * Updates the canvas to show these marks, and returns it with the areas that changed. These and `pixels` are in
     * device pixels, `ratio` of them per CSS pixel.
     */
    with(marks: readonly Mark[], pixels: Size, ratio: number): LayerUpdate {
      const ctx = getContext(pixels);
      const [before, current] = [painted, new Set(marks)];
      painted = current;
      const getPixelBounds = (mark: Mark): Box[] => {
        const extent = getMarkBounds(mark);
        return extent === undefined ? [] : [toDevicePixels(extent, ratio)];
      };
      const dirtyRects =
        before === undefined
          ? [{ x: 0, y: 0, ...pixels }]
          : [
              ...marks.filter((other) => !before.has(other)),
              ...[...before].filter((other) => !current.has(other)),
            ].flatMap(getPixelBounds);
      if (dirtyRects.length === 0) return { canvas: ctx.canvas, dirtyRects };
      ctx.save();
      clearAndClip(ctx, dirtyRects);
      ctx.scale(ratio, ratio);
      const isDirty = (mark: Mark) =>
        getPixelBounds(mark).some((box) => dirtyRects.some((other) => overlap(other, box)));
      paintMarks(ctx, marks.filter(isDirty), resolve);
      ctx.restore();
      return { canvas: ctx.canvas, dirtyRects };
    },
  };
}

/** Clears these areas, and limits all further drawing to them. */
export function clearAndClip(
  ctx: CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D,
  rects: readonly Box[],
): void {
  ctx.beginPath();
  for (const { x, y, width, height } of rects) {
    ctx.clearRect(x, y, width, height);
    ctx.rect(x, y, width, height);
  }
  ctx.clip();
}

/** Rounds a box outwards to device pixels, plus one for antialiasing. A partly cleared pixel would be painted twice. */
export function toDevicePixels({ x, y, width, height }: Box, ratio: number): Box {
  const [left, top] = [Math.floor(x * ratio) - 1, Math.floor(y * ratio) - 1];
  return {
    x: left,
    y: top,
    width: Math.ceil((x + width) * ratio) + 1 - left,
    height: Math.ceil((y + height) * ratio) + 1 - top,
  };
}
