import { type ReactNode, useEffect } from 'react';
import { useParticipant } from '../../state/liveSession.ts';
import { lazyComponent } from '../../ui/index.ts';
import type { GameProps } from '../game/Game.tsx';
import { PanelBoundary } from '../panels/PanelBoundary.tsx';
import { Transport } from '../panels/Transport/index.ts';
import { useSession, useSessionStore } from '../panels/useSession.ts';
import styles from './PlaygroundLayout.module.css';

const Game = lazyComponent<GameProps>('the game', () => import('../game/Game.tsx'), { silent: true });

/** The default mode: the user plays, pauses and rewinds freely. */
export function ExploreMode({ hasPlayButton }: { readonly hasPlayButton: boolean }) {
  return (
    <ControlsRow>
      <Transport variant={hasPlayButton ? 'full' : 'track'} />
    </ControlsRow>
  );
}

/** An outage that the user can still prevent. They can act as usual, but the round's status replaces the transport. */
export function OnCallMode(props: GameProps) {
  useFixedSpeed();
  return (
    <ControlsRow>
      <Game {...props} />
    </ControlsRow>
  );
}

/** A participant follows the presenter, who controls the playback. */
export function FollowingMode() {
  const participant = useParticipant();
  return <ControlsRow>{participant && <participant.FollowingBar />}</ControlsRow>;
}

/** *Be the load balancer*. Its start screen and score replace the stage's usual overlay, and there is no row of controls. */
export function GameMode(props: GameProps) {
  useFixedSpeed();
  return <Game {...props} />;
}

/** Turns *Auto* off: a slowdown would warn the player, and give them more time. */
function useFixedSpeed(): void {
  const session = useSessionStore();
  const isAuto = useSession((state) => state.isAutoSpeed);
  useEffect(() => {
    const { speed, setSpeed } = session.getState();
    if (isAuto) setSpeed(speed);
  }, [session, isAuto]);
}

function ControlsRow({ children }: { readonly children: ReactNode }) {
  return (
    <div className={styles.transport}>
      <PanelBoundary name="the transport">{children}</PanelBoundary>
    </div>
  );
}
