/** H.264 Main profile, for wide compatibility. */
export const MP4 = {
  codec: 'avc1.4d001f',
  width: 960,
  height: 540,
  framerate: 30,
  bitrate: 1_000_000,
} as const satisfies VideoEncoderConfig;

export const GIF = { width: 640, height: 360, framerate: 10 };

export async function canEncodeMp4(): Promise<boolean> {
  if (typeof VideoEncoder === 'undefined') return false;
  const { supported } = await VideoEncoder.isConfigSupported(MP4);
  return supported === true;
}
