/** H.264 Baseline profile. It has no B-frames, so every encoder returns the frames in order. */
export const MP4 = {
  codec: 'avc1.42001f',
  width: 960,
  height: 540,
  framerate: 30,
  bitrate: 1_000_000,
} as const satisfies VideoEncoderConfig;

export const GIF = { width: 640, height: 360, framerate: 10 };

export async function canEncodeMp4(): Promise<boolean> {
  if (typeof VideoEncoder === 'undefined') return false;
  // WebKit on Linux crashes if an encoder is the first to use GStreamer, and this call initialises it.
  // https://bugs.webkit.org/show_bug.cgi?id=320327
  document.createElement('video').canPlayType('video/mp4');
  const { supported } = await VideoEncoder.isConfigSupported(MP4);
  return supported === true;
}
