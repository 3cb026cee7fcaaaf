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

/** The options for showing the run in other documents. */
export function Ways({ seen, address }: Pick<WayProps, 'seen' | 'address'>) {
  const [picture, setPicture] = useState<Taken>();
  const [status, setStatus] = useState('');
  useEffect(() => {
    let isCancelled = false;
    let url: string | undefined;
    const render = async () => {
      const png = await renderPicture(seen);
      if (isCancelled) return;
      url = URL.createObjectURL(png);
      setPicture({ png, url });
    };
    render().catch(() => setStatus('This browser can’t draw pictures of the run.'));
    return () => {
      isCancelled = true;
      if (url !== undefined) URL.revokeObjectURL(url);
    };
  }, [seen]);
  const props: WayProps = { seen, address, picture, say: setStatus };
  return (
    <section className={styles.ways}>
      <h3 className={styles.heading}>In slides, a blog, a wiki or a README</h3>
      <div className={styles.cards}>
        <Embed {...props} />
        <Picture {...props} />
        <Clip {...props} />
      </div>
      <StatusLine>{status}</StatusLine>
    </section>
  );
}

/** The usual size of a link preview (Open Graph) image. */
const PICTURE_SIZE = { width: 1200, height: 630 };

/** Renders the current moment and its caption as a PNG. */
async function renderPicture(seen: SessionState): Promise<Blob> {
  const { world, scenario, viewMicros, stoppedBecause: why, meant: at } = seen;
  const film = await createFilm({ world, scenario, presetOf: presetHere, viewMicros }, PICTURE_SIZE);
  try {
    if (why !== undefined) await film.lookAt(viewMicros, { why, at });
    film.draw();
    return await new Promise((resolve, reject) =>
      film.canvas.toBlob((png) => (png ? resolve(png) : reject(png)), 'image/png'),
    );
  } finally {
    film.end();
  }
}
