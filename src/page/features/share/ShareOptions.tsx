import { useEffect, useState } from 'react';
import type { SessionState } from '#runs/playback/types.ts';
import { getLoadedPreset } from '../../state/catalogues.ts';
import { getShownView } from '../../state/offeredViews.ts';
import { StatusLine } from '../../ui/index.ts';
import { getSoleSide } from '../session/sides.ts';
import { ClipOption } from './ClipOption.tsx';
import { createClipRenderer } from './clip/clipRenderer.ts';
import { EmbedOption } from './EmbedOption.tsx';
import { PictureOption } from './PictureOption.tsx';
import styles from './ShareOptions.module.css';
import type { RenderedPicture, ShareOptionProps } from './types.ts';

/** The options for showing the run in other documents. */
export function ShareOptions(shared: Omit<ShareOptionProps, 'picture' | 'setStatus'>) {
  const { snapshot, story } = shared;
  const { headline, isDrafting = false } = story ?? {};
  const [picture, setPicture] = useState<RenderedPicture>();
  const [status, setStatus] = useState('');
  useEffect(() => {
    if (isDrafting) return;
    let isCancelled = false;
    let url: string | undefined;
    const render = async () => {
      const png = await renderPicture(snapshot, headline);
      if (isCancelled) return;
      url = URL.createObjectURL(png);
      setPicture({ png, url });
    };
    render().catch(() => setStatus('This browser can’t draw pictures of the run.'));
    return () => {
      isCancelled = true;
      setPicture(undefined);
      if (url !== undefined) URL.revokeObjectURL(url);
    };
  }, [snapshot, headline, isDrafting]);
  const props: ShareOptionProps = { ...shared, picture, setStatus };
  return (
    <section className={styles.options}>
      <h3 className={styles.heading}>In slides, a blog, a wiki or a README</h3>
      <div className={styles.cards}>
        <EmbedOption {...props} />
        <PictureOption {...props} />
        <ClipOption {...props} />
      </div>
      <StatusLine>{status}</StatusLine>
    </section>
  );
}

/** The usual size of a link preview (Open Graph) image. */
const PICTURE_SIZE = { width: 1200, height: 630 };

/** Renders a moment with its caption and any headline as a PNG. */
async function renderPicture(snapshot: SessionState, headline: string | undefined): Promise<Blob> {
  const { world, scenario, viewMicros, isPlayground, stoppedBecause: why, highlightedAddresses: at } = snapshot;
  const showsResult = getShownView(snapshot) === 'result';
  const renderer = await createClipRenderer(
    {
      world,
      scenario,
      getPreset: getLoadedPreset,
      viewMicros,
      isPlayground,
      showsResult,
      tried: snapshot.tried,
      soleSide: getSoleSide(snapshot),
      headline,
    },
    PICTURE_SIZE,
  );
  try {
    if (why !== undefined) await renderer.lookAt(viewMicros, { why, at });
    renderer.draw();
    return await new Promise((resolve, reject) =>
      renderer.canvas.toBlob((png) => (png ? resolve(png) : reject(png)), 'image/png'),
    );
  } finally {
    renderer.end();
  }
}
