import { useEffect, useRef, useState } from 'react';
import { formatPlaybackClock } from '#common/format/clock.ts';
import { getLoadedPreset } from '../../state/catalogues.ts';
import { getShownView } from '../../state/offeredViews.ts';
import { saveFile } from '../../state/saveFile.ts';
import { Button, lazyModule, NewVersionError } from '../../ui/index.ts';
import { getSoleSide } from '../session/sides.ts';
import { createClipRenderer } from './clip/clipRenderer.ts';
import { canEncodeMp4, GIF, MP4 } from './clip/formats.ts';
import { CLIP_SECONDS, getClipStartMicros, getLeadInStartMicros } from './clip/frames.ts';
import { ShareOption } from './ShareOption.tsx';
import { hasHeadline } from './sharedStory.ts';
import type { ShareOptionProps } from './types.ts';

type ClipFormat = 'MP4' | 'GIF';

/** Each encoder is loaded on first use. */
const ENCODERS = {
  MP4: {
    size: MP4,
    maker: lazyModule(async () => (await import('./clip/mp4.ts')).encodeMp4),
  },
  GIF: {
    size: GIF,
    maker: lazyModule(async () => (await import('./clip/gif.ts')).encodeGif),
  },
};

/** Exports a short clip of the run as MP4 or GIF. */
export function ClipOption({ snapshot, story, picture, setStatus }: ShareOptionProps) {
  const [hasMp4, setHasMp4] = useState(false);
  const [progress, setProgress] = useState<{ readonly kind: ClipFormat; readonly percent: number }>();
  const isUnmounted = useRef(false);
  useEffect(() => {
    isUnmounted.current = false;
    canEncodeMp4().then(setHasMp4, () => {});
    return () => {
      isUnmounted.current = true;
    };
  }, []);

  const make = async (kind: ClipFormat) => {
    const { world, scenario, speed, viewMicros } = snapshot;
    // The headline's figures are those of the last frame, so it names that time.
    const headline = story?.headline && `By ${formatPlaybackClock(viewMicros, speed)}: ${story.headline}`;
    const onProgress = (fraction: number) => {
      if (isUnmounted.current) throw new Error('Nobody waits for the clip.');
      setProgress({ kind, percent: Math.floor(fraction * 100) });
    };
    setStatus('');
    onProgress(0);
    try {
      const { size, maker } = ENCODERS[kind];
      const make = await maker.load();
      const clipSource = {
        world,
        scenario,
        getPreset: getLoadedPreset,
        ...(headline === undefined
          ? { viewMicros: getClipStartMicros(snapshot) }
          : { viewMicros: getLeadInStartMicros(snapshot, viewMicros), endMicros: viewMicros, headline }),
        isPlayground: snapshot.isPlayground,
        showsResult: getShownView(snapshot) === 'result',
        tried: snapshot.tried,
        soleSide: getSoleSide(snapshot),
      };
      const renderer = await createClipRenderer(clipSource, size, true);
      try {
        renderer.session.getState().setSpeed(speed);
        renderer.draw();
        const clip = await make(renderer, onProgress);
        const megabytes = (clip.size / 1_000_000).toFixed(1);
        saveFile(`${scenario.preset ?? 'run'}.${kind.toLowerCase()}`, clip, clip.type);
        setStatus(`The ${kind} is saved: ${megabytes} MB.`);
      } finally {
        renderer.end();
      }
    } catch (error) {
      if (isUnmounted.current) return;
      setStatus(
        error instanceof NewVersionError
          ? 'This page has a new version: reload it, then try again.'
          : `The ${kind} could not be made.${kind === 'MP4' ? ' Try the GIF instead.' : ''}`,
      );
    }
    if (!isUnmounted.current) setProgress(undefined);
  };
  const hasRemarks = snapshot.stops.length > 0;
  const startsNow = getClipStartMicros(snapshot) === snapshot.viewMicros;
  const period = startsNow
    ? `Up to ${CLIP_SECONDS} seconds from this moment on`
    : `The run’s last ${CLIP_SECONDS} seconds`;
  const kinds: readonly ClipFormat[] = hasMp4 ? ['MP4', 'GIF'] : ['GIF'];
  return (
    <ShareOption
      title="Clip"
      description={
        hasHeadline(story)
          ? `The story’s last ${CLIP_SECONDS} seconds, with its headline.`
          : `${period}${hasRemarks ? ', with time to read each remark' : ''}.`
      }
      picture={picture}
      badge={`0:${CLIP_SECONDS}`}
    >
      {kinds.map((kind) => (
        <Button key={kind} disabled={progress !== undefined || story?.isDrafting} onClick={() => make(kind)}>
          {progress?.kind === kind ? `${kind} … ${progress.percent}%` : kind}
        </Button>
      ))}
    </ShareOption>
  );
}
