import type { Mark } from '#engine/scene/scene.ts';
import { paintMarks, type StyleResolver } from './paintMarks.ts';

/** Identifies a stamp or a path in messages to the renderer. */
export type ResourceId = number;

/** Marks, centred on the origin, that are rasterised once and drawn in many places. */
export type StampSource = {
  readonly marks: readonly Mark[];
  /** Half the side of their bounding square, in CSS pixels. */
  readonly halfPx: number;
  /** Device pixels per CSS pixel. */
  readonly ratio: number;
};

/** A rasterised `StampSource`. */
export type Stamp = { readonly image: ImageBitmap; readonly sidePx: number };

/**
 * Rasterises each stamp on first use. All stamps share one canvas, because every new canvas would have to set up its
 * fonts again.
 */
export function createStampCache(resolve: StyleResolver) {
  const sources = new Map<ResourceId, StampSource>();
  const stamps = new Map<ResourceId, Stamp>();
  let ctx: OffscreenCanvasRenderingContext2D | undefined;
  const releaseBitmap = (id: ResourceId) => {
    stamps.get(id)?.image.close();
    stamps.delete(id);
  };
  return {
    set(id: ResourceId, source: StampSource): void {
      releaseBitmap(id);
      sources.set(id, source);
    },
    get(id: ResourceId): Stamp | undefined {
      const cached = stamps.get(id);
      const source = sources.get(id);
      if (cached !== undefined || source === undefined) return cached;
      ctx ??= new OffscreenCanvas(1, 1).getContext('2d')!;
      const { canvas } = ctx;
      const { marks, halfPx, ratio } = source;
      const pixels = Math.ceil(2 * halfPx * ratio);
      if (canvas.width !== pixels) canvas.width = canvas.height = pixels;
      ctx.setTransform(ratio, 0, 0, ratio, pixels / 2, pixels / 2);
      paintMarks(ctx, marks, resolve);
      const stamp = { image: canvas.transferToImageBitmap(), sidePx: pixels / ratio };
      stamps.set(id, stamp);
      return stamp;
    },
    forget(ids: readonly ResourceId[]): void {
      for (const id of ids) {
        releaseBitmap(id);
        sources.delete(id);
      }
    },
    /** Discards the bitmaps, after the fonts have changed. */
    redraw(): void {
      for (const id of [...stamps.keys()]) releaseBitmap(id);
    },
  };
}
