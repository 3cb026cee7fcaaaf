import { useEffect, useRef, useState } from 'react';
import { Lazy, lazyModule } from '../../ui/index.ts';
import { useIsStaticPage } from '../../ui/staticPage.ts';
import { MarkList } from '../MarkList.tsx';
import styles from './Thumbnail.module.css';
import type { Thumbnails } from './types.ts';

// Not preloaded: the pages work without pictures, and the dev server would simulate every run on each page load.
export const THUMBNAIL_SETS = {
  worlds: lazyModule(() => import('./worlds.prepared.ts'), { preload: false }),
  failures: lazyModule(() => import('./failures.prepared.ts'), { preload: false }),
};

/** A decorative picture of a preset's run. It reserves its space at once, and is drawn when it nears the viewport. */
export function Thumbnail({ set, preset }: { readonly set: keyof typeof THUMBNAIL_SETS; readonly preset: string }) {
  const frame = useRef<HTMLDivElement>(null);
  const isStatic = useIsStaticPage();
  const [isNear, setNear] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver(
      (entries) => entries.some((entry) => entry.isIntersecting) && setNear(true),
      {
        rootMargin: '100% 0px',
      },
    );
    observer.observe(frame.current!);
    return () => observer.disconnect();
  }, []);
  return (
    <div ref={frame} className={styles.frame} aria-hidden="true">
      {(isNear || isStatic) && (
        <Lazy name="the picture" module={THUMBNAIL_SETS[set]} silent>
          {({ thumbnails }) => <Picture thumbnails={thumbnails} preset={preset} />}
        </Lazy>
      )}
    </div>
  );
}

function Picture({ thumbnails, preset }: { readonly thumbnails: Thumbnails; readonly preset: string }) {
  const { crop, marks } = thumbnails.byPreset[preset]!;
  return (
    <svg
      className={styles.picture}
      viewBox={`${crop.x} ${crop.y} ${crop.width} ${crop.height}`}
      aria-hidden="true"
      data-preset={preset}
    >
      <MarkList table={thumbnails.table} ids={marks} />
    </svg>
  );
}
