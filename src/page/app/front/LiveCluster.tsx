import { type CSSProperties, type MouseEvent, useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { findToolTarget } from '#engine/scene/toolTargets.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { startFrameLoop } from '#runs/playback/frameLoop.ts';
import { afterSeek } from '#runs/playback/session.ts';
import { useFontScale } from '../../features/session/layout/useFontScale.ts';
import { SessionContext } from '../../features/session/useSession.ts';
import { type SceneController, Stage } from '../../features/stage/index.ts';
import { CanInjectFaultsContext } from '../../features/stage/tools/toolStore.ts';
import { getCatalogue } from '../../state/catalogues.ts';
import styles from './Hero.module.css';
import {
  type ClusterStatus,
  getClusterStatus,
  type KillTarget,
  killServer,
  openCluster,
  superviseCluster,
} from './heroCluster.ts';
import { HERO_INSETS, HERO_WORLD } from './heroScenario.ts';

type LiveClusterProps = {
  readonly isRunning: boolean;
  /** The latest request, which may be from before this module had loaded. Each new object kills once. */
  readonly killRequest: { readonly target: KillTarget } | undefined;
  readonly onKill: (target: KillTarget) => void;
  /** First called when the run has reached its opening time, and the picture appears. */
  readonly onStatus: (status: ClusterStatus) => void;
};

/** The hero's running picture. Its world must be loaded. */
export function LiveCluster({ isRunning, killRequest, onKill, onStatus }: LiveClusterProps) {
  const [session] = useState(() => openCluster(getCatalogue(HERO_WORLD)));
  const [isOpen, setOpen] = useState(false);
  const [controller, setController] = useState<SceneController>();
  const fontScale = useFontScale();
  const pointerType = useRef('mouse');

  useEffect(() => startFrameLoop(session).destroy, [session]);
  useEffect(() => superviseCluster(session), [session]);
  useEffect(() => afterSeek(session, () => setOpen(true)), [session]);
  // Both wait for the opening seek: a pause would end it, and until then there is no leader to kill.
  useEffect(() => {
    const { play, pause } = session.getState();
    return afterSeek(session, isRunning ? play : pause);
  }, [session, isRunning]);
  useEffect(
    () => killRequest && afterSeek(session, () => killServer(session, killRequest.target)),
    [session, killRequest],
  );

  const status = useStore(session, useShallow(getClusterStatus));
  useEffect(() => {
    if (isOpen) onStatus(status);
  }, [isOpen, status, onStatus]);

  function findServer({ clientX, clientY, currentTarget }: MouseEvent): Address | undefined {
    const { left, top } = currentTarget.getBoundingClientRect();
    const { view } = session.getState().frame;
    const nodes = controller?.picture().nodes ?? [];
    const servers = nodes.filter(({ address }) => view.process(address)?.kind === 'server');
    const point = { x: clientX - left, y: clientY - top };
    const target = findToolTarget(servers, [], point, pointerType.current === 'touch' ? 'touch' : 'mouse');
    return target?.kind === 'process' && view.process(target.address)?.status === 'up' ? target.address : undefined;
  }

  if (!isOpen) return null;
  return (
    // The stage is inert, so it has no menus, and a swipe over it scrolls the page.
    // biome-ignore lint/a11y: a shortcut for pointers. The keyboard has the button below.
    <div
      className={styles.live}
      onPointerDown={(event) => {
        pointerType.current = event.pointerType;
      }}
      onPointerMove={(event) => event.currentTarget.toggleAttribute('data-on-server', findServer(event) !== undefined)}
      onClick={(event) => {
        const address = findServer(event);
        if (address !== undefined) onKill(address);
      }}
    >
      <div className={styles.live} style={{ '--unit': fontScale } as CSSProperties} inert>
        <SessionContext value={session}>
          <CanInjectFaultsContext value={false}>
            <Stage insets={HERO_INSETS} isIllustration onController={setController} />
          </CanInjectFaultsContext>
        </SessionContext>
      </div>
    </div>
  );
}
