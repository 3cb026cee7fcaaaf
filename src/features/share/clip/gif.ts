import { applyPalette, GIFEncoder, quantize } from 'gifenc';
import type { Film } from '../../panels/Stage/film.ts';
import { GIF } from './forms.ts';
import { framesOf } from './frames.ts';
import { createTurns } from './turns.ts';

/** One of the 256 says that a point is as it was. */
const COLOURS = 255;

/** A film as GIF. `onShare` hears how much is done, and may throw to give it up. */
export async function gifOf(film: Film, onShare: (share: number) => void): Promise<Blob> {
  const { width, height } = film.canvas;
  const brush = film.canvas.getContext('2d')!;
  const pixels = () => brush.getImageData(0, 0, width, height).data;
  const palette = await paletteOf(film, pixels);
  const same = palette.length;
  const encoder = GIFEncoder();
  const turns = createTurns();
  let before: Uint8Array | undefined;
  for (const share of framesOf(film, GIF.framerate)) {
    const points = applyPalette(pixels(), palette);
    const last = before;
    encoder.writeFrame(
      last ? points.map((colour, at) => (colour === last[at] ? same : colour)) : points,
      width,
      height,
      {
        // The first frame brings the colours of all.
        ...(last === undefined && { palette: [...palette, [0, 0, 0]] }),
        delay: 1000 / GIF.framerate,
        transparent: last !== undefined,
        transparentIndex: same,
        dispose: 1,
      },
    );
    before = points;
    onShare(share);
    await turns.take();
  }
  encoder.finish();
  return new Blob([encoder.bytes()], { type: 'image/gif' });
}

/** The colours of the whole film: of its first moment, and of one in the middle of what is left of the run. */
async function paletteOf(film: Film, pixels: () => Uint8ClampedArray) {
  const { viewMicros, untilMicros, stoppedBecause: why, meant: at } = film.session.getState();
  film.draw();
  const first = pixels();
  await film.lookAt((viewMicros + untilMicros) / 2);
  film.draw();
  const both = new Uint8ClampedArray(first.length * 2);
  both.set(first);
  both.set(pixels(), first.length);
  await film.lookAt(viewMicros, why === undefined ? undefined : { why, at });
  return quantize(both, COLOURS);
}
