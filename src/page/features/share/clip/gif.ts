import { applyPalette, GIFEncoder, quantize } from 'gifenc';
import type { ClipRenderer } from './clipRenderer.ts';
import { GIF } from './formats.ts';
import { renderClipFrames } from './frames.ts';
import { createTimeSlicer } from './timeSlicer.ts';

/** One of the 256 palette entries is reserved for transparency, which marks unchanged pixels. */
const PALETTE_SIZE = 255;

/** Encodes a clip as GIF. `onProgress` receives a fraction from 0 to 1, and may throw to cancel. */
export async function encodeGif(renderer: ClipRenderer, onProgress: (fraction: number) => void): Promise<Blob> {
  const { width, height } = renderer.canvas;
  const context = renderer.canvas.getContext('2d')!;
  const pixels = () => context.getImageData(0, 0, width, height).data;
  const palette = await buildPalette(renderer, pixels);
  const transparentIndex = palette.length;
  const encoder = GIFEncoder();
  const scheduler = createTimeSlicer();
  let previousFrame: Uint8Array | undefined;
  for (const fraction of renderClipFrames(renderer, GIF.framerate)) {
    const indexed = applyPalette(pixels(), palette);
    const last = previousFrame;
    encoder.writeFrame(
      last ? indexed.map((colour, at) => (colour === last[at] ? transparentIndex : colour)) : indexed,
      width,
      height,
      {
        // The first frame carries the global palette.
        ...(last === undefined && { palette: [...palette, [0, 0, 0]] }),
        delay: 1000 / GIF.framerate,
        transparent: last !== undefined,
        transparentIndex,
        dispose: 1,
      },
    );
    previousFrame = indexed;
    onProgress(fraction);
    await scheduler.take();
  }
  encoder.finish();
  return new Blob([encoder.bytes()], { type: 'image/gif' });
}

/** Builds one palette for the whole clip from its first frame and one halfway through the rest of the run. */
async function buildPalette(renderer: ClipRenderer, pixels: () => Uint8ClampedArray) {
  const { viewMicros, untilMicros, stoppedBecause: why, highlightedAddresses: at } = renderer.session.getState();
  renderer.draw();
  const first = pixels();
  await renderer.lookAt((viewMicros + untilMicros) / 2);
  renderer.draw();
  const both = new Uint8ClampedArray(first.length * 2);
  both.set(first);
  both.set(pixels(), first.length);
  await renderer.lookAt(viewMicros, why === undefined ? undefined : { why, at });
  return quantize(both, PALETTE_SIZE);
}
