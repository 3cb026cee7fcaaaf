import { useEffect, useState } from 'react';
import type { SessionState } from '../../playback/types.ts';
import { presetHere } from '../../state/catalogues.ts';
import { StatusLine } from '../../ui/index.ts';
import { createFilm } from '../panels/Stage/film.ts';
import { Clip } from './Clip.tsx';
import { Embed } from './Embed.tsx';
import { Picture } from './Picture.tsx';
import type { Taken, WayProps } from './types.ts';
import styles from './Ways.module.css';

/** The run in other documents: a card for each way. */
export function Ways({ seen, address }: Pick<WayProps, 'seen' | 'address'>) {
  const [picture, setPicture] = useState<Taken>();
  const [said, say] = useState('');
  useEffect(() => {
    let isGone = false;
    let url: string | undefined;
    const take = async () => {
      const png = await takePicture(seen);
      if (isGone) return;
      url = URL.createObjectURL(png);
      setPicture({ png, url });
    };
    take().catch(() => say('This browser can’t draw pictures of the run.'));
    return () => {
      isGone = true;
      if (url !== undefined) URL.revokeObjectURL(url);
    };
  }, [seen]);
  const props: WayProps = { seen, address, picture, say };
  return (
    <section className={styles.ways}>
      <h3 className={styles.heading}>In slides, a blog, a wiki or a README</h3>
      <div className={styles.cards}>
        <Embed {...props} />
        <Picture {...props} />
        <Clip {...props} />
      </div>
      <StatusLine>{said}</StatusLine>
    </section>
  );
}

/** What most programs show of a link, too. */
const SIZE = { width: 1200, height: 630 };

/** The moment in view, with what is said there, as a PNG. */
async function takePicture(seen: SessionState): Promise<Blob> {
  const { world, scenario, viewMicros, stoppedBecause: why, meant: at } = seen;
  const film = await createFilm({ world, scenario, presetOf: presetHere, viewMicros }, SIZE);
  try {
    if (why !== undefined) await film.lookAt(viewMicros, { why, at });
    film.draw();
    return await new Promise((done, fail) => film.canvas.toBlob((png) => (png ? done(png) : fail(png)), 'image/png'));
  } finally {
    film.end();
  }
}
