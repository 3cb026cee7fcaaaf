import { type RefObject, useEffect, useRef, useState } from 'react';
import { capitalize } from '#common/utils/text.ts';
import { getWorldModule } from '../../state/worldModules.ts';
import { useAfterPaint } from '../../ui/afterPaint.ts';
import {
  BoltIcon,
  Button,
  IconButton,
  Lazy,
  lazyModule,
  PauseIcon,
  PlayIcon,
  useMediaQuery,
  VisuallyHidden,
} from '../../ui/index.ts';
import { MarkList } from '../MarkList.tsx';
import { isSavingData } from '../preload.ts';
import styles from './Hero.module.css';
import type { ClusterStatus, KillTarget } from './heroCluster.ts';
import { HERO_WORLD } from './heroScenario.ts';
import { markTable, openingHeadline, stills } from './heroStill.prepared.ts';

const liveCluster = lazyModule(async () => {
  const [module] = await Promise.all([import('./LiveCluster.tsx'), getWorldModule(HERO_WORLD).load()]);
  return module;
});

/**
 * A running Raft cluster with one button. It starts as a still, and the simulation loads after the first paint. An
 * earlier press takes effect when that has arrived.
 */
export function Hero() {
  const prefersReducedMotion = useMediaQuery('(prefers-reduced-motion: reduce)');
  const [choice, setChoice] = useState<'play' | 'pause'>();
  const isPlaying = choice === undefined ? !prefersReducedMotion && !isSavingData() : choice === 'play';
  const shouldLoad = useAfterPaint() && (choice !== undefined || !isSavingData());
  const figure = useRef<HTMLElement>(null);
  const isInView = useIsInView(figure);
  const [killRequest, setKillRequest] = useState<{ readonly target: KillTarget }>();
  const [status, setStatus] = useState<ClusterStatus>();
  const isLeaderless = status?.hasLeader === false;

  const kill = (target: KillTarget) => {
    setChoice('play');
    setKillRequest({ target });
  };

  return (
    <figure ref={figure} className={styles.hero} aria-label="Five Raft servers, and the log of each">
      <div className={styles.stage}>
        {status === undefined && <Still onKill={kill} />}
        {shouldLoad && (
          // Only someone who has pressed a button waits for it, and hears of a failure.
          <Lazy name="the cluster" module={liveCluster} silent={choice === undefined}>
            {({ LiveCluster }) => (
              <LiveCluster
                isRunning={isPlaying && isInView}
                killRequest={killRequest}
                onKill={kill}
                onStatus={setStatus}
              />
            )}
          </Lazy>
        )}
      </div>
      <div className={styles.bar}>
        {/* Not `disabled`, which would take the focus away after each kill. */}
        <Button
          size="large"
          icon={<BoltIcon />}
          className={styles.kill}
          aria-disabled={isLeaderless}
          onClick={() => isLeaderless || kill('leader')}
        >
          Kill the leader
        </Button>
        <p className={styles.headline}>{capitalize(status?.headline ?? openingHeadline)}</p>
        <IconButton
          label={isPlaying ? 'Pause' : 'Play'}
          icon={isPlaying ? <PauseIcon /> : <PlayIcon />}
          onClick={() => setChoice(isPlaying ? 'pause' : 'play')}
        />
      </div>
      {/* The headline changes several times a second, so screen readers hear only of a new leader. */}
      <VisuallyHidden>
        <span role="status">{status?.newLeader}</span>
      </VisuallyHidden>
    </figure>
  );
}

function Still({ onKill }: { readonly onKill: (target: KillTarget) => void }) {
  const { size, marks, servers } = useMediaQuery('(max-width: 40em)') ? stills.tall : stills.wide;
  return (
    <svg className={styles.still} viewBox={`0 0 ${size.width} ${size.height}`} aria-hidden="true">
      <MarkList table={markTable} ids={marks} />
      {servers.map(({ address, body }) => (
        // biome-ignore lint/a11y/noStaticElementInteractions: a shortcut for pointers. The keyboard has the button.
        <rect key={address} className={styles.server} {...body} onClick={() => onKill(address)} />
      ))}
    </svg>
  );
}

function useIsInView(element: RefObject<HTMLElement | null>): boolean {
  const [isInView, setInView] = useState(true);
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => setInView(entries.at(-1)!.isIntersecting));
    observer.observe(element.current!);
    return () => observer.disconnect();
  }, [element]);
  return isInView;
}
