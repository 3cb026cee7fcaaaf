import type { Mark } from '../../../scene/scene.ts';
import { paint, type Resolve } from './paint.ts';

/** The number under which a look was told. */
export type Id = number;

/** Marks that are set down in many places, about their middle. */
export type Look = {
  readonly marks: readonly Mark[];
  /** From their middle to the end of all that is drawn, in pixels of the page. */
  readonly halfPx: number;
  /** Pixels of the screen for each of the page. */
  readonly ratio: number;
};

/** A look, drawn. */
export type Stamp = { readonly image: ImageBitmap; readonly sidePx: number };

/**
 * Each look is drawn once, when it is first needed. All are drawn on one canvas, which hands each picture over: a canvas of
 * its own for each would learn its fonts anew.
 */
export function createStamps(resolve: Resolve) {
  const looks = new Map<Id, Look>();
  const stamps = new Map<Id, Stamp>();
  let pen: OffscreenCanvasRenderingContext2D | undefined;
  const drop = (id: Id) => {
    stamps.get(id)?.image.close();
    stamps.delete(id);
  };
  return {
    set(id: Id, look: Look): void {
      drop(id);
      looks.set(id, look);
    },
    get(id: Id): Stamp | undefined {
      const known = stamps.get(id);
      const look = looks.get(id);
      if (known !== undefined || look === undefined) return known;
      pen ??= new OffscreenCanvas(1, 1).getContext('2d')!;
      const { canvas } = pen;
      const { marks, halfPx, ratio } = look;
      const pixels = Math.ceil(2 * halfPx * ratio);
      if (canvas.width !== pixels) canvas.width = canvas.height = pixels;
      pen.setTransform(ratio, 0, 0, ratio, pixels / 2, pixels / 2);
      paint(pen, marks, resolve);
      const stamp = { image: canvas.transferToImageBitmap(), sidePx: pixels / ratio };
      stamps.set(id, stamp);
      return stamp;
    },
    forget(ids: readonly Id[]): void {
      for (const id of ids) {
        drop(id);
        looks.delete(id);
      }
    },
    /** The fonts are other ones. */
    redraw(): void {
      for (const id of [...stamps.keys()]) drop(id);
    },
  };
}
