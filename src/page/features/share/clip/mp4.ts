import { BufferTarget, CanvasSource, Mp4OutputFormat, Output, Quality } from 'mediabunny';
import type { ClipRenderer } from './clipRenderer.ts';
import { MP4 } from './formats.ts';
import { renderClipFrames } from './frames.ts';
import { createTimeSlicer } from './timeSlicer.ts';

const KEY_FRAME_INTERVAL_SECONDS = 5;

/** Encodes a clip as MP4. `onProgress` receives a fraction from 0 to 1, and may throw to cancel. */
export async function encodeMp4(renderer: ClipRenderer, onProgress: (fraction: number) => void): Promise<Blob> {
  const { codec, bitrate, framerate } = MP4;
  const target = new BufferTarget();
  const output = new Output({ format: new Mp4OutputFormat({ fastStart: 'in-memory' }), target });
  let encodedFrames = 0;
  const source = new CanvasSource(renderer.canvas, {
    codec: 'avc',
    fullCodecString: codec,
    quality: new Quality({ bitrate }),
    keyFrameInterval: KEY_FRAME_INTERVAL_SECONDS,
    onEncodedPacket: () => encodedFrames++,
  });
  output.addVideoTrack(source, { frameRate: framerate });
  let frameIndex = 0;
  try {
    await output.start();
    const scheduler = createTimeSlicer();
    for (const fraction of renderClipFrames(renderer, framerate)) {
      await source.add(frameIndex / framerate, 1 / framerate);
      frameIndex++;
      onProgress(fraction);
      await scheduler.take();
    }
    await output.finalize();
  } catch (error) {
    await output.cancel();
    throw error;
  }
  // An encoder may drop frames without reporting an error.
  if (encodedFrames !== frameIndex)
    throw new Error(`The MP4 encoder returned ${encodedFrames} of ${frameIndex} frames.`);
  if (target.buffer === null) throw new Error('The MP4 encoder wrote no data.');
  return new Blob([target.buffer], { type: 'video/mp4' });
}
