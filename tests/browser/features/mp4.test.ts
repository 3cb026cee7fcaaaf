import { BlobSource, Input, MP4 } from 'mediabunny';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createClipRenderer } from '#page/features/share/clip/clipRenderer.ts';
import { encodeMp4 } from '#page/features/share/clip/mp4.ts';
import { catalogue } from '#worlds/registry/library.ts';

/** A clip that starts at the end of its run only holds the last frame, for a second. */
const FRAMES = 30;
const DECODER_CONFIG = {
  codec: 'avc1.42001f',
  codedWidth: 160,
  codedHeight: 90,
  description: new Uint8Array([1, 0x42, 0, 0x1f, 0xff, 0xe0, 0]),
};

/** Encodes a clip with a fake encoder, which may drop one frame or report an error for it. */
async function encode(fault?: { readonly kind: 'drop' | 'error'; readonly frame: number }): Promise<Blob> {
  vi.stubGlobal(
    'VideoEncoder',
    class {
      static isConfigSupported = async () => ({ supported: true });
      readonly state = 'configured';
      readonly encodeQueueSize = 0;
      readonly callbacks: VideoEncoderInit;
      frames = 0;
      constructor(callbacks: VideoEncoderInit) {
        this.callbacks = callbacks;
      }
      encode({ timestamp }: VideoFrame) {
        const kind = this.frames++ === fault?.frame ? fault.kind : undefined;
        if (kind === 'drop') return;
        const chunk = new EncodedVideoChunk({ type: 'key', timestamp, data: new Uint8Array([0, 0, 0, 1, 0x65]) });
        this.callbacks.output(chunk, { decoderConfig: DECODER_CONFIG });
        if (kind === 'error') this.callbacks.error(new DOMException('The encoder broke.', 'EncodingError'));
      }
      configure() {}
      async flush() {}
      close() {}
    },
  );
  const scenario = catalogue.presets.find(({ preset }) => preset === 'naive')!;
  const world = catalogue.worlds.find(({ id }) => id === scenario.world)!;
  const renderer = await createClipRenderer({ world, scenario }, { width: 160, height: 90 }, true);
  onTestFinished(renderer.end);
  await renderer.lookAt(renderer.session.getState().untilMicros);
  return encodeMp4(renderer, () => {});
}

test('an MP4 has a packet for every frame', async () => {
  const track = await new Input({ source: new BlobSource(await encode()), formats: [MP4] }).getPrimaryVideoTrack();
  expect(await track?.computePacketStats()).toMatchObject({ packetCount: FRAMES });
});

test.each([10, FRAMES - 1])('no MP4 is made if the encoder silently drops frame %i', async (frame) => {
  await expect(encode({ kind: 'drop', frame })).rejects.toThrow('returned 29 of 30 frames');
});

test.each([10, FRAMES - 1])('no MP4 is made if the encoder reports an error at frame %i', async (frame) => {
  await expect(encode({ kind: 'error', frame })).rejects.toThrow('The encoder broke.');
});
