import { useEffect, useRef, useState } from 'react';
import { presetHere } from '../../state/catalogues.ts';
import { saveFile } from '../../state/saveFile.ts';
import { Button, lazyModule, NewVersion } from '../../ui/index.ts';
import { createFilm } from '../panels/Stage/film.ts';
import { canEncodeMp4, GIF, MP4 } from './clip/forms.ts';
import { CLIP_SECONDS, startOf } from './clip/frames.ts';
import type { WayProps } from './types.ts';
import { Way } from './Way.tsx';

type Kind = 'MP4' | 'GIF';

/** Each is fetched when it is pressed. */
const MAKERS = {
  MP4: {
    size: MP4,
    maker: lazyModule(async () => (await import('./clip/mp4.ts')).mp4Of),
  },
  GIF: {
    size: GIF,
    maker: lazyModule(async () => (await import('./clip/gif.ts')).gifOf),
  },
};

/** Ten seconds of the run, as a file that moves without the page. */
export function Clip({ seen, picture, say }: WayProps) {
  const [hasMp4, setHasMp4] = useState(false);
  const [making, setMaking] = useState<{ readonly kind: Kind; readonly percent: number }>();
  const isGone = useRef(false);
  useEffect(() => {
    isGone.current = false;
    canEncodeMp4().then(setHasMp4, () => {});
    return () => {
      isGone.current = true;
    };
  }, []);

  const make = async (kind: Kind) => {
    const { world, scenario, speed } = seen;
    const onShare = (share: number) => {
      if (isGone.current) throw new Error('Nobody waits for the clip.');
      setMaking({ kind, percent: Math.floor(share * 100) });
    };
    say('');
    onShare(0);
    try {
      const { size, maker } = MAKERS[kind];
      const make = await maker.load();
      const filmed = { world, scenario, presetOf: presetHere, viewMicros: startOf(seen) };
      const film = await createFilm(filmed, size, true);
      try {
        film.session.getState().setSpeed(speed);
        film.draw();
        const clip = await make(film, onShare);
        const megabytes = (clip.size / 1_000_000).toFixed(1);
        saveFile(`${scenario.preset ?? 'run'}.${kind.toLowerCase()}`, clip, clip.type);
        say(`The ${kind} is saved: ${megabytes} MB.`);
      } finally {
        film.end();
      }
    } catch (error) {
      if (isGone.current) return;
      say(
        error instanceof NewVersion
          ? 'This page has a new version: reload it, then try again.'
          : `The ${kind} could not be made.`,
      );
    }
    if (!isGone.current) setMaking(undefined);
  };
  const hasRemarks = seen.stops.length > 0;
  const kinds: readonly Kind[] = hasMp4 ? ['MP4', 'GIF'] : ['GIF'];
  return (
    <Way
      title="Clip"
      about={`${CLIP_SECONDS} seconds from this moment on${hasRemarks ? ', with time to read each remark' : ''}.`}
      picture={picture}
      badge={`0:${CLIP_SECONDS}`}
    >
      {kinds.map((kind) => (
        <Button key={kind} disabled={making !== undefined} onClick={() => make(kind)}>
          {making?.kind === kind ? `${kind} … ${making.percent}%` : kind}
        </Button>
      ))}
    </Way>
  );
}
